import harness.Network.Hold;
import harness.Topic;
import harness.Wait;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.ApiKeys;
import tiering.Store;
import tiering.TieringScenario;

/**
 * Four ways in which a replica relies on another history's upload, also in the fixed variant of the model `tiering`. Each topic is
 * also examined just before the step that does the harm, as its control. See docs/findings/known-limits.md.
 */
public final class UncleanUploadLimits extends TieringScenario {
    @Override
    protected void steps() throws Exception {
        cluster.start(4);
        uploaderStartsLater();
        markerIsDeleted();
        divergenceIsHidden();
        // This one changes a setting of broker 2 for good.
        indexLags();
    }

    /** A segment that is uploaded after DeleteRecords has no epochs below that offset. The winner's log starts there again. */
    private void uploaderStartsLater() throws Exception {
        Topic topic = tiered("uploader", 1, 2);
        write(topic, 20);
        cluster.stop(2);
        topic.deleteRecords(5);
        write(topic, 1);
        awaitUpload(topic, 1, 19);
        handOver(topic, 1, 2);
        write(topic, 1);
        expireLocally(topic, 20, 2);
        control(readFirst(topic));
        topic.lead(3, 2);
        bug(readFirst(topic));
        cluster.start(1);
    }

    /**
     * An empty winner starts to delete the segment that has a transaction and its marker. A shorter one has only the transaction.
     * Kafka refuses its offsets, but with our fix for late-upload it returns the aborted record.
     */
    private void markerIsDeleted() throws Exception {
        Topic topic = create("marker", false, 1, 2, 4);
        cluster.stop(2, 4);
        try (var producer = cluster.producer(Map.of("transactional.id", "marker"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic.name(), "aborted", "v".repeat(RECORD_BYTES))).get();
            write(topic, 14);
            producer.abortTransaction();
        }
        topic.set("segment.bytes", 2 * SEGMENT_BYTES);
        cluster.start(2);
        topic.set(TIERING, true);
        awaitUpload(topic, 1, 9);
        topic.lead(2, 1, 4);
        write(topic, 10);
        expireLocally(topic, 20, 2);
        control(read(topic));
        CompletableFuture<Void> failure = fail(topic, Store.Call.DELETE);
        cluster.stop(1);
        handOver(topic, 2, 4);
        Wait.until("the failed deletion", failure::isDone);
        handOver(topic, 4, 2);
        bug(read(topic));
        cluster.start(1, 4);
    }

    /** Broker 3 bootstraps past the cut at offset 15, and DeleteRecords drops the epoch that would show it. */
    private void divergenceIsHidden() throws Exception {
        Topic topic = tiered("hidden", 1, 2, 4);
        write(topic, 15);
        cluster.stop(2, 4);
        write(topic, 10);
        awaitUpload(topic, 1, 19);
        handOver(topic, 1, 2);
        cluster.start(4);
        topic.awaitIsr(2, 4);
        // The large record does not fit, so the new leader starts a segment at offset 15.
        write(topic, 1, 6 * RECORD_BYTES);
        write(topic, 4, 1);
        expireLocally(topic, 15, 2);

        Hold afterBootstrap = holdFetchAt(topic, 20);
        topic.reassign(2, 4, 3);
        afterBootstrap.awaitMessage();
        Hold newLogStart = cluster.holdFetches(4);
        newLogStart.awaitMessage();
        cluster.admin().deleteRecords(Map.of(topic.partition(), RecordsToDelete.beforeOffset(20)));
        Wait.until("DeleteRecords", () -> topic.log(2).orElseThrow().startOffset() == 20);
        afterBootstrap.release();
        topic.awaitIsr(2, 3, 4);

        Hold afterTruncation = holdFetchAt(topic, 15);
        topic.lead(4, 2, 3);
        newLogStart.drop();
        afterTruncation.awaitMessage();
        long end = topic.log(4).orElseThrow().endOffset();
        control(end == 20, "topic hidden ends at " + end + " on leader 4");
        topic.lead(3, 2, 4);
        afterTruncation.drop();
        long offset = topic.write("next", "v");
        bug(offset < 20, "after a clean election, topic hidden gives its next record the offset " + offset);
        cluster.start(1);
    }

    private Hold holdFetchAt(Topic topic, long logEnd) {
        return cluster.network.hold(message -> message.isRequest(ApiKeys.FETCH) && message.clientId().startsWith("broker-3-")
                && topic.log(3).filter(log -> log.endOffset() == logEnd).isPresent());
    }

    /** Broker 2 misses an empty winner's term and its deletions. */
    private void indexLags() throws Exception {
        Topic topic = tiered("lag", 1, 2, 4);
        cluster.stop(4);
        write(topic, 25);
        awaitUpload(topic, 2, 19);
        Hold index = holdRemoteMetadata(2);
        Hold fetches = cluster.holdFetches(2);
        Hold heartbeats = cluster.holdHeartbeats(2);
        cluster.awaitFencing(2);
        handOver(topic, 1, 4);
        Wait.until("the deletion of the remote segments", () -> Store.segments(topic.name()).isEmpty());
        // With our fix for tiering-enabled-again, broker 1 would soon upload the records again.
        fail(topic, Store.Call.COPY);
        handOver(topic, 4, 1);
        fetches.drop();
        heartbeats.drop();
        topic.awaitIsr(1, 2);
        cluster.configure(ConfigResource.Type.BROKER, "2", "log.local.retention.bytes", 1);
        var log = cluster.node(2).broker().replicaManager().localLog(topic.partition()).get();
        Wait.until("the local deletion", () -> log.localLogStartOffset() >= 20);
        index.drop();
        control(read(topic));
        topic.lead(2, 1, 4);
        bug(read(topic));
    }
}
