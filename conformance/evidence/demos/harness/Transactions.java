package harness;

import java.util.Map;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** A transactional producer. The key of each record that it writes tells whether its transaction aborts. */
public final class Transactions {
    private static final String ABORTED = "aborted";

    /** For other kinds of transaction. They stay open for up to ten minutes. */
    public final KafkaProducer<String, String> producer;

    public Transactions(Cluster cluster, String id) {
        producer = cluster.producer(Map.of("transactional.id", id, "transaction.timeout.ms", 600_000, "retry.backoff.ms", 20,
                "max.block.ms", Wait.LIMIT_SECONDS * 1000));
        producer.initTransactions();
    }

    /** Call it before the brokers start. The coordinator is then one of the brokers that run when the first producer starts. */
    public static void useOneReplica(Cluster cluster) {
        cluster.set("transaction.state.log.replication.factor", 1);
        cluster.set("transaction.state.log.min.isr", 1);
    }

    /** The number of these records that {@link #abort} has written. */
    public static int aborted(Iterable<ConsumerRecord<String, String>> records) {
        return (int) StreamSupport.stream(records.spliterator(), false).filter(record -> ABORTED.equals(record.key())).count();
    }

    /** Writes that many records to each topic in one transaction, and commits it. */
    public void commit(int count, int bytes, Topic... topics) {
        write("committed", count, bytes, topics);
        producer.commitTransaction();
    }

    /** As {@link #commit}, but aborts once the leaders have the records. */
    public void abort(int count, int bytes, Topic... topics) {
        write(ABORTED, count, bytes, topics);
        producer.abortTransaction();
    }

    private void write(String key, int count, int bytes, Topic... topics) {
        producer.beginTransaction();
        for (Topic topic : topics) {
            for (int index = 0; index < count; index++) {
                producer.send(new ProducerRecord<>(topic.name(), topic.partition().partition(), key, "v".repeat(bytes)));
            }
        }
        producer.flush();
    }
}
