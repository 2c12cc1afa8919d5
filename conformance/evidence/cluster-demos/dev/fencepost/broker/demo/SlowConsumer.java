package dev.fencepost.broker.demo;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * An application with auto-commit that waits before it processes each batch. For each batch it prints the first offset,
 * and the group's committed offset after the wait. It runs in its own process, so that it can use any client release.
 *
 * <p>The arguments are the bootstrap servers, the topic, and the values of {@code group.protocol} and {@code enable.auto.commit}.
 */
public final class SlowConsumer {
    static final int BATCHES = 200;
    static final int BATCH_RECORDS = 10;
    /** Shorter than the wait, so that a commit is due at every poll. */
    private static final int COMMIT_INTERVAL_MS = 50;
    private static final int WAIT_MS = 100;

    private SlowConsumer() {}

    public static void main(String[] arguments) throws Exception {
        TopicPartition partition = new TopicPartition(arguments[1], 0);
        String group = arguments[2] + "-group-" + arguments[3];
        boolean commitsItself = !Boolean.parseBoolean(arguments[3]);
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", arguments[0],
                "group.id", group,
                "group.protocol", arguments[2],
                "enable.auto.commit", arguments[3],
                "auto.offset.reset", "earliest",
                "auto.commit.interval.ms", COMMIT_INTERVAL_MS,
                "max.poll.records", BATCH_RECORDS);
        try (Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", arguments[0]));
                var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(partition.topic()));
            int batches = 0;
            while (batches < BATCHES) {
                List<ConsumerRecord<String, String>> batch = consumer.poll(Duration.ofSeconds(1)).records(partition);
                if (!batch.isEmpty()) {
                    Thread.sleep(WAIT_MS);
                    OffsetAndMetadata committed =
                            admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().get(partition);
                    System.out.println(batch.get(0).offset() + " " + (committed == null ? 0 : committed.offset()));
                    batches++;
                    if (commitsItself) {
                        consumer.commitSync();
                    }
                }
            }
        }
    }
}
