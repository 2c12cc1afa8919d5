import groups.GroupScenario;
import harness.Network.Hold;
import harness.Wait;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;

/** A static member's JoinGroup misses a rebalance. It then commits a partition that has a new owner. In the control, the member is dynamic. */
public final class StaticMemberMissesARebalance extends GroupScenario {
    private static final int REBALANCE_MS = 15_000;

    @Override
    protected void run() throws Exception {
        cluster.set("group.initial.rebalance.delay.ms", 0);
        start(1);
        var dynamic = missRebalance("dynamic", Map.of("session.timeout.ms", 120_000));
        var suspect = missRebalance("static", Map.of("session.timeout.ms", 120_000, "group.instance.id", "a"));
        var shortSession = missRebalance("short", Map.of("session.timeout.ms", SESSION_SECONDS * 1000, "group.instance.id", "a"));
        control(dynamic.get() == 100, "with a dynamic member, the offset is " + dynamic.get());
        bug(suspect.get() < 100, "with a static member, the offset is " + suspect.get() + ", although the new owner committed 100");
        ruledOut("group.instance.id is unset", dynamic.get() == 100, "the control");
        workaround(shortSession.get() == 100, "with a session below max.poll.interval.ms, the offset is " + shortSession.get());
    }

    /** Returns the committed offset of the partition that moves. */
    private Future<Long> missRebalance(String group, Map<String, ?> settings) {
        return Wait.inBackground(() -> {
            var late = cooperative(group, settings);
            var listener = new Listener(late);
            late.subscribe(List.of("t"), listener);
            awaitEach(2, late);
            // The member's heartbeats share the connection of its JoinGroup, so they wait too.
            Hold join = cluster.network.hold(message -> message.isRequest(ApiKeys.JOIN_GROUP) && message.clientId().equals(group));
            var next = cooperative(group, Map.of("client.id", "next"));
            next.subscribe(List.of("t"));
            Wait.until("the new owner", () -> poll(late) >= 0 && poll(next) > 0);
            TopicPartition moved = next.assignment().iterator().next();
            next.commitSync(Map.of(moved, new OffsetAndMetadata(100)));
            listener.moved = moved;
            join.release();
            Wait.until("the late member's callback", () -> poll(late, next) >= 0 && listener.outcome.isDone());
            say(group + ": the new owner has committed 100, and the late member " + listener.outcome.get());
            return committed(group, moved);
        });
    }

    private KafkaConsumer<String, String> cooperative(String group, Map<String, ?> own) {
        Map<String, Object> settings = new HashMap<>(own);
        settings.put("partition.assignment.strategy", CooperativeStickyAssignor.class.getName());
        settings.put("max.poll.interval.ms", REBALANCE_MS);
        return consumer(group, CLASSIC, settings);
    }

    /** Commits its own progress when it is asked to give the partition up. */
    private static final class Listener implements ConsumerRebalanceListener {
        private final KafkaConsumer<String, String> consumer;
        private final CompletableFuture<String> outcome = new CompletableFuture<>();
        private TopicPartition moved;

        Listener(KafkaConsumer<String, String> consumer) {
            this.consumer = consumer;
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            try {
                consumer.commitSync(Map.of(moved, new OffsetAndMetadata(50)));
                outcome.complete("commits 50 in onPartitionsRevoked");
            } catch (KafkaException refusal) {
                outcome.complete("cannot commit: " + refusal);
            }
        }

        @Override
        public void onPartitionsLost(Collection<TopicPartition> partitions) {
            outcome.complete("learns that it has lost its partitions");
        }
    }
}
