package fencepost.kafka.histories;

import fencepost.kafka.ClusterMetadata;
import fencepost.kafka.KafkaRelease;
import fencepost.kafka.Requested;
import fencepost.kafka.Requests;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.coordinator.group.GroupCoordinatorService;

/** Sends the requests that change committed offsets, and checks what the coordinator later reports against their responses. */
final class Offsets {
    private static final long NONE = -1;
    private static final Set<Errors> UNDECIDED = Set.of(Errors.NOT_COORDINATOR, Errors.COORDINATOR_NOT_AVAILABLE);

    private enum Status {
        /** The write may or may not have taken effect. */
        UNKNOWN,
        ACKNOWLEDGED,
        /** It was rejected or aborted, or its transaction is still open. */
        INVISIBLE
    }

    /** A commit, or a deletion if the offset is {@link #NONE}. */
    private static final class Write {
        long offset = NONE;
        Status status = Status.UNKNOWN;
        Client client;
        /** A client that obtained the partition after this one, and had it when the commit arrived. */
        Client newOwner;
        boolean accepted;
    }

    private final Journal journal;
    private final ClusterMetadata cluster;
    /** Each partition's writes, in the order in which the coordinator handled them. */
    private final Map<TopicPartition, List<Write>> writes = new HashMap<>();
    /** The open transactions by producer id. */
    private final Map<Long, List<Write>> transactions = new HashMap<>();
    private long lastOffset;

    Offsets(Journal journal, ClusterMetadata cluster) {
        this.journal = journal;
        this.cluster = cluster;
    }

    /**
     * A commit of a new offset.
     *
     * @param client null for an admin client
     * @param newOwner asked when the commit arrives. It returns null unless the partition has moved to another client.
     * @param producerId null outside a transaction
     */
    Client.Request commit(Client client, TopicPartition partition, Supplier<Client> newOwner, Long producerId) {
        Write write = new Write();
        write.offset = ++lastOffset;
        write.client = client;
        String memberId = client == null ? "" : client.memberId;
        int epoch = client == null ? -1 : client.epoch;
        return new Client.Request(
            () -> (producerId == null ? "" : "Txn") + "OffsetCommit(epoch " + epoch + ", " + partition + " at " + write.offset + ")",
            service -> {
                // KafkaApis rejects an unknown partition before it calls the coordinator.
                if (cluster.topic(partition.topic()) == null || partition.partition() >= cluster.topic(partition.topic()).partitions()) {
                    return CompletableFuture.completedFuture(response(Errors.UNKNOWN_TOPIC_OR_PARTITION.code()));
                }
                add(partition, write);
                write.newOwner = newOwner.get();
                if (producerId != null) {
                    write.status = Status.INVISIBLE;
                    transactions.computeIfAbsent(producerId, id -> new ArrayList<>()).add(write);
                }
                return (producerId == null ? plain(service, partition, write, memberId, epoch) : transactional(service, partition, write, memberId, epoch, producerId))
                    .thenApply(code -> committed(partition, write, code, producerId));
            });
    }

    private CompletableFuture<Short> plain(GroupCoordinatorService service, TopicPartition partition, Write write, String memberId, int epoch) {
        var topic = new OffsetCommitRequestData.OffsetCommitRequestTopic().setName(partition.topic()).setTopicId(cluster.topic(partition.topic()).id());
        topic.partitions().add(new OffsetCommitRequestData.OffsetCommitRequestPartition().setPartitionIndex(partition.partition()).setCommittedOffset(write.offset));
        var data = new OffsetCommitRequestData().setGroupId(Requests.GROUP).setMemberId(memberId).setGenerationIdOrMemberEpoch(epoch)
            .setGroupInstanceId(write.client == null ? null : write.client.instanceId).setTopics(List.of(topic));
        return service.commitOffsets(Client.context(ApiKeys.OFFSET_COMMIT), data, null)
            .thenApply(response -> Requested.partition("an OffsetCommit response", response.topics(), it -> it.name(), partition.topic(),
                it -> it.partitions(), it -> it.partitionIndex(), partition.partition()).errorCode());
    }

    private CompletableFuture<Short> transactional(
        GroupCoordinatorService service, TopicPartition partition, Write write, String memberId, int epoch, long producerId
    ) {
        var topic = new TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic().setName(partition.topic());
        KafkaRelease.setTopicId(topic, cluster.topic(partition.topic()).id());
        topic.partitions().add(
            new TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition().setPartitionIndex(partition.partition()).setCommittedOffset(write.offset));
        var data = new TxnOffsetCommitRequestData().setTransactionalId("producer-" + producerId).setProducerId(producerId)
            .setGroupId(Requests.GROUP).setMemberId(memberId).setGroupInstanceId(write.client.instanceId).setTopics(List.of(topic));
        KafkaRelease.setEpoch(data, epoch);
        return service.commitTransactionalOffsets(Client.context(ApiKeys.TXN_OFFSET_COMMIT), data, null)
            .thenApply(response -> Requested.partition("a TxnOffsetCommit response", response.topics(), it -> it.name(), partition.topic(),
                it -> it.partitions(), it -> it.partitionIndex(), partition.partition()).errorCode());
    }

    private Client.Response committed(TopicPartition partition, Write write, short code, Long producerId) {
        write.accepted = code == Errors.NONE.code();
        if (producerId == null) {
            write.status = status(code);
        } else if (status(code) == Status.INVISIBLE) {
            transactions.get(producerId).remove(write);
        }
        if (write.accepted && write.newOwner != null) {
            journal.fail("offsets: a former owner's commit is accepted (" + write.client.protocol() + " member)",
                write.client.name + " can overwrite the offset of " + partition + ", which " + write.newOwner.name + " has taken over");
        }
        return response(code);
    }

    /** Writes the marker of the producer's open transaction. Returns null if it has none. The broker must be healthy. */
    Client.Request endTransaction(long producerId, TransactionResult result) {
        return !transactions.containsKey(producerId) ? null : new Client.Request(() -> "WriteTxnMarkers(" + result + ")", service ->
            ServiceRelease.completeTransaction(service, producerId, result).handle((done, thrown) -> {
                for (Write write : transactions.remove(producerId)) {
                    write.status = result == TransactionResult.ABORT ? Status.INVISIBLE : write.accepted ? Status.ACKNOWLEDGED : Status.UNKNOWN;
                }
                return response(thrown == null ? Errors.NONE.code() : Errors.forException(thrown).code());
            }));
    }

    Client.Request deleteOffset(TopicPartition partition) {
        var topic = new OffsetDeleteRequestData.OffsetDeleteRequestTopic().setName(partition.topic());
        topic.partitions().add(new OffsetDeleteRequestData.OffsetDeleteRequestPartition().setPartitionIndex(partition.partition()));
        var data = new OffsetDeleteRequestData().setGroupId(Requests.GROUP);
        data.topics().add(topic);
        return new Client.Request(() -> "OffsetDelete(" + partition + ")", service -> deletion(List.of(partition),
            () -> service.deleteOffsets(Client.context(ApiKeys.OFFSET_DELETE), data, null).thenApply(response -> response.errorCode() != 0
                ? response.errorCode() : Requested.partition("an OffsetDelete response", response.topics(), it -> it.name(), partition.topic(),
                    it -> it.partitions(), it -> it.partitionIndex(), partition.partition()).errorCode())));
    }

    Client.Request deleteGroup() {
        return new Client.Request(() -> "DeleteGroups", service -> deletion(List.copyOf(writes.keySet()),
            () -> service.deleteGroups(Client.context(ApiKeys.DELETE_GROUPS), List.of(Requests.GROUP), null)
                .thenApply(results -> Requested.only("the groups of a DeleteGroups response", results, it -> it.groupId(), Requests.GROUP).errorCode())));
    }

    private CompletableFuture<Client.Response> deletion(List<TopicPartition> partitions, Supplier<CompletableFuture<Short>> send) {
        Write write = new Write();
        partitions.forEach(partition -> add(partition, write));
        return send.get().thenApply(code -> {
            write.status = status(code);
            return response(code);
        });
    }

    void topicDeleted(List<TopicPartition> partitions) {
        Write write = new Write();
        write.status = Status.ACKNOWLEDGED;
        partitions.forEach(partition -> add(partition, write));
    }

    /** Every offset that exists now is older than the retention period, and may expire. */
    void retentionPassed() {
        writes.keySet().forEach(partition -> add(partition, new Write()));
    }

    /** The offsets of these partitions, as a client would fetch them. */
    List<Long> fetch(GroupCoordinatorService service, List<TopicPartition> partitions) {
        return partitions.stream().map(partition -> fetch(service, partition)).toList();
    }

    private void add(TopicPartition partition, Write write) {
        writes.computeIfAbsent(partition, key -> new ArrayList<>()).add(write);
    }

    /** Each offset must come from the last acknowledged write, or from a later one whose outcome is unknown. */
    void check(GroupCoordinatorService service) {
        writes.forEach((partition, all) -> {
            if (cluster.topic(partition.topic()) == null) {
                return;
            }
            List<Long> allowed = new ArrayList<>(List.of(NONE));
            for (Write write : all) {
                if (write.status == Status.ACKNOWLEDGED) {
                    allowed.clear();
                }
                if (write.status != Status.INVISIBLE) {
                    allowed.add(write.offset);
                }
            }
            long found = fetch(service, partition);
            if (!allowed.contains(found)) {
                journal.fail(found == NONE ? "offsets: an acknowledged offset is lost" : "offsets: a replaced, deleted or rejected offset is visible",
                    partition + " is at " + found + ", but the responses allow only " + allowed);
            }
        });
    }

    private long fetch(GroupCoordinatorService service, TopicPartition partition) {
        var topic = new OffsetFetchRequestData.OffsetFetchRequestTopics().setName(partition.topic())
            .setTopicId(cluster.topic(partition.topic()).id()).setPartitionIndexes(List.of(partition.partition()));
        var group = new OffsetFetchRequestData.OffsetFetchRequestGroup().setGroupId(Requests.GROUP).setTopics(List.of(topic));
        var response = service.fetchOffsets(Client.context(ApiKeys.OFFSET_FETCH), group, false).getNow(null);
        return response == null || response.topics().isEmpty() ? NONE : Requested.partition("an OffsetFetch response", response.topics(),
            it -> it.name(), partition.topic(), it -> it.partitions(), it -> it.partitionIndex(), partition.partition()).committedOffset();
    }

    private static Status status(short code) {
        return code == Errors.NONE.code() ? Status.ACKNOWLEDGED : UNDECIDED.contains(Errors.forCode(code)) ? Status.UNKNOWN : Status.INVISIBLE;
    }

    private static Client.Response response(short code) {
        return new Client.Response(Errors.forCode(code), () -> "accepted", false, () -> { });
    }
}
