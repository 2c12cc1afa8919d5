package fencepost.kafka.replication;

import com.fasterxml.jackson.databind.JsonNode;
import fencepost.kafka.InlineScheduler;
import fencepost.kafka.KafkaFailure;
import fencepost.kafka.KafkaRelease;
import fencepost.kafka.ManualClock;
import fencepost.kafka.Requested;
import fencepost.kafka.Skipped;
import fencepost.kafka.compaction.LogFiles;
import fencepost.kafka.compaction.StorageRelease;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Supplier;
import kafka.cluster.Partition;
import kafka.server.*;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.metadata.MetadataCache;
import org.apache.kafka.server.common.DirectoryEventHandler;
import org.apache.kafka.server.config.ReplicationQuotaManagerConfig;
import org.apache.kafka.server.log.remote.storage.RemoteLogManager;
import org.apache.kafka.server.purgatory.DelayedOperationPurgatory;
import org.apache.kafka.server.quota.*;
import org.apache.kafka.storage.internals.checkpoint.OffsetCheckpointFile;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;

/**
 * One broker: a directory, and while it is up Kafka's {@code ReplicaManager} with all that belongs to it.
 *
 * <p>What is not here is what stands in front of a {@code ReplicaManager} (the network, {@code KafkaApis}) and what drives it
 * by itself (threads, timers, schedules).
 */
final class Broker {
    private static final int PURGE_INTERVAL = 1000;
    private static final int PAST_LAG_MS = 1;

    private final int id;
    private final Path directory;
    private final List<Path> disks;
    private final KafkaConfig config;
    private final ManualClock clock = new ManualClock();
    private final ClusterImage cluster;
    /** Null unless the trace has tiered storage. */
    private final BrokerTier tier;
    private long brokerEpoch = ClusterImage.FIRST_BROKER_EPOCH;

    private boolean isUp;
    private InlineScheduler scheduler;
    private MetadataCache metadataCache;
    private Object logManager;
    private ReplicaManager replicas;
    private ReplicaFetchers fetchers;
    private FutureReplica future;
    private Deletions deletions;
    private ControllerChannel controller;
    private ManualTimer produceTimer;
    private ManualTimer fetchTimer;
    private Metrics metrics;
    private QuotaFactory.QuotaManagers quotas;

    Broker(int id, Path directory, BrokerNames names, int minIsr, BrokerTier tier) {
        this.id = id;
        this.tier = tier;
        this.directory = directory;
        this.disks = List.of(directory.resolve("0").toAbsolutePath(), directory.resolve("1").toAbsolutePath());
        this.cluster = new ClusterImage(names);
        this.config = config(minIsr);
        replaceDisks();
        boot();
    }

    /** Gives the broker, which must be down, empty log directories. */
    void replaceDisks() {
        if (isUp) {
            throw new IllegalArgumentException("the broker is up");
        }
        LogFiles.deleteAll(directory);
        try {
            for (Path disk : disks) {
                Files.writeString(Files.createDirectories(disk).resolve("meta.properties"),
                    "version=1\ncluster.id=fencepost\nnode.id=" + id + "\ndirectory.id=" + new Uuid(1, disks.indexOf(disk)));
            }
        } catch (IOException problem) {
            throw new UncheckedIOException(problem);
        }
    }

    int id() {
        return id;
    }

    boolean isUp() {
        return isUp;
    }

    long brokerEpoch() {
        return brokerEpoch;
    }

    long nowMs() {
        return clock.milliseconds();
    }

    ReplicaManager replicas() {
        if (!isUp) {
            throw new IllegalArgumentException("the broker is down");
        }
        return replicas;
    }

    BrokerTier tier() {
        return tier;
    }

    List<FetcherLink> links() {
        return fetchers.links();
    }

    ControllerChannel controller() {
        return controller;
    }

    Deletions deletions() {
        return deletions;
    }

    ManualTimer produceTimer() {
        return produceTimer;
    }

    ManualTimer fetchTimer() {
        return fetchTimer;
    }

    /** The partition; nothing before the first record of the controller. */
    Optional<Partition> partition() {
        Option<Partition> found = replicas.onlinePartition(Topic.PARTITION);
        return found.isDefined() ? Optional.of(found.get()) : Optional.empty();
    }

    Optional<UnifiedLog> log() {
        return ReplicaRelease.log(logManager);
    }

    List<ReplicaFetchers.Truncation> takeTruncationsBelow() {
        return fetchers.takeTruncationsBelow();
    }

    boolean hasFailed() {
        return fetchers.failedPartitions().contains(Topic.PARTITION);
    }

    /** The high watermark that the next load would find. */
    long checkpointedHighWatermark() {
        OffsetCheckpointFile file = replicas.highWatermarkCheckpoints().apply(currentDisk().toString());
        return file.read().getOrDefault(Topic.PARTITION, 0L);
    }

    /** Applies records of the controller, as the broker's metadata publisher does. */
    void metadata(JsonNode records) {
        for (FetcherLink link : links()) {
            if (link.outstanding() != null && link.outstanding().apiKey() == ApiKeys.LIST_OFFSETS) {
                throw new Skipped("a fetcher of Kafka's that waits for ListOffsets lets no metadata through");
            }
        }
        int known = partition().map(Partition::getPartitionEpoch).orElse(-1);
        ClusterImage.Change change = cluster.change(records, known);
        if (partition().isEmpty() && log().isPresent() && cluster.excludes(id)) {
            throw new Skipped("a replica that was removed while its broker was down");
        }
        ReplicaRelease.setImage(metadataCache, change.image());
        if (change.delta().topicsDelta() != null) {
            boolean wasTiered = log().filter(UnifiedLog::remoteLogEnabled).isPresent();
            replicas.applyDelta(change.delta().topicsDelta(), change.image());
            if (wasTiered && log().isEmpty() && tier.hasTasks()) {
                throw new KafkaFailure("a removed replica still has tasks of tiered storage");
            }
        }
    }

    /** The lag time passes, and whoever lags is taken out of the in-sync replicas. */
    void shrinkIsr() {
        clock.advance(config.replicaLagTimeMaxMs() + PAST_LAG_MS);
        checkIsr();
    }

    /** Runs the periodic lag check at the current time. */
    void checkIsr() {
        partition().ifPresent(Partition::maybeShrinkIsr);
    }

    FutureReplica future() {
        return future;
    }

    /** Starts to move the replica to the other disk. */
    Errors alterLogDirs() {
        String other = disks.get(1 - disks.indexOf(currentDisk())).toString();
        var results = replicas().alterReplicaLogDirs(CollectionConverters.asScala(Map.of(Topic.PARTITION, other)));
        return Requested.only("the partitions of an AlterReplicaLogDirs response",
            CollectionConverters.asJava(results).entrySet(), Map.Entry::getKey, Topic.PARTITION).getValue();
    }

    private Path currentDisk() {
        return disks.get(Files.exists(disks.get(1).resolve(Topic.PARTITION.toString())) ? 1 : 0);
    }

    void checkpoint() {
        replicas().checkpointHighWatermarks();
    }

    void checkpointLogStart() {
        KafkaRelease.call(KafkaRelease.method(logManager.getClass(), "checkpointLogStartOffsets", 0), logManager);
    }

    /** Applies the topic's settings of tiered storage, as the broker's metadata publisher does. */
    void applyTopicSettings() {
        new TopicConfigHandler(replicas(), config, quotas).processConfigChanges(Topic.NAME, tier.topicSettings());
    }

    /** What a broker does a while after a step. */
    void settle() {
        scheduler.runDelayed();
        future.settle();
    }

    void stop() {
        shutDownReplicas(true);
        ReplicaRelease.shutDown(logManager, brokerEpoch);
        down();
    }

    /** The process dies; what it wrote is the operating system's. */
    void crash() {
        shutDownReplicas(false);
        log().ifPresent(StorageRelease::abandon);
        unlock();
        down();
    }

    void start(JsonNode how) {
        if (isUp) {
            throw new IllegalArgumentException("the broker is up");
        }
        if (how.has("rules")) {
            throw new Skipped("a broker that comes up with another release");
        }
        brokerEpoch = how.path("broker_epoch").asLong(brokerEpoch);
        DamagedDisk disk = new DamagedDisk(currentDisk().resolve(Topic.PARTITION.toString()));
        if (how.hasNonNull("keep")) {
            disk.keep(how.get("keep").asLong());
        }
        if (how.hasNonNull("epoch_checkpoint")) {
            disk.damageEpochs(how.get("epoch_checkpoint").asText());
        }
        cluster.restart(id, brokerEpoch);
        boot();
    }

    /** The trace is over. */
    void close() {
        if (isUp) {
            crash();
        }
        LogFiles.deleteAll(directory);
    }

    /** The links are cut first, because a fetcher that waits for ListOffsets holds a lock that the shutdown needs. */
    private void shutDownReplicas(boolean checkpoint) {
        links().forEach(FetcherLink::cut);
        replicas().shutdown(checkpoint);
        if (tier != null) {
            tier.stop();
        }
    }

    private void down() {
        isUp = false;
        scheduler.forget();
        metrics.close();
    }

    private void unlock() {
        ReplicaRelease.locks(logManager).forEach(lock -> {
            try {
                lock.destroy();
            } catch (IOException problem) {
                throw new UncheckedIOException(problem);
            }
        });
    }

    private void boot() {
        scheduler = new InlineScheduler();
        metadataCache = ReplicaRelease.newMetadataCache(id);
        ReplicaRelease.setImage(metadataCache, cluster.image());
        metrics = new Metrics();
        BrokerTopicStats statistics = new BrokerTopicStats(tier != null);
        LogDirFailureChannel failures = new LogDirFailureChannel(1);
        logManager = ReplicaRelease.newLogManager(config, tier == null ? new Properties() : tier.topicSettings(), scheduler,
            clock, statistics, failures);
        Object remoteLogManager = tier == null ? null : tier.start(config, disks.get(0), clock, this::log, statistics, metrics);
        controller = new ControllerChannel();
        deletions = new Deletions(this);
        produceTimer = new ManualTimer();
        fetchTimer = new ManualTimer();
        quotas = quotas();
        Supplier<Object> noPurgatory = () -> purgatory("None", new ManualTimer());
        Object alterPartition = ReplicaRelease.newAlterPartitionManager(controller, scheduler, clock, id, () -> brokerEpoch);
        replicas = ReplicaRelease.newReplicaManager(purgatory("Produce", produceTimer), purgatory("Fetch", fetchTimer),
            noPurgatory, () -> brokerEpoch, remoteLogManager, config, metrics, clock, scheduler, logManager, quotas,
            metadataCache, failures, statistics, alterPartition, DirectoryEventHandler.NOOP);
        if (remoteLogManager != null) {
            // As in ReplicaManager#startup. The remote reader completes a look-up by time through this purgatory.
            ((RemoteLogManager) remoteLogManager).setDelayedOperationPurgatory(replicas.delayedRemoteListOffsetsPurgatory());
        }
        fetchers = new ReplicaFetchers(config, replicas, metrics, clock, quotas.follower(), metadataCache::metadataVersion,
            () -> brokerEpoch);
        ReplicaRelease.replaceFetchers(replicas, "replicaFetcherManager", fetchers);
        future = new FutureReplica(replicas, quotas.alterLogDirs(), statistics);
        ReplicaRelease.replaceFetchers(replicas, "replicaAlterLogDirsManager", future);
        isUp = true;
    }

    private Object purgatory(String name, ManualTimer timer) {
        return new DelayedOperationPurgatory<>(name, timer, id, PURGE_INTERVAL, false, true);
    }

    private QuotaFactory.QuotaManagers quotas() {
        ReplicationQuotaManagerConfig defaults = new ReplicationQuotaManagerConfig(2, 1);
        return new QuotaFactory.QuotaManagers(null, null, null, null,
            new ReplicationQuotaManager(defaults, metrics, QuotaType.LEADER_REPLICATION, clock),
            new ReplicationQuotaManager(defaults, metrics, QuotaType.FOLLOWER_REPLICATION, clock),
            new ReplicationQuotaManager(defaults, metrics, QuotaType.ALTER_LOG_DIRS_REPLICATION, clock),
            Optional.empty());
    }

    private KafkaConfig config(int minIsr) {
        Properties properties = new Properties();
        properties.put("process.roles", "broker");
        properties.put("node.id", Integer.toString(id));
        properties.put("controller.quorum.voters", "1000@localhost:9099");
        properties.put("controller.listener.names", "CONTROLLER");
        properties.put("listeners", ClusterImage.LISTENER + "://localhost:0");
        properties.put("inter.broker.listener.name", ClusterImage.LISTENER);
        properties.put("log.dirs", disks.get(0) + "," + disks.get(1));
        properties.put("min.insync.replicas", Integer.toString(minIsr));
        // An index file is as large as it may become, from the beginning.
        properties.put("log.index.size.max.bytes", "256");
        properties.put("log.cleaner.enable", "false");
        // A delay shows in the fetcher's entry; when it is over is the trace's matter.
        properties.put("replica.fetch.backoff.ms", "0");
        if (tier != null) {
            properties.putAll(tier.brokerSettings());
        }
        return KafkaConfig.fromProps(properties, false);
    }
}
