import harness.Cluster;
import harness.Scenario;
import harness.Topic;
import java.util.List;
import java.util.Map;

/** The ELR is still used after its feature is switched off. See docs/findings/elr-outlives-the-feature.md. */
public final class ElrOutlivesTheFeature extends Scenario {
    private static final String MINIMUM = "min.insync.replicas";

    @Override
    protected void run() throws Exception {
        cluster.set("replica.lag.time.max.ms", 6000);
        cluster.start(1, 2, 3);
        cluster.setFeature(Cluster.ELR, 1);
        Topic bug = cluster.createTopic("bug", Map.of(MINIMUM, 2), 1, 2, 3);
        Topic workaround = cluster.createTopic("workaround", Map.of(MINIMUM, 2), 1, 2, 3);
        // Its ISR shrinks just before the switch, so it keeps its minimum.
        Topic waits = cluster.createTopic("waits", Map.of(MINIMUM, 2), 1, 2, 3);
        // Followers that have reported every record stay in the ISR, even without further fetches.
        workaround.write(1000);
        waits.write(1000);

        cluster.network.cutOff(1);
        for (Topic topic : List.of(bug, waits)) {
            topic.writeToLeader("makes the followers lag", "");
            topic.awaitIsr(1);
        }
        say("the followers cannot fetch from broker 1", bug, workaround, waits);

        cluster.setFeature(Cluster.ELR, 0);
        bug.set(MINIMUM, 1);
        say("ELR is off, and the minimum is 1", bug);

        // The control has the same outage and the same changes, but only after ELR is off.
        Topic control = cluster.createTopic("control", Map.of(MINIMUM, 2), 1, 2, 3);
        for (Topic topic : List.of(control, workaround)) {
            topic.writeToLeader("makes the followers lag", "");
            topic.awaitIsr(1);
            topic.set(MINIMUM, 1);
        }

        Topic[] all = {bug, control, workaround};
        for (Topic topic : all) {
            topic.write(1000);
        }
        cluster.stop(1);
        say("broker 1 has acknowledged 1000 records, and has shut down cleanly", all);

        // The bug's election is over, so only the other topics see this as a crash.
        cluster.node(1).forgetCleanShutdown();
        cluster.start(1);
        for (Topic topic : List.of(bug, control, workaround, waits)) {
            topic.awaitIsr(1, 2, 3);
            topic.lead(1, 2, 3);
        }
        reportLosses(bug, control, workaround, waits);
    }
}
