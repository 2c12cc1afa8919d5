package fencepost.kafka.histories;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.record.*;
import org.apache.kafka.common.record.internal.*;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.group.GroupCoordinatorRecordSerde;

/**
 * One partition of {@code __consumer_offsets} in memory, with a high watermark and a cleaner.
 *
 * <p>Kafka's record classes moved to another package in 4.3, so both packages are imported whole.
 */
final class OffsetsLog {
    private static final GroupCoordinatorRecordSerde SERDE = new GroupCoordinatorRecordSerde();

    /** A record, or a transaction's marker if {@code marker} is set. */
    record Entry(
        long offset, long batchOffset, long producerId, short producerEpoch, ByteBuffer key, ByteBuffer value, TransactionResult marker
    ) {
        CoordinatorRecord record() {
            return SERDE.deserialize(key.duplicate(), value == null ? null : value.duplicate());
        }
    }

    private List<Entry> entries = new ArrayList<>();
    private long endOffset;
    private long highWatermark;

    OffsetsLog copy() {
        OffsetsLog copy = new OffsetsLog();
        copy.entries.addAll(entries);
        copy.endOffset = endOffset;
        copy.highWatermark = highWatermark;
        return copy;
    }

    List<Entry> entries() {
        return entries;
    }

    long endOffset() {
        return endOffset;
    }

    long highWatermark() {
        return highWatermark;
    }

    void append(Object memoryRecords) {
        for (var batch : ((MemoryRecords) memoryRecords).batches()) {
            long batchOffset = endOffset;
            for (var record : batch) {
                TransactionResult marker = batch.isControlBatch()
                    ? TransactionResult.forId(ControlRecordType.parse(record.key()) == ControlRecordType.COMMIT) : null;
                entries.add(
                    new Entry(endOffset++, batchOffset, batch.producerId(), batch.producerEpoch(), own(record.key()), own(record.value()), marker));
            }
        }
    }

    /** The coordinator reuses its buffer. */
    private static ByteBuffer own(ByteBuffer bytes) {
        return bytes == null ? null : ByteBuffer.wrap(Utils.toArray(bytes));
    }

    void replicate() {
        highWatermark = endOffset;
    }

    void truncateToHighWatermark() {
        entries.removeIf(entry -> entry.offset() >= highWatermark);
        endOffset = highWatermark;
    }

    /**
     * Keeps the newest record of each key in the batches that start below {@code limit}, and removes aborted records.
     * Like Kafka's cleaner, it stops at the last stable offset. It keeps all markers.
     */
    void compact(long limit, boolean removesTombstones) {
        Map<Long, TransactionResult> nextMarker = new HashMap<>();
        Set<Long> aborted = new HashSet<>();
        long end = Math.min(limit, highWatermark);
        for (int at = entries.size() - 1; at >= 0; at--) {
            Entry entry = entries.get(at);
            if (entry.offset() >= highWatermark || entry.producerId() == RecordBatch.NO_PRODUCER_ID) {
                continue;
            }
            if (entry.marker() != null) {
                nextMarker.put(entry.producerId(), entry.marker());
            } else if (!nextMarker.containsKey(entry.producerId())) {
                end = Math.min(end, entry.offset());
            } else if (nextMarker.get(entry.producerId()) == TransactionResult.ABORT) {
                aborted.add(entry.offset());
            }
        }
        Set<ByteBuffer> newer = new HashSet<>();
        Deque<Entry> kept = new ArrayDeque<>();
        for (int at = entries.size() - 1; at >= 0; at--) {
            Entry entry = entries.get(at);
            if (entry.batchOffset() >= end || entry.marker() != null
                || !aborted.contains(entry.offset()) && newer.add(entry.key()) && (entry.value() != null || !removesTombstones)) {
                kept.addFirst(entry);
            }
        }
        entries = new ArrayList<>(kept);
    }
}
