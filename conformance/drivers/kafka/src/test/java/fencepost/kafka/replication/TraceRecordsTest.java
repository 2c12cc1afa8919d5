package fencepost.kafka.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import fencepost.kafka.KafkaFailure;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.*;
import org.apache.kafka.common.record.internal.*;
import org.junit.jupiter.api.Test;

class TraceRecordsTest {
    @Test
    void aChangedKeyTimestampOrHeaderFailsTheRead() {
        SimpleRecord produced = TraceRecords.record(0, "k", "r0");
        assertEquals("[[0,-1,\"r0\"]]", read(produced));
        for (SimpleRecord changed : List.of(
            new SimpleRecord(1, produced.key(), produced.value(), produced.headers()),
            new SimpleRecord(0, produced.value(), produced.value(), produced.headers()),
            new SimpleRecord(0, produced.key(), produced.value(), Arrays.copyOf(produced.headers(), 2)),
            new SimpleRecord(0, null, produced.value()))) {
            assertThrows(KafkaFailure.class, () -> read(changed));
        }
    }

    private static String read(SimpleRecord record) {
        return TraceRecords.written(MemoryRecords.withRecords(Compression.NONE, record)).toString();
    }
}
