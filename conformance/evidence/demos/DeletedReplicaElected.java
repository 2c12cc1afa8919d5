import harness.Cluster;
import harness.Network.Hold;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.util.List;
import java.util.Map;

/** A replica stays eligible after it has deleted its log. See docs/findings/deleted-replica-elected.md. */
public final class DeletedReplicaElected extends Scenario {
    private static final String MINIMUM = "min.insync.replicas";

    @Override
    protected void run() throws Exception {
        cluster.start(1, 2, 3, 4, 5);
        cluster.setFeature(Cluster.ELR, 1);
        Topic bug = cluster.createTopic("bug", Map.of(MINIMUM, 2), 1, 2, 3);
        Topic control = cluster.createTopic("control", Map.of(MINIMUM, 2), 1, 2, 3);
        Topic workaround = cluster.createTopic("workaround", Map.of(MINIMUM, 2), 1, 2, 3);
        Topic[] all = {bug, control, workaround};
        for (Topic topic : all) {
            topic.write(1000);
        }
        cluster.stop(2, 3);
        say("1000 records are acknowledged, and brokers 2 and 3 are down", bug);

        // A held fetch stands for a copy that takes long.
        Hold slowFive = cluster.holdFetches(5);
        for (Topic topic : List.of(bug, workaround)) {
            topic.reassign(1, 4, 5);
            topic.awaitIsr(1, 4);
            topic.cancelReassignment();
            Wait.until("broker 4 to delete its log", () -> topic.log(4).isEmpty());
        }
        say("a reassignment was cancelled after broker 4 had joined the ISR; the control had none", all);

        // The workaround does not add broker 4 while that is in the ELR.
        Hold slowFour = cluster.holdFetches(4);
        for (Topic topic : List.of(bug, control)) {
            topic.reassign(1, 4, 5);
        }
        cluster.stop(1);
        say("broker 1 has shut down cleanly during the next reassignment", all);

        slowFour.drop();
        slowFive.drop();
        cluster.start(1);
        for (Topic topic : List.of(bug, control)) {
            topic.awaitIsr(1, 4, 5);
            topic.lead(1, 4, 5);
        }
        reportLosses(bug, control);

        cluster.crash(1);
        cluster.start(1);
        say("broker 1 has crashed, and is back", workaround);
        workaround.electUncleanly();
        cluster.start(2);
        workaround.awaitIsr(1, 2);
        workaround.lead(4, 1, 5);
        reportWorkaround(workaround);
    }
}
