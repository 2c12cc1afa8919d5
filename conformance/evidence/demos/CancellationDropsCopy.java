import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.util.List;
import java.util.Map;

/**
 * A cancellation deletes one of the two copies of acknowledged records, so the loss of one disk loses them. See
 * docs/findings/cancellation-drops-copy.md.
 */
public final class CancellationDropsCopy extends Scenario {
    private static final String MINIMUM = "min.insync.replicas";

    @Override
    protected void run() throws Exception {
        cluster.start(1, 2, 3, 4);
        cluster.useElrIfPossible();
        Topic bug = cluster.createTopic("bug", Map.of(MINIMUM, 2), 1, 2);
        Topic control = cluster.createTopic("control", Map.of(MINIMUM, 2), 1, 2);
        // Broker 4 is down, so the reassignments do not complete.
        cluster.stop(2, 4);
        for (Topic topic : List.of(bug, control)) {
            topic.reassign(3, 4);
            topic.awaitIsr(1, 3);
            topic.write(1000);
        }
        bug.cancelReassignment();
        Wait.until("the deletion of the added replica", () -> bug.log(3).isEmpty());
        say("1000 records are acknowledged, and the reassignment is cancelled, except in the control", bug, control);

        cluster.stop(1);
        cluster.node(1).replaceDisk("a");
        cluster.start(1, 2);
        control.awaitIsr(1, 2, 3);
        say("broker 1 is back with a new disk, and broker 2 with its old one", bug, control);

        // The partition may have no leader, so this reads the logs.
        long kept = Math.max(bug.log(1).orElseThrow().endOffset(), bug.log(2).orElseThrow().endOffset());
        bug(kept < 1000, "the longest log of topic bug has " + kept + " of 1000 acknowledged records");
        if (kept < 1000) {
            lostDespite(bug);
        }
        int lost = control.lost();
        control(lost == 0, "topic control has lost " + lost + " of 1000 acknowledged records");
    }
}
