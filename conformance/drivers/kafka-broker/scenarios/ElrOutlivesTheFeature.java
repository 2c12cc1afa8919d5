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

        cluster.network.cutOff(1);
        for (Topic topic : List.of(bug, workaround)) {
            topic.writeToLeader("makes the followers lag", "");
        }
        for (Topic topic : List.of(bug, workaround)) {
            topic.awaitIsr(1);
        }
        say("the followers cannot fetch from broker 1", bug);

        workaround.set(MINIMUM, 1);
        cluster.setFeature(Cluster.ELR, 0);
        bug.set(MINIMUM, 1);
        say("ELR is off, and the minimum is 1; the workaround lowered it first", bug, workaround);

        // The control has the same outage and the same changes, but only after ELR is off.
        Topic control = cluster.createTopic("control", Map.of(MINIMUM, 2), 1, 2, 3);
        control.writeToLeader("makes the followers lag", "");
        control.awaitIsr(1);
        control.set(MINIMUM, 1);

        Topic[] all = {bug, control, workaround};
        for (Topic topic : all) {
            topic.write(1000);
        }
        cluster.stop(1);
        say("broker 1 has acknowledged 1000 records, and has shut down cleanly", all);

        cluster.start(1);
        for (Topic topic : all) {
            topic.awaitIsr(1, 2, 3);
            topic.lead(1, 2, 3);
        }
        reportLosses(bug, control, workaround);
    }
}
