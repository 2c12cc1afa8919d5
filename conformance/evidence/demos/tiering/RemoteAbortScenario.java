package tiering;

import harness.Topic;
import harness.Wait;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;

/** A scenario in which {@code read_committed} consumers depend on the transaction index of a remote segment. */
public abstract class RemoteAbortScenario extends TieringScenario {
    /** The last offset of the closed segments 0-9, 10-20 and 21-30. */
    protected static final long LAST_CLOSED = 30;
    private static final long MARKER = 17;

    /** Fills three segments of an empty topic. Offsets 12 to 16 are aborted. */
    protected final void writeWithAbort(Topic topic) throws Exception {
        write(topic, 12);
        try (var producer = cluster.producer(Map.of("transactional.id", topic.name()))) {
            producer.initTransactions();
            producer.beginTransaction();
            for (int index = 0; index < 5; index++) {
                producer.send(new ProducerRecord<>(topic.name(), "aborted" + index, "v".repeat(RECORD_BYTES))).get();
            }
            producer.abortTransaction();
        }
        Wait.until("the marker", () -> topic.log(topic.state().leader()).orElseThrow().highWatermark() > MARKER);
        write(topic, 15);
    }
}
