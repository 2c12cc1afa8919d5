import harness.Cluster;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.util.Map;

/** The minimum is lowered during an outage. A last leader with a new disk must not replace the complete ELR member. */
public final class FixElectsEmptyReplica extends Scenario {
    private static final String MINIMUM = "min.insync.replicas";

    @Override
    protected void run() throws Exception {
        // Broker 3 only passes the operator's requests on.
        cluster.start(1, 2, 3);
        cluster.setFeature(Cluster.ELR, 1);
        Topic bug = cluster.createTopic("bug", Map.of(MINIMUM, 2), 1, 2);
        Topic control = cluster.createTopic("control", Map.of(MINIMUM, 2), 1, 2);
        bug.write(1000);
        control.write(1000);
        cluster.stop(2, 1);
        cluster.node(1).replaceDisk("a");
        cluster.start(1);
        bug.awaitDisk(1, "a");
        say("the last leader is back with a new disk, and the complete replica is still down", bug, control);

        bug.set(MINIMUM, 1);
        say("the minimum is lowered, except in the control", bug, control);
        cluster.start(2);
        control.awaitIsr(1, 2);
        Wait.within(10, () -> bug.state().isr().size() == 2);
        say("the complete replica is back", bug, control);

        long kept = bug.log(2).orElseThrow().endOffset();
        bug(kept < 1000, "broker 2 still has " + kept + " of 1000 acknowledged records");
        control(control.lost() == 0, "the control lost " + control.lost() + " records");
    }
}
