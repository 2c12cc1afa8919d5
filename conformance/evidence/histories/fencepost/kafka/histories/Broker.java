package fencepost.kafka.histories;

import fencepost.kafka.ClusterMetadata;
import fencepost.kafka.KafkaRelease;
import fencepost.kafka.Requests;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.coordinator.common.runtime.CoordinatorLoader;
import org.apache.kafka.coordinator.common.runtime.CoordinatorPlayback;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.PartitionWriter;
import org.apache.kafka.coordinator.group.Group;
import org.apache.kafka.coordinator.group.GroupCoordinatorService;
import org.apache.kafka.storage.internals.log.VerificationGuard;

/** Kafka's group coordinator with its service, runtime and shard, on a log in memory. */
final class Broker {
    static final TopicPartition PARTITION = new TopicPartition("__consumer_offsets", 0);

    final GroupCoordinatorService service;
    final OffsetsLog log;
    final EventLoop loop;
    private final Journal journal;
    private PartitionWriter.Listener listener;
    private CoordinatorPlayback<CoordinatorRecord> playback;
    /** Set while the coordinator is loading. */
    private CompletableFuture<Object> loading;
    private int leaderEpoch;
    private boolean replicates = true;
    private boolean rejectsNextWrite;
    private boolean writeFailed;

    /** The new coordinator is loading. */
    Broker(Setup setup, ClusterMetadata cluster, OffsetsLog log, Journal journal) {
        this.log = log;
        this.journal = journal;
        loop = new EventLoop(journal);
        service = ServiceRelease.build(setup, loop,
            ServiceRelease.proxy(PartitionWriter.class, (self, method, arguments) -> write(method.getName(), arguments)),
            ServiceRelease.proxy(CoordinatorLoader.class, (self, method, arguments) -> beginLoad(arguments[1])));
        service.startup(() -> 1);
        ServiceRelease.onMetadataUpdate(service, new ClusterMetadata.Change(KafkaRelease.newDelta(cluster.image()), cluster.image()), List.of());
        service.onElection(0, leaderEpoch);
    }

    private Object write(String method, Object[] arguments) {
        switch (method) {
            case "registerListener" -> listener = (PartitionWriter.Listener) arguments[1];
            case "deregisterListener" -> listener = null;
            case "config" -> {
                return ServiceRelease.LOG_CONFIG;
            }
            case "maybeStartTransactionVerification" -> {
                return CompletableFuture.completedFuture(VerificationGuard.SENTINEL);
            }
            case "append" -> {
                return append(arguments[2]);
            }
            default -> throw new UnsupportedOperationException("PartitionWriter#" + method);
        }
        return null;
    }

    private long append(Object records) {
        if (rejectsNextWrite) {
            rejectsNextWrite = false;
            writeFailed = true;
            journal.note(() -> "the log rejects a write");
            throw Errors.NOT_ENOUGH_REPLICAS.exception();
        }
        log.append(records);
        if (replicates) {
            replicate();
        }
        return log.endOffset();
    }

    private void replicate() {
        log.replicate();
        if (listener != null) {
            listener.onHighWatermarkUpdated(PARTITION, log.highWatermark());
        }
    }

    void rejectNextWrite() {
        rejectsNextWrite = true;
    }

    /** Writes wait for the high watermark from now on, and can time out. */
    void stopReplication() {
        if (replicates) {
            journal.note(() -> "replication stops");
        }
        replicates = false;
        writeFailed = true;
    }

    /** Ends all faults of the broker. */
    void recover() {
        rejectsNextWrite = false;
        finishLoad();
        if (!replicates) {
            journal.note(() -> "replication resumes");
            replicates = true;
            replicate();
        }
    }

    boolean isHealthy() {
        return loading == null && replicates && !rejectsNextWrite;
    }

    /** True if a write may have failed since the last load. A classic group then keeps changes that the log lacks. */
    boolean writeFailed() {
        return writeFailed;
    }

    /** Unloads the coordinator, and starts loading the next one. */
    void failOver(boolean losesUnreplicated) {
        finishLoad();
        service.onResignation(0, OptionalInt.of(++leaderEpoch));
        if (losesUnreplicated) {
            log.truncateToHighWatermark();
        }
        log.replicate();
        replicates = true;
        writeFailed = false;
        service.onElection(0, ++leaderEpoch);
    }

    @SuppressWarnings("unchecked")
    private Object beginLoad(Object next) {
        playback = (CoordinatorPlayback<CoordinatorRecord>) next;
        loading = new CompletableFuture<>();
        return loading;
    }

    /** Replays the log, as {@code CoordinatorLoaderImpl} does. */
    void finishLoad() {
        if (loading == null) {
            return;
        }
        CompletableFuture<Object> done = loading;
        loading = null;
        try {
            for (OffsetsLog.Entry entry : log.entries()) {
                if (entry.marker() == null) {
                    playback.replay(entry.offset(), entry.producerId(), entry.producerEpoch(), entry.record());
                } else {
                    playback.replayEndTransactionMarker(entry.producerId(), entry.producerEpoch(), entry.marker());
                }
            }
        } catch (RuntimeException thrown) {
            journal.threw("load", thrown);
            done.completeExceptionally(thrown);
            return;
        }
        if (log.endOffset() > 0) {
            playback.updateLastWrittenOffset(log.endOffset());
            playback.updateLastCommittedOffset(log.highWatermark());
        }
        done.complete(null);
        if (listener == null) {
            journal.fail("load: the coordinator does not become active", "GroupCoordinatorShard#onLoaded failed");
        }
    }

    /** A part of the shard, such as {@code offsetMetadataManager}. */
    Object manager(String name) {
        return KafkaRelease.peek(KafkaRelease.peek(playback, "coordinator"), name);
    }

    /** The group, or null if there is none or the coordinator is loading. */
    Group group() {
        return (Group) ((Map<?, ?>) KafkaRelease.peek(manager("groupMetadataManager"), "groups")).get(Requests.GROUP);
    }

    /** The group's members by their ids. */
    Map<?, ?> members() {
        return group() == null ? Map.of() : (Map<?, ?>) KafkaRelease.peek(group(), "members");
    }
}
