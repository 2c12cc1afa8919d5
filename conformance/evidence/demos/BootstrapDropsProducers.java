import harness.Topic;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import tiering.TieringScenario;

/**
 * An aborted transaction spans two segments. A replica is added after the first has left the local disks, and then leads. Nothing
 * fails. In the control, the replica is added earlier. See docs/findings/bootstrap-drops-producers.md.
 */
public final class BootstrapDropsProducers extends TieringScenario {
    @Override
    protected void steps() throws Exception {
        Topic bug = tiered("bug", 1, 2);
        Topic control = tiered("control", 1, 2, 3);
        Topic workaround = tiered("workaround", 1, 2);
        List<Topic> topics = List.of(bug, control, workaround);
        for (Topic topic : topics) {
            write(topic, 3);
            abort(topic, 10);
        }
        for (Topic topic : topics) {
            expireLocally(topic, 10, 1, 2);
            topic.reassign(1, 2, 3);
            topic.awaitIsr(1, 2, 3);
        }
        say("offsets 3 to 12 are aborted, and broker 3 is in the ISR", bug, control, workaround);
        control(read(bug));

        write(workaround, 10);
        expireLocally(workaround, 20, 3);
        for (Topic topic : topics) {
            topic.lead(3, 1, 2);
        }
        judge(control, bug);
        workaround(read(workaround));

        write(bug, 10);
        expireLocally(bug, 20, 1, 2, 3);
        bug.lead(1, 2, 3);
        say("after broker 3 has uploaded the segment with the marker, " + read(bug).text());
    }

    private void abort(Topic topic, int count) throws Exception {
        try (var producer = cluster.producer(Map.of("transactional.id", topic.name()))) {
            producer.initTransactions();
            producer.beginTransaction();
            for (int index = 0; index < count; index++) {
                producer.send(new ProducerRecord<>(topic.name(), "aborted" + index, "v".repeat(RECORD_BYTES))).get();
            }
            producer.abortTransaction();
        }
    }
}
