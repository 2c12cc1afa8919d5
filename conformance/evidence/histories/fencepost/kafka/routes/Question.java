package fencepost.kafka.routes;

import fencepost.kafka.compaction.StorageRelease;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.StreamSupport;
import org.apache.kafka.common.record.*;
import org.apache.kafka.common.record.internal.*;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/** A kind of request, whose responses must not depend on the route. */
enum Question {
    END_OFFSETS("the log end and last stable offsets"),
    READ_COMMITTED("read_committed"),
    OFFSET_FOR_TIME("a lookup by time"),
    END_OF_EPOCH("the end of an epoch"),
    PRODUCER("a producer's epoch and sequence");

    private static final int OFFSETS_PER_READ = 8;
    private static final int LOOKUP_STEP_MS = 13;

    final String text;

    Question(String text) {
        this.text = text;
    }

    /** The log's responses by their requests. The leader's log decides which requests are sent. */
    Map<String, Object> ask(UnifiedLog log, UnifiedLog leader) throws IOException {
        Map<String, Object> responses = new LinkedHashMap<>();
        switch (this) {
            case END_OFFSETS -> responses.put("both", List.of(log.logEndOffset(), log.lastStableOffset()));
            case READ_COMMITTED -> {
                for (long from = leader.logStartOffset(); from < leader.logEndOffset(); from++) {
                    for (int bytes : new int[] {1, 400}) {
                        responses.put(bytes + " bytes from " + from, new Reader(log, from, from + OFFSETS_PER_READ, bytes).offsets());
                    }
                }
            }
            case OFFSET_FOR_TIME -> {
                responses.put("the largest timestamp", lookUp(log, ListOffsetsRequest.MAX_TIMESTAMP));
                for (long ms = -Writer.MOST_DELAY_MS; ms <= Comparison.MOST_STEPS * Writer.STEP_MS; ms += LOOKUP_STEP_MS) {
                    responses.put(ms + " ms", lookUp(log, Writer.START_MS + ms));
                }
            }
            case END_OF_EPOCH -> {
                for (int epoch = 0; epoch <= leader.latestEpoch().orElse(0); epoch++) {
                    responses.put("epoch " + epoch, log.endOffsetForEpoch(epoch).map(end -> end.offset()));
                }
            }
            case PRODUCER -> {
                Set<Long> producers = derivableProducers(leader);
                producers.forEach(id -> responses.put("producer " + id, null));
                log.activeProducers().stream().filter(state -> producers.contains(state.producerId())).forEach(state ->
                    responses.put("producer " + state.producerId(), List.of(state.producerEpoch(), state.lastSequence())));
            }
        }
        return responses;
    }

    /** The stored state, if any, through which a known bug changes this question's responses. */
    Optional<String> suspect(UnifiedLog log) throws IOException {
        String reopened = hasReopenedTransaction(log) ? "a cleaned transaction is open again" : null;
        return Optional.ofNullable(switch (this) {
            case END_OFFSETS -> reopened;
            case READ_COMMITTED -> hasAbortBeyondMarker(log) ? "an abort's last stable offset is beyond its marker" : reopened;
            case OFFSET_FOR_TIME -> lacksLargestTimestamp(log) ? "no record has a segment's largest timestamp" : null;
            case END_OF_EPOCH -> lacksEpochStart(log) ? "an epoch's first batch is gone" : null;
            case PRODUCER -> hasEmptiedMarker(log) ? "a marker is emptied" : null;
        });
    }

    private static Optional<Long> lookUp(UnifiedLog log, long timestamp) {
        return log.fetchOffsetByTimestamp(timestamp, Optional.empty()).timestampAndOffsetOpt().map(found -> found.offset);
    }

    private static List<RecordBatch> batches(UnifiedLog log) {
        List<RecordBatch> batches = new ArrayList<>();
        log.logSegments().forEach(segment -> segment.log().batches().forEach(batches::add));
        return batches;
    }

    /** A replica cannot know a producer whose data is all below the log start offset. */
    private static Set<Long> derivableProducers(UnifiedLog log) {
        return new TreeSet<>(batches(log).stream()
            .filter(batch -> batch.hasProducerId() && !batch.isControlBatch() && batch.baseOffset() >= log.logStartOffset())
            .map(RecordBatch::producerId).toList());
    }

    private static boolean hasAbortBeyondMarker(UnifiedLog log) {
        return log.logSegments().stream().flatMap(segment -> segment.txnIndex().allAbortedTxns().stream())
            .anyMatch(abort -> abort.lastStableOffset() > abort.lastOffset() + 1);
    }

    private static boolean lacksLargestTimestamp(UnifiedLog log) throws IOException {
        for (LogSegment segment : log.logSegments()) {
            long largest = segment.largestTimestamp();
            boolean isUnused = segment == log.activeSegment() && segment.size() == 0;
            if (!isUnused && StreamSupport.stream(segment.log().records().spliterator(), false)
                .noneMatch(record -> record.offset() >= log.logStartOffset() && record.timestamp() >= largest)) {
                return true;
            }
        }
        return false;
    }

    private static boolean lacksEpochStart(UnifiedLog log) {
        List<RecordBatch> batches = batches(log);
        return log.leaderEpochCache().epochEntries().stream().map(entry -> StorageRelease.indexField(entry, "startOffset"))
            .anyMatch(start -> batches.stream().noneMatch(batch -> batch.baseOffset() <= start && start <= batch.lastOffset()));
    }

    /** The cleaner leaves an open transaction alone, so that must still have its first record. */
    private static boolean hasReopenedTransaction(UnifiedLog log) {
        List<RecordBatch> batches = batches(log);
        return log.activeProducers().stream().filter(state -> state.currentTxnStartOffset() >= 0).anyMatch(state ->
            batches.stream().noneMatch(batch -> batch.producerId() == state.producerId()
                && batch.baseOffset() == state.currentTxnStartOffset() && batch.iterator().hasNext()));
    }

    private static boolean hasEmptiedMarker(UnifiedLog log) {
        return batches(log).stream().anyMatch(batch -> batch.isControlBatch() && !batch.iterator().hasNext());
    }
}
