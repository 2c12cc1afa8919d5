import groups.GroupScenario;
import harness.Wait;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * A heartbeat fails while its member is still in onPartitionsAssigned. The retry reports no partitions, so the coordinator hands one over.
 * The member then commits it in onPartitionsRevoked, with an epoch in which it never owned it. In the control, no heartbeat fails.
 */
public final class CommitAfterEarlyRelease extends GroupScenario {
    @Override
    protected void run() throws Exception {
        start(1);
        long offset = handOver("control", false);
        control(offset == 100, "without a failed heartbeat, the offset is " + offset);
        offset = handOver("failed", true);
        bug(offset < 100, "after a failed heartbeat, the offset is " + offset + ", although the new owner committed 100");
    }

    private long handOver(String group, boolean losesHeartbeat) throws Exception {
        var slow = consumer(group, CONSUMER, Map.of());
        var next = consumer(group, CONSUMER, Map.of("client.id", "next"));
        var listener = new Listener(slow);
        slow.subscribe(List.of("t"), listener);
        listener.whileAssigning = () -> {
            next.subscribe(List.of("t"));
            Wait.until("the new target", () -> poll(next) == 0 && describe(group).members().size() == 2
                    && describe(group).members().stream().allMatch(member -> member.targetAssignment().orElseThrow().topicPartitions().size() == 1));
            if (losesHeartbeat) {
                var heartbeat = holdHeartbeat(group);
                heartbeat.awaitMessage();
                heartbeat.drop();
                takeOver(next);
            }
        };
        Wait.until("the revocation", () -> poll(slow) == 1 && listener.revocation != null);
        say(listener.revocation + "; its epoch is " + slow.groupMetadata().generationId());
        if (!losesHeartbeat) {
            // Before Kafka 4.2, a consumer reports the revocation only at its next poll.
            awaitEach(1, slow, next);
            takeOver(next);
        }
        TopicPartition moved = next.assignment().iterator().next();
        return committed(group, moved);
    }

    private void takeOver(KafkaConsumer<String, String> next) throws Exception {
        awaitEach(1, next);
        next.commitSync(Map.of(next.assignment().iterator().next(), new OffsetAndMetadata(100)));
        say("the new owner commits 100 for " + next.assignment() + " with epoch " + next.groupMetadata().generationId());
    }

    private interface Work {
        void run() throws Exception;
    }

    /** Reads its positions when it gets partitions, and commits them when it loses some. */
    private final class Listener implements ConsumerRebalanceListener {
        private final KafkaConsumer<String, String> consumer;
        private Work whileAssigning;
        private String revocation;

        Listener(KafkaConsumer<String, String> consumer) {
            this.consumer = consumer;
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            if (partitions.size() < 2) {
                return;
            }
            partitions.forEach(consumer::position);
            try {
                say("the first member gets " + partitions + " with epoch " + consumer.groupMetadata().generationId());
                whileAssigning.run();
            } catch (Exception failure) {
                throw new IllegalStateException(failure);
            }
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            String outcome = "accepted";
            try {
                consumer.commitSync();
            } catch (KafkaException refusal) {
                outcome = "rejected: " + refusal;
            }
            revocation = "the first member revokes " + partitions + ", and its commit is " + outcome;
        }
    }
}
