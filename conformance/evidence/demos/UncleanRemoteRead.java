import harness.Topic;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.producer.ProducerRecord;
import tiering.TieringScenario;

/**
 * An unclean election cuts the log inside an uploaded segment. In the control, the new leader's first record is smaller, so that its
 * own segment starts at the same offset and replaces the old one. In the topic `aborted`, the new leader writes a marker at one of
 * the replaced offsets. In `skipped`, the old leader's marker is in a later segment, to which the search for aborts jumps.
 * See docs/findings/unclean-remote-read.md.
 */
public final class UncleanRemoteRead extends TieringScenario {
    @Override
    protected void steps() throws Exception {
        Topic bug = tiered("bug", 1, 2);
        Topic control = tiered("control", 1, 2);
        Topic aborted = tiered("aborted", 1, 2);
        Topic skipped = tiered("skipped", 1, 2);
        List<Topic> topics = List.of(bug, control, aborted, skipped);
        try (var producer = cluster.producer(Map.of("transactional.id", "aborted"))) {
            for (Topic topic : topics) {
                write(topic, topic == aborted ? 14 : topic == skipped ? 9 : 15);
            }
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(aborted.name(), "aborted", "v".repeat(RECORD_BYTES))).get();
            producer.send(new ProducerRecord<>(skipped.name(), "aborted", "v".repeat(RECORD_BYTES))).get();
            write(skipped, 5);
            cluster.stop(2);
            for (Topic topic : topics) {
                write(topic, 10);
            }
            producer.abortTransaction();
        }
        write(skipped, 10);
        for (Topic topic : topics) {
            awaitUpload(topic, 1, topic == skipped ? 29 : 19);
        }
        cluster.stop(1);
        cluster.start(2);
        for (Topic topic : topics) {
            topic.electUncleanly();
            excuseFrom(topic, 15);
            // The large record does not fit, so the new leader starts a segment at offset 15.
            write(topic, 1, topic == control ? RECORD_BYTES : 6 * RECORD_BYTES);
            if (topic == aborted || topic == skipped) {
                abortHangingTransaction(topic);
                write(topic, 1, 6 * RECORD_BYTES);
            }
            write(topic, 20);
        }
        say("broker 2 has replaced the records from offset 15 on", bug, control);
        control(read(bug));

        for (Topic topic : topics) {
            expireLocally(topic, 30, 2);
        }
        judge(control, bug, aborted, skipped);
        workaround(read(bug, Map.of("max.partition.fetch.bytes", 1)));
    }

    /** The election has lost the marker, so the operator writes another, as kafka-transactions.sh would. */
    private void abortHangingTransaction(Topic topic) throws Exception {
        var partition = topic.partition();
        var producers = cluster.admin().describeProducers(List.of(partition)).partitionResult(partition).get().activeProducers();
        var open = producers.stream().filter(producer -> producer.currentTransactionStartOffset().isPresent()).findAny().orElseThrow();
        // A marker of transaction version 2 needs a later producer epoch than the records, and other versions accept that too.
        var marker = new AbortTransactionSpec(partition, open.producerId(), (short) (open.producerEpoch() + 1), 0);
        cluster.admin().abortTransaction(marker).all().get();
    }
}
