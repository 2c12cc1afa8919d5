import harness.Cluster;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.util.Map;

/** The minimum is lowered during an outage, and ELR is switched off. A last leader with a new disk must not be elected. */
public final class MinimumThenElrOff extends Scenario {
    private static final String MINIMUM = "min.insync.replicas";

    @Override
    protected void run() throws Exception {
        // Broker 3 passes the operator's requests on.
        cluster.start(1, 2, 3);
        cluster.setFeature(Cluster.ELR, 1);
        Topic bug = cluster.createTopic("bug", Map.of(MINIMUM, 2), 1, 2);
        Topic control = cluster.createTopic("control", Map.of(), 3);
        bug.write(1000);
        control.write(1000);
        cluster.stop(2, 1);
        bug.set(MINIMUM, 1);
        cluster.setFeature(Cluster.ELR, 0);
        cluster.node(1).replaceDisk("a");
        cluster.start(1);
        bug.awaitDisk(1, "a");
        cluster.start(2);
        Wait.within(10, () -> bug.state().isr().size() == 2);
        say("the last leader is back with a new disk, and then the complete replica", bug);

        long kept = bug.log(2).orElseThrow().endOffset();
        bug(kept < 1000, "broker 2 still has " + kept + " of 1000 acknowledged records");
        control(control.lost() == 0, "the control lost " + control.lost() + " records");
    }
}
