package fencepost.kafka.replication;

import fencepost.kafka.KafkaFailure;
import fencepost.kafka.Requested;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.server.storage.log.FetchPartitionData;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/** Compares the values that a broker's response repeats, and that a trace leaves out, with the broker's log. */
final class RepeatedValues {
    private static final long NO_APPEND_TIME = -1;

    private RepeatedValues() {
    }

    /** {@code logStart} is the log start offset at the time of the append. */
    static void checkProduce(ProduceResponse.PartitionResponse response, long logStart) {
        if (response.error == Errors.NONE) {
            Requested.same("the log start offset of a Produce response", response.logStartOffset, logStart);
            Requested.same("the append time of a Produce response", response.logAppendTime, NO_APPEND_TIME);
            Requested.same("the record errors of a Produce response", response.recordErrors, List.of());
        }
    }

    static void checkFetch(FetchParams request, FetchPartitionData response, UnifiedLog log) {
        if (response.error != Errors.NONE) {
            return;
        }
        Requested.same("the log start offset of a Fetch response", response.logStartOffset, log.logStartOffset());
        // A follower's own fetch can raise both offsets after Kafka has read them.
        if (!request.isFromFollower() || response.highWatermark == log.highWatermark()) {
            Requested.same("the high watermark of a Fetch response", response.highWatermark, log.highWatermark());
            Requested.same("the last stable offset of a Fetch response", response.lastStableOffset, OptionalLong.of(log.lastStableOffset()));
        }
        // No broker has a replica selector, and a client sends no last fetched epoch.
        if (response.preferredReadReplica.isPresent() || !request.isFromFollower() && response.divergingEpoch.isPresent()) {
            throw new KafkaFailure("a Fetch response has a preferred replica or a diverging epoch that the request did not ask for");
        }
    }

    /** Only a search by time returns a timestamp, which is that of the record that it has found. */
    static void checkListOffsets(long wanted, ListOffsetsPartitionResponse response, UnifiedLog log) {
        String what = "the timestamp of a ListOffsets response";
        if (response.offset() == ListOffsetsResponse.UNKNOWN_OFFSET || wanted < 0 && wanted != ListOffsetsRequest.MAX_TIMESTAMP) {
            Requested.same(what, response.timestamp(), ListOffsetsResponse.UNKNOWN_TIMESTAMP);
            return;
        }
        for (var segment : log.logSegments()) {
            for (var record : segment.log().records()) {
                if (record.offset() == response.offset()) {
                    Requested.same(what, response.timestamp(), record.timestamp());
                    return;
                }
            }
        }
        // The record is in the remote tier.
        if (response.timestamp() < wanted) {
            throw new KafkaFailure(what + " is " + response.timestamp() + ", below the requested " + wanted);
        }
    }
}
