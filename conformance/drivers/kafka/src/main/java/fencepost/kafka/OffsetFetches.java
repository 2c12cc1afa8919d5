package fencepost.kafka;

import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.coordinator.group.GroupCoordinatorShard;
import org.apache.kafka.coordinator.group.OffsetMetadataManager;

/** A trace's fetch names its partitions. Kafka has separate code for a fetch of all partitions, which must refuse the same. */
final class OffsetFetches {
    private OffsetFetches() {
    }

    static OffsetFetchResponseGroup fetch(GroupCoordinatorShard shard, OffsetFetchRequestGroup request, long logOffset) {
        var manager = (OffsetMetadataManager) KafkaRelease.peek(shard, "offsetMetadataManager");
        OffsetFetchResponseGroup all;
        try {
            all = manager.fetchAllOffsets(request.duplicate().setTopics(null), logOffset);
        } catch (ApiException refusal) {
            shard.fetchOffsets(request, logOffset);
            throw new KafkaFailure("only the fetch of all partitions gets " + refusal);
        }
        try {
            OffsetFetchResponseGroup named = shard.fetchOffsets(request, logOffset);
            named.topics().forEach(topic -> topic.partitions().forEach(partition ->
                requireError(all, topic.name(), partition.partitionIndex(), partition.errorCode())));
            return named;
        } catch (ApiException refusal) {
            throw new KafkaFailure("the fetch of all partitions does not get " + refusal);
        }
    }

    private static void requireError(OffsetFetchResponseGroup all, String topic, int partition, short error) {
        if (all.topics().stream().filter(it -> it.name().equals(topic)).flatMap(it -> it.partitions().stream())
            .anyMatch(it -> it.partitionIndex() == partition && it.errorCode() != error)) {
            throw new KafkaFailure("the fetch of all partitions has another error for " + topic + "-" + partition + ": " + all);
        }
    }
}
