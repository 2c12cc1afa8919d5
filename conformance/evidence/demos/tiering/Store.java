package tiering;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.server.log.remote.storage.LogSegmentData;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentId;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata.CustomMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteResourceNotFoundException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager;

/**
 * An object store in memory, as Kafka's plug-in (KIP-405). Each broker creates an instance, and all share the objects. A call can
 * fail or wait, but the store never loses or changes an object.
 */
public final class Store implements RemoteStorageManager {
    private static final Map<RemoteLogSegmentId, Segment> SEGMENTS = new ConcurrentHashMap<>();
    private static final Map<String, Fault> FAULTS = new ConcurrentHashMap<>();

    private int broker;

    /** What a broker asks of the store. */
    public enum Call { COPY, READ, READ_INDEX, DELETE }

    /** Runs in the broker's thread before a call. It throws to fail the call, or blocks to delay it. */
    public interface Fault {
        void before(int broker, Call call) throws RemoteStorageException;
    }

    private record Segment(RemoteLogSegmentMetadata metadata, byte[] log, Map<IndexType, byte[]> indexes) {}

    /** Replaces the fault of this topic's calls. */
    public static void inject(String topic, Fault fault) {
        FAULTS.put(topic, fault);
    }

    /** Removes the fault of this topic's calls. */
    public static void recover(String topic) {
        FAULTS.remove(topic);
    }

    /** The offsets of a topic's stored segments in ascending order, each as "FIRST-LAST". */
    public static List<String> segments(String topic) {
        return SEGMENTS.values().stream().map(Segment::metadata).filter(segment -> segment.topicIdPartition().topic().equals(topic))
                .sorted(Comparator.comparingLong(RemoteLogSegmentMetadata::startOffset).thenComparingLong(RemoteLogSegmentMetadata::endOffset))
                .map(segment -> segment.startOffset() + "-" + segment.endOffset()).toList();
    }

    @Override
    public void configure(Map<String, ?> settings) {
        broker = Integer.parseInt(settings.get(settings.containsKey("broker.id") ? "broker.id" : "node.id").toString());
    }

    @Override
    public Optional<CustomMetadata> copyLogSegmentData(RemoteLogSegmentMetadata metadata, LogSegmentData data)
            throws RemoteStorageException {
        before(metadata, Call.COPY);
        try {
            Map<IndexType, byte[]> indexes = new EnumMap<>(IndexType.class);
            indexes.put(IndexType.OFFSET, Files.readAllBytes(data.offsetIndex()));
            indexes.put(IndexType.TIMESTAMP, Files.readAllBytes(data.timeIndex()));
            indexes.put(IndexType.PRODUCER_SNAPSHOT, Files.readAllBytes(data.producerSnapshotIndex()));
            if (data.transactionIndex().isPresent()) {
                indexes.put(IndexType.TRANSACTION, Files.readAllBytes(data.transactionIndex().get()));
            }
            byte[] epochs = new byte[data.leaderEpochIndex().remaining()];
            data.leaderEpochIndex().duplicate().get(epochs);
            indexes.put(IndexType.LEADER_EPOCH, epochs);
            SEGMENTS.put(metadata.remoteLogSegmentId(), new Segment(metadata, Files.readAllBytes(data.logSegment()), indexes));
            return Optional.empty();
        } catch (IOException failure) {
            throw new RemoteStorageException(failure);
        }
    }

    @Override
    public InputStream fetchLogSegment(RemoteLogSegmentMetadata metadata, int first) throws RemoteStorageException {
        return fetchLogSegment(metadata, first, metadata.segmentSizeInBytes() - 1);
    }

    @Override
    public InputStream fetchLogSegment(RemoteLogSegmentMetadata metadata, int first, int last) throws RemoteStorageException {
        before(metadata, Call.READ);
        return new ByteArrayInputStream(segment(metadata).log, first, last - first + 1);
    }

    @Override
    public InputStream fetchIndex(RemoteLogSegmentMetadata metadata, IndexType type) throws RemoteStorageException {
        before(metadata, Call.READ_INDEX);
        byte[] index = segment(metadata).indexes.get(type);
        if (index == null) {
            throw new RemoteResourceNotFoundException(metadata.remoteLogSegmentId() + " has no index " + type);
        }
        return new ByteArrayInputStream(index);
    }

    @Override
    public void deleteLogSegmentData(RemoteLogSegmentMetadata metadata) throws RemoteStorageException {
        before(metadata, Call.DELETE);
        SEGMENTS.remove(metadata.remoteLogSegmentId());
    }

    @Override
    public void close() {}

    private void before(RemoteLogSegmentMetadata metadata, Call call) throws RemoteStorageException {
        Fault fault = FAULTS.get(metadata.topicIdPartition().topic());
        if (fault != null) {
            fault.before(broker, call);
        }
    }

    private static Segment segment(RemoteLogSegmentMetadata metadata) throws RemoteResourceNotFoundException {
        Segment segment = SEGMENTS.get(metadata.remoteLogSegmentId());
        if (segment == null) {
            throw new RemoteResourceNotFoundException("the store has no segment " + metadata.remoteLogSegmentId());
        }
        return segment;
    }
}
