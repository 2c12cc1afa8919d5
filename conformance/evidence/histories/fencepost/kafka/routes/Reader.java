package fencepost.kafka.routes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.*;
import org.apache.kafka.common.record.internal.*;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.storage.internals.log.FetchDataInfo;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/** A {@code read_committed} consumer. It skips records as {@code CompletedFetch} does. */
final class Reader {
    private record Received(String key, boolean isTombstone) {
    }

    private final NavigableMap<Long, Received> records = new TreeMap<>();
    private long position;

    /** Fetches until it reaches {@code end}, or gets no batch. */
    Reader(UnifiedLog log, long from, long end, int fetchBytes) throws IOException {
        position = from;
        long before = -1;
        while (before < position && position < end) {
            before = position;
            take(log.read(position, fetchBytes, FetchIsolation.TXN_COMMITTED, true));
        }
        records.tailMap(end).clear();
    }

    static Reader ofAll(UnifiedLog log) throws IOException {
        return new Reader(log, log.logStartOffset(), Long.MAX_VALUE, Integer.MAX_VALUE);
    }

    private void take(FetchDataInfo response) {
        List<AbortedTransaction> listed = new ArrayList<>(response.abortedTransactions.orElse(List.of()));
        Set<Long> aborting = new HashSet<>();
        for (RecordBatch batch : response.records.batches()) {
            List<AbortedTransaction> begun = listed.stream().filter(abort -> abort.firstOffset() <= batch.lastOffset()).toList();
            begun.forEach(abort -> aborting.add(abort.producerId()));
            listed.removeAll(begun);
            for (var record : batch) {
                if (batch.isControlBatch()) {
                    if (ControlRecordType.parse(record.key()) == ControlRecordType.ABORT) {
                        aborting.remove(batch.producerId());
                    }
                } else if (record.offset() >= position && !(batch.isTransactional() && aborting.contains(batch.producerId()))) {
                    records.put(record.offset(), new Received(Utils.utf8(record.key()), !record.hasValue()));
                }
            }
            position = batch.nextOffset();
        }
    }

    long position() {
        return position;
    }

    Set<Long> offsets() {
        return records.keySet();
    }

    /** The offset of each key's latest value. */
    Map<String, Long> table() {
        Map<String, Long> table = new TreeMap<>();
        records.forEach((offset, record) -> table.compute(record.key, (key, old) -> record.isTombstone ? null : offset));
        return table;
    }
}
