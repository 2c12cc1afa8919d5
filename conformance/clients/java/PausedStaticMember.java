import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Shows docs/findings/static-member-misses-a-rebalance.md with Kafka's own clients, on the broker at $BOOTSTRAP.
 * With the argument `control`, member a is not static. Exits with 0 if the committed offset moved backwards.
 */
public final class PausedStaticMember {
    private static final String NAME = "paused-" + UUID.randomUUID();
    private static final Map<String, Object> CLUSTER = Map.of("bootstrap.servers", System.getenv("BOOTSTRAP"));
    private static final Duration POLL = Duration.ofMillis(100);
    /** Completes when b has committed. */
    private static final CompletableFuture<TopicPartition> MOVED = new CompletableFuture<>();
    private static volatile boolean pauses;
    private static volatile boolean done;

    private PausedStaticMember() {}

    /** Kafka's assignor. It only delays a's JoinGroup, as a long pause or a slow network does. */
    public static final class Pausing extends CooperativeStickyAssignor {
        @Override
        public ByteBuffer subscriptionUserData(Set<String> topics) {
            if (pauses) {
                MOVED.join();
            }
            return super.subscriptionUserData(topics);
        }
    }

    public static void main(String[] args) throws Exception {
        try (Admin admin = Admin.create(CLUSTER);
                var producer = new KafkaProducer<>(with(Map.of("transactional.id", NAME)), new StringSerializer(), new StringSerializer());
                var a = consumer(Pausing.class, args.length == 0 ? Map.of("group.instance.id", "a") : Map.of())) {
            admin.createTopics(List.of(new NewTopic(NAME, 2, (short) 1))).all().get();
            producer.initTransactions();
            a.subscribe(List.of(NAME), new ConsumerRebalanceListener() {
                @Override
                public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}

                @Override
                public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                    if (!done) {
                        producer.beginTransaction();
                        producer.sendOffsetsToTransaction(Map.of(MOVED.join(), new OffsetAndMetadata(50)), a.groupMetadata());
                        producer.commitTransaction();
                        System.out.println("a commits 50 for " + MOVED.join().partition() + " in onPartitionsRevoked");
                        done = true;
                    }
                }

                @Override
                public void onPartitionsLost(Collection<TopicPartition> partitions) {
                    System.out.println("a is told that it has lost its partitions");
                    done = true;
                }
            });
            while (a.assignment().size() < 2) {
                a.poll(POLL);
            }
            pauses = true;
            Thread b = new Thread(PausedStaticMember::runB);
            b.start();
            while (!done) {
                a.poll(POLL);
            }
            b.join();
            long offset = a.committed(Set.of(MOVED.join())).get(MOVED.join()).offset();
            System.out.println((offset < 100 ? "bug" : "bug absent") + ": the committed offset is " + offset);
            System.exit(offset < 100 ? 0 : 1);
        }
    }

    private static void runB() {
        try (var b = consumer(CooperativeStickyAssignor.class, Map.of())) {
            b.subscribe(List.of(NAME));
            while (!done) {
                b.poll(POLL);
                if (!MOVED.isDone() && !b.assignment().isEmpty()) {
                    TopicPartition partition = b.assignment().iterator().next();
                    b.commitSync(Map.of(partition, new OffsetAndMetadata(100)));
                    System.out.println("b commits 100 for " + partition.partition());
                    MOVED.complete(partition);
                }
            }
        }
    }

    private static KafkaConsumer<String, String> consumer(Class<?> assignor, Map<String, Object> own) {
        Map<String, Object> settings = with(own);
        settings.putAll(Map.of("group.id", NAME, "group.protocol", "classic", "enable.auto.commit", false));
        settings.putAll(Map.of("partition.assignment.strategy", assignor.getName()));
        // The session must outlast the rebalance timeout, which is max.poll.interval.ms.
        settings.putAll(Map.of("max.poll.interval.ms", 20_000, "session.timeout.ms", 120_000));
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    private static Map<String, Object> with(Map<String, Object> own) {
        Map<String, Object> settings = new HashMap<>(CLUSTER);
        settings.putAll(own);
        return settings;
    }
}
