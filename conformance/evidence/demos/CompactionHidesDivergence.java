import gaps.Logs;
import harness.Scenario;
import harness.Topic;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;

/** A copy of a compacted log starts an epoch too late. See docs/findings/compaction-hides-divergence.md. */
public final class CompactionHidesDivergence extends Scenario {
    @Override
    protected void run() throws Exception {
        cluster.start(1, 2, 3, 4);
        Topic bug = cluster.createTopic("bug", Logs.compacted(2, 0), 1, 2, 3);
        // The lag outlasts broker 1's absence, so the control is also the workaround.
        Topic control = cluster.createTopic("control", Logs.compacted(2, 86_400_000), 1, 2, 3);
        Topic plain = cluster.createTopic("plain", Map.of("min.insync.replicas", 2), 1, 2, 3);
        List<Topic> all = List.of(bug, control, plain);
        for (Topic topic : all) {
            topic.write("x", "acknowledged");
        }
        cluster.network.cutOff(1);
        for (Topic topic : all) {
            topic.writeToLeader("x", null);
        }
        cluster.stop(1);
        say("broker 1 has stopped with an unreplicated tombstone for x at offset 1", bug);

        Logs.writeUntilCleaned(1, "y", bug, control, plain);
        for (Topic topic : all) {
            // Before Kafka 4.3, a reassignment that removes a replica would wait for broker 1 (KAFKA-19975).
            topic.reassign(4, 1, 2, 3);
            topic.awaitIsr(2, 3, 4);
            topic.electPreferred();
            List<String> epochs = Files.readAllLines(topic.log(4).orElseThrow().folder().resolve("leader-epoch-checkpoint"));
            say("broker 4 has copied " + topic.name() + ", and leads with the epochs " + epochs.subList(2, epochs.size()));
        }
        Map<String, String> before = Logs.values(bug);
        Map<String, String> controlBefore = Logs.values(control);

        cluster.start(1);
        for (Topic topic : all) {
            topic.await("a full ISR", state -> state.isr().contains(1));
            topic.lead(1, 4, 2, 3);
        }
        say("broker 1 has joined the ISR, and has won a preferred election", bug, control);
        Map<String, String> after = Logs.values(bug);
        bug(!after.containsKey("x"), "broker 4 served " + before + ", and broker 1 serves " + after);
        after = Logs.values(control);
        control(after.containsKey("x"), "broker 4 served " + controlBefore + ", and broker 1 serves " + after);
        workaround(after.containsKey("x"), "the control");
        ruledOut("cleanup.policy lacks compact", Logs.values(plain).containsKey("x"), "broker 1 serves " + Logs.values(plain));
        despite(bug);
    }
}
