import harness.Network.Hold;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import kafka.cluster.Partition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import scala.Option;

/**
 * A new leader's high watermark catches up between its two reads in one ListOffsets request, so the old value passes the check of
 * KIP-207. The demo pauses the request's thread there, except in the control. See docs/findings/latest-offset-falls.md.
 */
public final class LatestOffsetFalls extends Scenario {
    private static final int RECORDS = 100;

    /** The latest offset that a consumer gets from the old leader, and then from the new one. */
    private record Offsets(long before, long after) {
        @Override
        public String toString() {
            return "endOffsets returns " + before + " before the election, and " + after + " after it";
        }
    }

    @Override
    protected void run() throws Exception {
        cluster.start(1, 2);
        Offsets control = askAroundElection("control", false);
        Offsets suspect = askAroundElection("bug", true);
        control(control.after == control.before, "without the pause, " + control);
        bug(suspect.after < suspect.before, "with the pause, " + suspect);
    }

    private Offsets askAroundElection(String name, boolean pauses) throws Exception {
        Topic topic = cluster.createTopic(name, Map.of(), 1, 2);
        // The response to this fetch would bring broker 2 the new high watermark.
        Hold watermark = cluster.network.hold(message -> message.isResponse(ApiKeys.FETCH) && message.node() == 1
                && message.clientId().startsWith("broker-2-") && ((FetchRequestData) message.request()).topics().stream()
                        .anyMatch(fetched -> fetched.partitions().get(0).fetchOffset() == RECORDS));
        topic.write(RECORDS);
        long before = latest(topic);
        Hold fetches = cluster.holdFetches(1);
        topic.lead(2, 1);
        watermark.drop();
        say("the new leader's high watermark is " + topic.log(2).orElseThrow().highWatermark(), topic);

        PausingOption pause = new PausingOption(cluster.node(2).broker().replicaManager().onlinePartition(topic.partition()).get());
        if (pauses) {
            say("the demo pauses the thread of the next ListOffsets request until the high watermark has risen");
        } else {
            pause.resumed.complete(null);
        }
        Hold response = cluster.network.hold(message -> message.isResponse(ApiKeys.LIST_OFFSETS));
        Future<Long> after = Wait.inBackground(() -> latest(topic));
        Wait.until("the request", () -> pauses ? pause.paused.isDone() : response.count() > 0);
        response.release();
        fetches.drop();
        Wait.until("the high watermark", () -> topic.log(2).orElseThrow().highWatermark() == RECORDS);
        pause.resumed.complete(null);
        return new Offsets(before, after.get());
    }

    private long latest(Topic topic) {
        try (var consumer = cluster.consumer(Map.of())) {
            return consumer.endOffsets(List.of(topic.partition()), Duration.ofMinutes(3)).get(topic.partition());
        }
    }

    /** Holds the same start offset of the leader epoch as Kafka's own value. The request reads it between the two high watermarks. */
    private static final class PausingOption extends Option<Object> {
        private static final long serialVersionUID = 1;

        private final transient CompletableFuture<Void> paused = new CompletableFuture<>();
        private final transient CompletableFuture<Void> resumed = new CompletableFuture<>();
        private final Option<?> original;

        PausingOption(Partition partition) throws ReflectiveOperationException {
            Field field = Partition.class.getDeclaredField("leaderEpochStartOffsetOpt");
            field.setAccessible(true);
            original = (Option<?>) field.get(partition);
            field.set(partition, this);
        }

        @Override
        public Object get() {
            if (StackWalker.getInstance().walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals("fetchOffsetForTimestamp")))) {
                paused.complete(null);
                resumed.join();
            }
            return original.get();
        }

        @Override
        public int productArity() {
            return original.productArity();
        }

        @Override
        public Object productElement(int index) {
            return original.productElement(index);
        }

        @Override
        public boolean canEqual(Object other) {
            return original.canEqual(other);
        }
    }
}
