package fencepost.kafka.replication;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import fencepost.kafka.KafkaFailure;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.*;
import org.apache.kafka.common.record.internal.*;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * Records as a trace writes them, {@code [offset, epoch, id]}, and as Kafka has them: the id is the value.
 *
 * <p>Each record also has a key, its offset as its timestamp, and headers that repeat its id and key. Every record that is read is
 * checked for those. Only a record whose size matters has an empty key and no headers.
 */
final class TraceRecords {
    private TraceRecords() {
    }

    /** One batch, as a producer sends it. A record's timestamp is the offset that it will get. */
    static MemoryRecords batch(JsonNode ids, long first) {
        List<SimpleRecord> records = new ArrayList<>();
        ids.forEach(id -> records.add(record(first + records.size(), id.asText())));
        return MemoryRecords.withRecords(Compression.NONE, records.toArray(SimpleRecord[]::new));
    }

    /**
     * Batches that a follower could have got for these records from a leader that is not driven.
     *
     * <p>Where they begin and end is not written. A leader's answer begins with the batch that has the offset asked for, so
     * records before that offset are in one batch with it; each other record has a batch of its own.
     */
    static MemoryRecords batches(JsonNode written, long from) {
        ByteBuffer buffer = ByteBuffer.allocate(written.size() * 512);
        List<SimpleRecord> open = new ArrayList<>();
        for (JsonNode record : written) {
            long offset = record.get(0).asLong();
            open.add(record(offset, record.get(2).asText()));
            if (offset < from) {
                continue;
            }
            long base = offset - open.size() + 1;
            buffer.put(MemoryRecords.withRecords(base, Compression.NONE, record.get(1).asInt(),
                open.toArray(SimpleRecord[]::new)).buffer());
            open.clear();
        }
        buffer.flip();
        return MemoryRecords.readableRecords(buffer);
    }

    /** A copy that no longer depends on the file from which the records were read. */
    static MemoryRecords copy(Records records) {
        ByteBuffer copy = ByteBuffer.allocate(records.sizeInBytes());
        for (RecordBatch batch : records.batches()) {
            batch.writeTo(copy);
        }
        copy.flip();
        return MemoryRecords.readableRecords(copy);
    }

    static ArrayNode written(Records records) {
        return written(records, 0);
    }

    /** The records from an offset on, without transaction markers. */
    static ArrayNode written(Records records, long from) {
        ArrayNode written = JsonNodeFactory.instance.arrayNode();
        records.batches().forEach(batch -> write(batch, from, written));
        return written;
    }

    /** The records that a {@code read_committed} consumer takes from a response, as in {@code CompletedFetch}. */
    static ArrayNode committed(Records records, long from, List<AbortedTransaction> aborts) {
        List<AbortedTransaction> ahead = new ArrayList<>(aborts);
        Set<Long> abortedProducers = new HashSet<>();
        ArrayNode written = JsonNodeFactory.instance.arrayNode();
        for (RecordBatch batch : records.batches()) {
            ahead.stream().filter(abort -> abort.firstOffset() <= batch.lastOffset())
                .forEach(abort -> abortedProducers.add(abort.producerId()));
            ahead.removeIf(abort -> abort.firstOffset() <= batch.lastOffset());
            if (batch.isControlBatch() && ControlRecordType.parse(batch.iterator().next().key()) == ControlRecordType.ABORT) {
                abortedProducers.remove(batch.producerId());
            } else if (!abortedProducers.contains(batch.producerId())) {
                write(batch, from, written);
            }
        }
        return written;
    }

    private static void write(RecordBatch batch, long from, ArrayNode written) {
        for (var record : batch) {
            if (record.offset() >= from && !batch.isControlBatch()) {
                String id = text(record.value());
                SimpleRecord produced = record(record.offset(), text(record.key()), id);
                if (!produced.equals(new SimpleRecord(record))) {
                    throw new KafkaFailure("the key, timestamp or headers of " + id + " at offset " + record.offset() + " have changed");
                }
                written.addArray().add(record.offset()).add(batch.partitionLeaderEpoch()).add(id);
            }
        }
    }

    /** A whole log, from its start. One read would end with its segment. */
    static ArrayNode written(UnifiedLog log) {
        ArrayNode all = JsonNodeFactory.instance.arrayNode();
        log.logSegments().forEach(segment -> all.addAll(written(segment.log(), log.logStartOffset())));
        return all;
    }

    private static SimpleRecord record(long timestamp, String id) {
        return record(timestamp, keyOf(id), id);
    }

    static String keyOf(String id) {
        return "key-" + id;
    }

    static SimpleRecord record(long timestamp, String key, String id) {
        byte[] keyBytes = key.getBytes(StandardCharsets.UTF_8);
        byte[] value = id.getBytes(StandardCharsets.UTF_8);
        Header[] headers = key.isEmpty() ? new Header[0]
            : new Header[] {new RecordHeader("r", value), new RecordHeader("f", null), new RecordHeader("r", keyBytes)};
        return new SimpleRecord(timestamp, keyBytes, value, headers);
    }

    private static String text(ByteBuffer bytes) {
        return bytes == null ? "null" : StandardCharsets.UTF_8.decode(bytes).toString();
    }
}
