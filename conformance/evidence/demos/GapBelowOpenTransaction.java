import harness.Scenario;
import harness.Topic;
import harness.Transactions;
import harness.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * The cleaner removes an aborted batch that ends a segment, while a transaction is open from the next segment's first offset on. A
 * read_committed consumer then cannot reach the offset that endOffsets returns. In the control, that batch is committed. See
 * docs/findings/gap-below-open-transaction.md.
 */
public final class GapBelowOpenTransaction extends Scenario {
    private static final int SEGMENT_MS = 3_600_000;

    private record Reading(boolean reachesEnd, String text) {}

    private KafkaProducer<String, String> first;
    private KafkaProducer<String, String> second;

    @Override
    protected void run() throws Exception {
        Transactions.useOneReplica(cluster);
        cluster.start(1);
        first = new Transactions(cluster, "p").producer;
        second = new Transactions(cluster, "q").producer;
        Reading reading = play("committed", "compact", true);
        control(reading.reachesEnd, reading.text);
        reading = play("aborted", "compact", false);
        bug(!reading.reachesEnd, reading.text);
        reading = play("not-compacted", "delete", false);
        ruledOut("cleanup.policy lacks compact", reading.reachesEnd, reading.text);
    }

    private Reading play(String name, String policy, boolean commits) throws Exception {
        Topic topic = cluster.createTopic(name, Map.of("cleanup.policy", policy, "segment.ms", SEGMENT_MS), 1);
        long now = System.currentTimeMillis();
        long old = now - 2 * SEGMENT_MS;
        try (var plain = cluster.producer(Map.of())) {
            // The cleaner removes offset 0, which shows that it has run.
            send(plain, topic, old, "a");
            send(plain, topic, old, "a");
        }
        first.beginTransaction();
        send(first, topic, old, "b");
        second.beginTransaction();
        // This timestamp starts a new segment.
        long open = send(second, topic, now, "c");
        if (commits) {
            first.commitTransaction();
        } else {
            first.abortTransaction();
        }
        Wait.until("the marker", () -> topic.log(1).orElseThrow().highWatermark() > open + 1);
        if (policy.equals("compact")) {
            Wait.until("the cleaner", () -> topic.read().get(0).offset() > 0);
        }

        var partition = topic.partition();
        try (var consumer = cluster.consumer(Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest",
                "fetch.max.wait.ms", 50))) {
            consumer.assign(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            Wait.until("the first record", () -> poll(consumer, topic) > 1);
            boolean reachesEnd = Wait.within(10, () -> poll(consumer, topic) >= end);
            String text = "topic %s ends at %d for read_committed, and the consumer is at %d with a lag of %d"
                    .formatted(name, end, consumer.position(partition), consumer.currentLag(partition).orElse(-1));
            second.commitTransaction();
            Wait.until("the record of the open transaction", () -> poll(consumer, topic) > open);
            return new Reading(reachesEnd, text + "; it continues when the transaction ends");
        }
    }

    private static long send(KafkaProducer<String, String> producer, Topic topic, long time, String key) throws Exception {
        return producer.send(new ProducerRecord<>(topic.name(), 0, time, key, "v")).get().offset();
    }

    /** Returns the position. */
    private static long poll(KafkaConsumer<String, String> consumer, Topic topic) {
        consumer.poll(Duration.ofMillis(100));
        return consumer.position(topic.partition());
    }
}
