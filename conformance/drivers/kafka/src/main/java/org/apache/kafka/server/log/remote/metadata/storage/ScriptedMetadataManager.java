package org.apache.kafka.server.log.remote.metadata.storage;

import fencepost.kafka.replication.RemoteTask;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.server.log.remote.storage.*;

/**
 * Kafka's {@link RemoteLogMetadataCache} of one broker, with a list in place of the topic {@code __remote_log_metadata}. It
 * is in this package because the cache's methods are not public. Kafka creates it by its class name.
 */
public final class ScriptedMetadataManager implements RemoteLogMetadataManager {
    /** What the brokers share. {@code started} has the segments in the order of their first records. */
    public record MetadataTopic(
        boolean lags, List<RemoteLogMetadata> log, List<RemoteLogMetadata> delayed, List<RemoteLogSegmentId> started
    ) {
        public MetadataTopic(boolean lags) {
            this(lags, new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        }
    }

    private MetadataTopic topic;
    /** Null while the broker does not have the partition. */
    private RemoteLogMetadataCache cache;
    private int position;

    public void attach(MetadataTopic shared) {
        topic = shared;
    }

    /** Applies up to this many more records, as {@code RemotePartitionMetadataStore} does. */
    public void read(int count) {
        for (int applied = 0; cache != null && applied < count && position < topic.log().size(); applied++) {
            RemoteLogMetadata record = topic.log().get(position++);
            try {
                if (record instanceof RemoteLogSegmentMetadata segment) {
                    cache.addCopyInProgressSegment(segment);
                } else {
                    cache.updateRemoteLogSegmentMetadata((RemoteLogSegmentMetadataUpdate) record);
                }
            } catch (RemoteResourceNotFoundException deleted) {
                // Kafka only logs an update of a segment that is gone.
            }
        }
    }

    private RemoteLogMetadataCache cache() {
        read(topic.lags() ? 0 : Integer.MAX_VALUE);
        return cache;
    }

    /** A writer waits until it has applied its own record. */
    private CompletableFuture<Void> write(RemoteLogMetadata record) {
        topic.log().add(record);
        read(Integer.MAX_VALUE);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<Void> addRemoteLogSegmentMetadata(RemoteLogSegmentMetadata segment) throws RemoteStorageException {
        if (!RemoteTask.current().takeUpload()) {
            throw new RemoteStorageException("the next upload is a later step");
        }
        topic.started().add(segment.remoteLogSegmentId());
        return write(segment);
    }

    @Override
    public CompletableFuture<Void> updateRemoteLogSegmentMetadata(RemoteLogSegmentMetadataUpdate update)
        throws RemoteStorageException {
        RemoteTask task = RemoteTask.current();
        if (task == null) {
            return write(update);
        }
        // The other records follow a call to the store, in which the task has waited.
        boolean startsDeletion = update.state() == RemoteLogSegmentState.DELETE_SEGMENT_STARTED;
        if (startsDeletion && task.fault() == RemoteTask.Fault.NONE && task.awaitFailure()) {
            throw new RemoteStorageException("the record is lost");
        }
        if (task.fault() == RemoteTask.Fault.RECORD_DELAYED) {
            topic.delayed().add(update);
            return CompletableFuture.failedFuture(new RemoteStorageException("the record is delayed"));
        }
        return write(update);
    }

    @Override
    public Optional<RemoteLogSegmentMetadata> remoteLogSegmentMetadata(TopicIdPartition partition, int epoch, long offset) {
        return cache().remoteLogSegmentMetadata(epoch, offset);
    }

    @Override
    public Optional<RemoteLogSegmentMetadata> nextSegmentWithTxnIndex(TopicIdPartition partition, int epoch, long offset) {
        return cache().nextSegmentWithTxnIndex(epoch, offset);
    }

    @Override
    public Optional<Long> highestOffsetForEpoch(TopicIdPartition partition, int epoch) {
        return cache().highestOffsetForEpoch(epoch);
    }

    /** Kafka's order depends on the segments' random ids. We take the order of their uploads. */
    @Override
    public Iterator<RemoteLogSegmentMetadata> listRemoteLogSegments(TopicIdPartition partition) {
        List<RemoteLogSegmentMetadata> all = new ArrayList<>();
        if (cache() != null) {
            cache.listAllRemoteLogSegments().forEachRemaining(all::add);
        }
        all.sort(Comparator.comparingInt(this::number));
        return all.iterator();
    }

    /** Kafka's order, in which only unreferenced segments with the same first offset are random. */
    @Override
    public Iterator<RemoteLogSegmentMetadata> listRemoteLogSegments(TopicIdPartition partition, int epoch)
        throws RemoteStorageException {
        List<RemoteLogSegmentMetadata> all = new ArrayList<>();
        cache().listRemoteLogSegments(epoch).forEachRemaining(all::add);
        Collection<RemoteLogSegmentId> unreferenced =
            all.isEmpty() ? List.of() : cache.leaderEpochEntries.get(epoch).unreferencedSegmentIds();
        if (!unreferenced.isEmpty()) {
            all.sort(Comparator.comparingLong(RemoteLogSegmentMetadata::startOffset)
                .thenComparingInt(segment -> unreferenced.contains(segment.remoteLogSegmentId()) ? number(segment) : -1));
        }
        return all.iterator();
    }

    private int number(RemoteLogSegmentMetadata segment) {
        return topic.started().indexOf(segment.remoteLogSegmentId());
    }

    @Override
    public void onPartitionLeadershipChanges(Set<TopicIdPartition> leaders, Set<TopicIdPartition> followers) {
        if (cache == null) {
            cache = new RemoteLogMetadataCache();
            position = 0;
            read(Integer.MAX_VALUE);
            cache.markInitialized();
        }
    }

    @Override
    public void onStopPartitions(Set<TopicIdPartition> partitions) {
        cache = null;
    }

    @Override
    public boolean isReady(TopicIdPartition partition) {
        return cache != null;
    }

    @Override
    public CompletableFuture<Void> putRemotePartitionDeleteMetadata(RemotePartitionDeleteMetadata deletion) {
        throw new UnsupportedOperationException("a broker does not call this");
    }

    @Override
    public long remoteLogSize(TopicIdPartition partition, int epoch) {
        throw new UnsupportedOperationException("a broker does not call this");
    }

    @Override
    public void configure(Map<String, ?> settings) {
    }

    @Override
    public void close() {
    }
}
