package groups;

import harness.Cluster;
import harness.Topic;
import harness.Transactions;
import harness.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;

/** An application that copies the records of u-0 to another topic exactly once, with the offset in its transaction (KIP-447). */
public final class Processor {
    public final KafkaConsumer<String, String> consumer;
    private final Cluster cluster;
    private final String id;
    private final Topic output;
    private final List<String> batch = new ArrayList<>();
    private long next;

    public Processor(Cluster cluster, String id, KafkaConsumer<String, String> consumer, Topic output) {
        this.cluster = cluster;
        this.id = id;
        this.consumer = consumer;
        this.output = output;
    }

    /** Polls once, and returns the number of records that it has not processed yet. */
    public int poll(Duration timeout) {
        for (var record : consumer.poll(timeout)) {
            batch.add(record.key());
            next = record.offset() + 1;
        }
        return batch.size();
    }

    public void awaitBatch(int count) throws Exception {
        Wait.until("the batch of " + id, () -> poll(Duration.ofMillis(50)) >= count);
    }

    /** Writes its batch and its offset in one transaction, which it aborts if the coordinator rejects the offset. */
    public String process() {
        try (var producer = new Transactions(cluster, id).producer) {
            producer.beginTransaction();
            batch.forEach(key -> producer.send(new ProducerRecord<>(output.name(), key, id)));
            batch.clear();
            producer.flush();
            var metadata = consumer.groupMetadata();
            try {
                producer.sendOffsetsToTransaction(Map.of(GroupScenario.U0, new OffsetAndMetadata(next)), metadata);
                producer.commitTransaction();
                return id + " commits its transaction in epoch " + metadata.generationId();
            } catch (CommitFailedException refusal) {
                producer.abortTransaction();
                return id + " is rejected in epoch " + metadata.generationId();
            }
        }
    }

    /** The number of read_committed records in the output, once its transactions have ended. */
    public int outputs() throws Exception {
        var log = cluster.node(1).broker().replicaManager().localLog(output.partition()).get();
        Wait.until("the markers of " + output.name(), () -> log.lastStableOffset() == log.logEndOffset());
        return output.readCommitted().size();
    }
}
