package fencepost.kafka.replication;

import fencepost.kafka.KafkaRelease;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
// ReplicationQuotaManager is in one of the two wildcard packages, depending on the release.
import kafka.server.*;
import org.apache.kafka.server.common.DirectoryEventHandler;
import org.apache.kafka.server.network.BrokerEndPoint;
import org.apache.kafka.server.quota.*;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Kafka's fetcher for a replica that moves to another log directory, run one round at a time on the driver's thread.
 *
 * <p>Kafka brings a failed disk back only by a restart. The driver instead keeps the partition out of this fetcher while the disk
 * is offline, and then lets Kafka add it as after a restart.
 */
final class FutureReplica extends ReplicaAlterLogDirsManager {
    private final ReplicaManager replicas;
    private final ReplicationQuotaManager quota;
    private final BrokerTopicStats statistics;
    /** The callbacks of directory assignments that wait for the controller. */
    private final Queue<Runnable> assignments = new ArrayDeque<>();
    private boolean offline;

    FutureReplica(ReplicaManager replicas, ReplicationQuotaManager quota, BrokerTopicStats statistics) {
        super(replicas.config(), replicas, quota, statistics, DirectoryEventHandler.NOOP);
        this.replicas = replicas;
        this.quota = quota;
        this.statistics = statistics;
    }

    @Override
    public ReplicaAlterLogDirsThread createFetcherThread(int fetcherId, BrokerEndPoint source) {
        // A proxy, because the interface has different methods in each release.
        var controller = (DirectoryEventHandler) Proxy.newProxyInstance(getClass().getClassLoader(),
            new Class<?>[] {DirectoryEventHandler.class}, (proxy, method, arguments) -> {
                if (method.getName().equals("handleAssignment")) {
                    assignments.add((Runnable) arguments[arguments.length - 1]);
                }
                return null;
            });
        Properties oneBatchPerFetch = new Properties();
        oneBatchPerFetch.putAll(replicas.config().originals());
        oneBatchPerFetch.put("replica.fetch.max.bytes", "1");
        var current = new LocalLeaderEndPoint(source, KafkaConfig.fromProps(oneBatchPerFetch, false), replicas, quota);
        return new ReplicaAlterLogDirsThread("future", current, failedPartitions(), replicas, quota, statistics, 0, controller) {
            @Override
            public void start() {
                // `copy` runs it.
            }
        };
    }

    /** Truncates, or fetches one batch. If the replica has then caught up, the controller agrees to the move at once. */
    void copy() {
        Option<ReplicaAlterLogDirsThread> found = getFetcher(Topic.PARTITION);
        if (found.isEmpty()) {
            return;
        }
        AbstractFetcherThread fetcher = found.get();
        String half = fetcher.fetchState(Topic.PARTITION).get().isTruncating() ? "maybeTruncate" : "maybeFetch";
        KafkaRelease.call(KafkaRelease.method(AbstractFetcherThread.class, half, 0), fetcher);
        if (!assignments.isEmpty()) {
            assignments.remove().run();
            fetcher.doWork();
        }
    }

    void diskOffline() {
        offline = true;
    }

    void diskOnline() {
        offline = false;
        var partition = CollectionConverters.asScala(Set.of(replicas.getPartitionOrException(Topic.PARTITION)));
        replicas.maybeAddLogDirFetchers(partition, (directory, any) -> Optional.empty(), topic -> Option.apply(Topic.ID));
    }

    /** Runs after each step, because new metadata adds the partition again. */
    void settle() {
        if (offline) {
            removeFetcherForPartitions(CollectionConverters.asScala(Set.of(Topic.PARTITION)));
        }
    }
}
