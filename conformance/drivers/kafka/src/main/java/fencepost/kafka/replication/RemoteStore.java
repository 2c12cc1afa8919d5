package fencepost.kafka.replication;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.server.log.remote.storage.LogSegmentData;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentId;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteResourceNotFoundException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager;

/** One broker's client of an object store in memory. Kafka creates it by its class name. */
public final class RemoteStore implements RemoteStorageManager {
    /** The files of one segment. */
    record Stored(byte[] log, Map<IndexType, byte[]> indexes) {
    }

    private Map<RemoteLogSegmentId, Stored> objects;
    private IndexType failingDownload;
    private boolean rejectsDeletions;

    void attach(Map<RemoteLogSegmentId, Stored> shared) {
        objects = shared;
    }

    /** Downloads of this index fail from now on; null for none. */
    void failDownloads(IndexType index) {
        failingDownload = index;
    }

    void rejectDeletions(boolean rejects) {
        rejectsDeletions = rejects;
    }

    @Override
    public Optional<RemoteLogSegmentMetadata.CustomMetadata> copyLogSegmentData(
        RemoteLogSegmentMetadata segment, LogSegmentData data
    ) throws RemoteStorageException {
        try {
            Map<IndexType, byte[]> indexes = new EnumMap<>(IndexType.class);
            indexes.put(IndexType.OFFSET, Files.readAllBytes(data.offsetIndex()));
            indexes.put(IndexType.TIMESTAMP, Files.readAllBytes(data.timeIndex()));
            indexes.put(IndexType.PRODUCER_SNAPSHOT, Files.readAllBytes(data.producerSnapshotIndex()));
            if (data.transactionIndex().isPresent()) {
                indexes.put(IndexType.TRANSACTION, Files.readAllBytes(data.transactionIndex().get()));
            }
            indexes.put(IndexType.LEADER_EPOCH, new byte[data.leaderEpochIndex().remaining()]);
            data.leaderEpochIndex().duplicate().get(indexes.get(IndexType.LEADER_EPOCH));
            Stored stored = new Stored(Files.readAllBytes(data.logSegment()), indexes);
            pause();
            objects.put(segment.remoteLogSegmentId(), stored);
            return Optional.empty();
        } catch (IOException problem) {
            throw new RemoteStorageException(problem);
        }
    }

    @Override
    public void deleteLogSegmentData(RemoteLogSegmentMetadata segment) throws RemoteStorageException {
        if (rejectsDeletions) {
            throw new RemoteStorageException("the deletion is rejected");
        }
        pause();
        objects.remove(segment.remoteLogSegmentId());
    }

    private static void pause() throws RemoteStorageException {
        RemoteTask task = RemoteTask.current();
        if (task != null && task.awaitFailure()) {
            if (task.fault() == RemoteTask.Fault.TIMES_OUT) {
                throw new TimeoutException("the call times out");
            }
            throw new RemoteStorageException("the call is rejected");
        }
    }

    @Override
    public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int start) throws RemoteStorageException {
        return fetchLogSegment(segment, start, segment.segmentSizeInBytes() - 1);
    }

    @Override
    public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int start, int end) throws RemoteStorageException {
        return new ByteArrayInputStream(stored(segment).log(), start, end - start + 1);
    }

    @Override
    public InputStream fetchIndex(RemoteLogSegmentMetadata segment, IndexType type) throws RemoteStorageException {
        if (type == failingDownload) {
            throw new RemoteStorageException("the download fails");
        }
        byte[] index = stored(segment).indexes().get(type);
        if (index == null) {
            throw new RemoteResourceNotFoundException("the segment has no index " + type);
        }
        return new ByteArrayInputStream(index);
    }

    private Stored stored(RemoteLogSegmentMetadata segment) throws RemoteResourceNotFoundException {
        Stored stored = objects.get(segment.remoteLogSegmentId());
        if (stored == null) {
            throw new RemoteResourceNotFoundException("the store has no segment " + segment.remoteLogSegmentId());
        }
        return stored;
    }

    @Override
    public void configure(Map<String, ?> settings) {
    }

    @Override
    public void close() {
    }
}
