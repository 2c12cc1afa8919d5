package fencepost.kafka.compaction;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.*;
import org.apache.kafka.common.record.internal.*;
import org.apache.kafka.storage.internals.log.ProducerStateEntry;
import org.apache.kafka.storage.internals.log.ProducerStateManager;

/** What is appended, as Kafka's own classes write it: a client's batch, a transaction's marker, bytes. */
final class Batches {
    static final int BUFFER_BYTES = 64 * 1024;
    private static final int COORDINATOR_EPOCH = 0;

    private Batches() {
    }

    /**
     * A client's batch.
     *
     * @param known what the log knows of producers; epoch and sequence follow it where the trace does not name them
     * @param isVaried true to give each record headers, and a default timestamp of its own
     */
    static MemoryRecords append(JsonNode body, long producerId, ProducerStateManager known, long nowMs, boolean isVaried) {
        short epoch = RecordBatch.NO_PRODUCER_EPOCH;
        int sequence = RecordBatch.NO_SEQUENCE;
        if (producerId != RecordBatch.NO_PRODUCER_ID) {
            epoch = epoch(body, known, producerId);
            sequence = sequence(body, known, producerId, epoch);
        }
        boolean transactional = body.path("transactional").asBoolean();
        Compression compression = Compression.of(body.path("compression").asText("none")).build();
        MemoryRecordsBuilder batch = body.hasNonNull("horizon_ms")
            ? StorageRelease.stampedBatch(
                compression, producerId, epoch, sequence, transactional, body.get("horizon_ms").asLong())
            : builder(compression, producerId, epoch, sequence, transactional);
        if (!body.path("records").isArray() || body.get("records").isEmpty()) {
            throw new IllegalArgumentException("a batch without records");
        }
        int undated = 0;
        for (JsonNode added : body.get("records")) {
            // The first one keeps the clock's time, because retention and lag depend on the batch's largest timestamp.
            long timestamp = added.has("timestamp_ms") ? added.get("timestamp_ms").asLong()
                : nowMs - (isVaried ? Math.min(Math.max(0, nowMs), 13L * undated++ % 23) : 0);
            Header[] headers = !isVaried ? new Header[0] : new Header[] {
                new RecordHeader("r", new byte[] {(byte) added.hashCode()}), new RecordHeader("f", null), new RecordHeader("r", new byte[0])};
            if (body.has("padding_kib") && batch.numRecords() == 0) {
                headers = Arrays.copyOf(headers, headers.length + 1);
                headers[headers.length - 1] = new RecordHeader("padding", new byte[body.get("padding_kib").asInt() * 1024]);
            }
            batch.append(timestamp, bytes(added.path("key")), bytes(added.path("value")), headers);
        }
        return batch.build();
    }

    /** A builder of a batch that has no delete horizon. */
    static MemoryRecordsBuilder builder(
        Compression compression, long producerId, short epoch, int sequence, boolean transactional
    ) {
        return new MemoryRecordsBuilder(ByteBuffer.allocate(BUFFER_BYTES), RecordBatch.CURRENT_MAGIC_VALUE, compression,
            TimestampType.CREATE_TIME, 0L, RecordBatch.NO_TIMESTAMP, producerId, epoch, sequence, transactional, false,
            RecordBatch.NO_PARTITION_LEADER_EPOCH, BUFFER_BYTES);
    }

    /** A marker; with transaction protocol 2 the coordinator raises the epoch before it writes one (KIP-890). */
    static MemoryRecords marker(JsonNode body, int protocol, long producerId, ProducerStateManager known, long nowMs) {
        int epoch = body.path("epoch").asInt(Math.min(Short.MAX_VALUE, epoch(known, producerId) + (protocol == 2 ? 1 : 0)));
        boolean commits = body.path("result").asText().equals("commit");
        ControlRecordType type = commits ? ControlRecordType.COMMIT : ControlRecordType.ABORT;
        return MemoryRecords.withEndTransactionMarker(nowMs, producerId, (short) epoch,
            new EndTransactionMarker(type, body.path("coordinator_epoch").asInt(COORDINATOR_EPOCH)));
    }

    static MemoryRecords ofHex(String digits) {
        return MemoryRecords.readableRecords(ByteBuffer.wrap(HexFormat.of().parseHex(digits)));
    }

    static String hex(ByteBuffer bytes) {
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(copy);
        return HexFormat.of().formatHex(copy);
    }

    static String text(ByteBuffer bytes) {
        return bytes == null ? null : StandardCharsets.UTF_8.decode(bytes).toString();
    }

    static byte[] bytes(JsonNode text) {
        return text.isNull() || text.isMissingNode() ? null : text.asText().getBytes(StandardCharsets.UTF_8);
    }

    /** The epoch that the trace gives, or else the producer's current one. */
    static short epoch(JsonNode body, ProducerStateManager known, long producerId) {
        return (short) body.path("epoch").asInt(epoch(known, producerId));
    }

    /** The sequence number that the trace gives, or else the next one. */
    static int sequence(JsonNode body, ProducerStateManager known, long producerId, short epoch) {
        return body.path("sequence").asInt(sequence(known, producerId, epoch));
    }

    /** The newest epoch that the log knows; 0 for a producer of which it knows none. */
    private static short epoch(ProducerStateManager known, long producerId) {
        return (short) Math.max(0, known.lastEntry(producerId).map(ProducerStateEntry::producerEpoch).orElse((short) 0));
    }

    private static int sequence(ProducerStateManager known, long producerId, short epoch) {
        return known.lastEntry(producerId)
            .filter(producer -> producer.producerEpoch() == epoch)
            .map(StorageRelease::lastSequence)
            .map(last -> last == Integer.MAX_VALUE ? 0 : last + 1)
            .orElse(0);
    }
}
