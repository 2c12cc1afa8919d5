import groups.GroupScenario;
import harness.Wait;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;

/**
 * A static member restarts between the two rebalances of a cooperative handover, and the second one never starts. In the control,
 * the member is dynamic. See docs/findings/static-restart-ends-handover.md.
 */
public final class StaticRestartEndsHandover extends GroupScenario {
    /** Both the session timeout and the rebalance timeout. */
    private static final int TIMEOUT_SECONDS = 15;
    private static final int WAIT_SECONDS = 2 * TIMEOUT_SECONDS;

    @Override
    protected void run() throws Exception {
        cluster.set("group.initial.rebalance.delay.ms", 0);
        start(1);
        var dynamic = restartDuringHandover("dynamic", Map.of(), false);
        var suspect = restartDuringHandover("static", Map.of("group.instance.id", "a"), false);
        var enforced = restartDuringHandover("enforced", Map.of("group.instance.id", "a"), true);
        control(dynamic.get() == 2, "with a dynamic member, " + dynamic.get() + " of 2 partitions have a consumer");
        bug(suspect.get() < 2, "with a static member, " + suspect.get() + " of 2 partitions have a consumer after " + WAIT_SECONDS + " s");
        ruledOut("group.instance.id is unset", dynamic.get() == 2, "the control");
        workaround(enforced.get() == 2, "after enforceRebalance, " + enforced.get() + " of 2 partitions have a consumer");
    }

    /** Returns the number of partitions that have a consumer in the end. */
    private Future<Integer> restartDuringHandover(String group, Map<String, ?> settings, boolean enforcesRebalance) {
        return Wait.inBackground(() -> {
            var first = cooperative(group, settings);
            first.subscribe(List.of("t"), new ShutdownDuringRevocation(first));
            awaitEach(2, first);
            var second = cooperative(group, Map.of("client.id", "second"));
            second.subscribe(List.of("t"));
            try {
                Wait.until("the revocation", () -> poll(second, first) < 0);
            } catch (WakeupException shutdown) {
                first.close();
            }
            var restarted = cooperative(group, settings);
            restarted.subscribe(List.of("t"));
            Wait.until("the restarted member's partition", () -> poll(second) >= 0 && poll(restarted) > 0);
            say(group + ": the member has restarted while it gave up a partition");
            if (enforcesRebalance) {
                restarted.enforceRebalance();
            }
            Wait.within(WAIT_SECONDS, () -> poll(restarted, second) == 2);
            return poll(restarted, second);
        });
    }

    private KafkaConsumer<String, String> cooperative(String group, Map<String, ?> own) {
        Map<String, Object> settings = new HashMap<>(own);
        settings.put("partition.assignment.strategy", CooperativeStickyAssignor.class.getName());
        settings.put("session.timeout.ms", TIMEOUT_SECONDS * 1000);
        settings.put("max.poll.interval.ms", TIMEOUT_SECONDS * 1000);
        return consumer(group, CLASSIC, settings);
    }

    /** Commits when it gives a partition up. The first time, the application's shutdown hook calls wakeup at that moment. */
    private static final class ShutdownDuringRevocation implements ConsumerRebalanceListener {
        private final KafkaConsumer<String, String> consumer;
        private boolean isStopping;

        ShutdownDuringRevocation(KafkaConsumer<String, String> consumer) {
            this.consumer = consumer;
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            if (!isStopping) {
                isStopping = true;
                consumer.wakeup();
                consumer.commitSync(Map.of(partitions.iterator().next(), new OffsetAndMetadata(0)), Duration.ofSeconds(TIMEOUT_SECONDS));
            }
        }
    }
}
