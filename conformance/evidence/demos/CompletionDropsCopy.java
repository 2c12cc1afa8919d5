import harness.Cluster;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A reassignment completes below the minimum ISR and deletes two complete replicas, so two lost disks lose records under a minimum
 * of 3. See docs/findings/completion-drops-copy.md.
 */
public final class CompletionDropsCopy extends Scenario {
    private static final Map<String, Integer> MINIMUM = Map.of("min.insync.replicas", 3);

    @Override
    protected void run() throws Exception {
        cluster.start(1, 2, 3, 4, 5);
        if (cluster.node(1).broker().brokerFeatures().supportedFeatures().get(Cluster.ELR) != null) {
            cluster.setFeature(Cluster.ELR, 1);
        }
        Topic bug = cluster.createTopic("bug", MINIMUM, 1, 2, 5);
        Topic control = cluster.createTopic("control", MINIMUM, 1, 2, 5);
        Topic workaround = cluster.createTopic("workaround", MINIMUM, 1, 2, 5);
        cluster.stop(4);
        // The workaround only adds replicas at first. A replica of its target then crashes.
        workaround.reassign(1, 2, 5, 3, 4);
        cluster.crash(5);
        bug.reassign(3, 4, 5);
        // A reassignment that lowers the replication factor waits for broker 5.
        control.reassign(3, 5);
        for (Topic topic : List.of(bug, control, workaround)) {
            topic.awaitIsr(1, 2, 3);
            topic.write(1000);
        }
        say("brokers 1, 2 and 3 have 1000 acknowledged records", bug, control, workaround);

        cluster.start(4);
        bug.await("broker 4 in the ISR", state -> state.isr().contains(4));
        workaround.awaitIsr(1, 2, 3, 4);
        workaround.reassign(3, 4, 5);
        if (!bug.state().replicas().contains(1)) {
            Wait.until("the deletion of the removed replicas", () -> bug.log(1).isEmpty() && bug.log(2).isEmpty());
        }
        say("broker 4 has caught up", bug, control, workaround);

        cluster.stop(3, 4);
        cluster.node(3).replaceDisk("a");
        cluster.node(4).replaceDisk("a");
        cluster.start(3, 4, 5);
        say("brokers 3 and 4 are back with new disks, and broker 5 with its old one", bug, control, workaround);

        // The partition may have no leader, so this reads the logs.
        long kept = IntStream.rangeClosed(1, 5).mapToLong(id -> bug.log(id).map(Topic.Log::endOffset).orElse(0L)).max().orElseThrow();
        bug(kept < 1000, "the longest log of topic bug has " + kept + " of 1000 acknowledged records");
        if (kept < 1000) {
            lostDespite(bug);
        }
        int lost = control.lost();
        control(lost == 0, "topic control has lost " + lost + " of 1000 acknowledged records");
        workaround.await("the second reassignment", state -> state.replicas().equals(List.of(3, 4, 5)));
        reportWorkaround(workaround);
    }
}
