package fencepost.kafka.replication;

import com.fasterxml.jackson.databind.JsonNode;
import fencepost.kafka.KafkaRelease;
import fencepost.kafka.ManualClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import kafka.server.KafkaConfig;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.server.log.remote.metadata.storage.ScriptedMetadataManager;
import org.apache.kafka.server.log.remote.storage.RemoteLogManager;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentId;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;

/** One broker's settings for tiered storage and, while the broker is up, Kafka's {@code RemoteLogManager}. */
final class BrokerTier {
    /** What the brokers share. {@code settings} is the trace's {@code tiered_storage}. */
    record Remote(JsonNode settings, Map<RemoteLogSegmentId, RemoteStore.Stored> objects, ScriptedMetadataManager.MetadataTopic topic) {
        Remote(JsonNode settings) {
            this(settings, new HashMap<>(), new ScriptedMetadataManager.MetadataTopic(settings.path("metadata_lags").asBoolean()));
        }
    }

    /** The kinds of task, each with the field of its thread pool. */
    enum Kind {
        COPY("rlmCopyThreadPool"), EXPIRATION("rlmExpirationThreadPool"), FOLLOWER("followerThreadPool");

        private final String pool;

        Kind(String pool) {
            this.pool = pool;
        }
    }

    private final Remote remote;
    private final Properties topic = new Properties();
    /** The last task of each kind. Kafka may have cancelled it. */
    private final Map<Kind, RemoteTask> tasks = new HashMap<>();
    private RemoteLogManager manager;

    BrokerTier(Remote remote) {
        this.remote = remote;
        setTopic(remote.settings());
    }

    /** The broker's own settings. */
    Map<String, String> brokerSettings() {
        return Map.of("remote.log.storage.system.enable", "true",
            "remote.log.storage.manager.class.name", RemoteStore.class.getName(),
            "remote.log.metadata.manager.class.name", ScriptedMetadataManager.class.getName(),
            "follower.fetch.last.tiered.offset.enable", remote.settings().path("from_last_tiered_offset").asText("false"));
    }

    boolean variesRecords() {
        return remote.settings().path("varied_records").asBoolean();
    }

    Properties topicSettings() {
        return topic;
    }

    void setTopic(JsonNode settings) {
        topic.put("remote.storage.enable", settings.get("enabled").asText());
        topic.put("remote.log.copy.disable", settings.path("copy_disabled").asText("false"));
        topic.put("remote.log.delete.on.disable", "true");
    }

    /** Creates the manager as {@code BrokerServer} does, but its thread pools only keep their tasks. */
    RemoteLogManager start(
        KafkaConfig config, Path disk, ManualClock clock, Supplier<Optional<UnifiedLog>> log, BrokerTopicStats statistics,
        Metrics metrics
    ) {
        try {
            manager = new RemoteLogManager(config.remoteLogManagerConfig(), config.nodeId(), disk.toString(), "fencepost", clock,
                partition -> log.get(), (partition, start) -> log.get().ifPresent(found -> found.updateLogStartOffsetFromRemoteTier(start)),
                statistics, metrics, Optional.empty());
            for (Kind kind : Kind.values()) {
                Object pool = KafkaRelease.peek(manager, kind.pool);
                KafkaRelease.field(pool.getClass(), "scheduledThreadPool").set(pool, new ScheduledThreadPoolExecutor(0) {
                    @Override
                    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long first, long delay, TimeUnit unit) {
                        tasks.put(kind, new RemoteTask(task));
                        return tasks.get(kind);
                    }
                });
            }
        } catch (IOException problem) {
            throw new UncheckedIOException(problem);
        } catch (IllegalAccessException problem) {
            throw new IllegalStateException(problem);
        }
        store().attach(remote.objects());
        metadata().attach(remote.topic());
        return manager;
    }

    /** Cancels the tasks. */
    void stop() {
        manager.close();
    }

    Optional<RemoteTask> task(Kind kind) {
        return Optional.ofNullable(tasks.get(kind));
    }

    boolean hasTasks() {
        return tasks.values().stream().anyMatch(task -> !task.isCancelled());
    }

    RemoteStore store() {
        return (RemoteStore) manager.storageManager();
    }

    ScriptedMetadataManager metadata() {
        // The manager's own accessor is missing in older releases.
        return (ScriptedMetadataManager) ((Supplier<?>) KafkaRelease.peek(manager, "remoteLogMetadataManagerPlugin")).get();
    }

    /** Commits the delayed record with this index, if there is one. */
    void commitDelayed(int index) {
        if (index < remote.topic().delayed().size()) {
            remote.topic().log().add(remote.topic().delayed().remove(index));
        }
    }
}
