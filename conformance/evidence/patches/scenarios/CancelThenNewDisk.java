import harness.Cluster;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.util.List;
import java.util.Map;

/** After a cancellation, the ELR has only a removed broker. A last leader with a new disk must not replace a complete replica. */
public final class CancelThenNewDisk extends Scenario {
    private static final String MINIMUM = "min.insync.replicas";

    @Override
    protected void run() throws Exception {
        cluster.start(1, 2, 3, 4);
        cluster.setFeature(Cluster.ELR, 1);
        Topic bug = cluster.createTopic("bug", Map.of(MINIMUM, 2), 1, 2);
        Topic control = cluster.createTopic("control", Map.of(MINIMUM, 2), 1, 2);
        bug.write(1000);
        control.write(1000);
        // Broker 4 is down, so the reassignments do not complete.
        cluster.stop(2, 4);
        for (Topic topic : List.of(bug, control)) {
            topic.reassign(3, 4);
            topic.awaitIsr(1, 3);
        }
        bug.cancelReassignment();
        cluster.stop(1);
        cluster.node(1).replaceDisk("a");
        cluster.start(1);
        cluster.start(2);
        control.awaitIsr(1, 2, 3);
        Wait.within(10, () -> bug.state().isr().size() == 2);
        say("the reassignment is cancelled, except in the control, and broker 1 is back with a new disk", bug, control);

        long kept = bug.log(2).orElseThrow().endOffset();
        bug(kept < 1000, "broker 2 still has " + kept + " of 1000 acknowledged records");
        control(control.lost() == 0, "the control lost " + control.lost() + " records");
    }
}
