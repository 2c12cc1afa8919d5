package fencepost.kafka.replication;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import fencepost.kafka.KafkaRelease;
import fencepost.kafka.Reply;
import fencepost.kafka.Skipped;
import fencepost.kafka.replication.BrokerTier.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import kafka.cluster.Partition;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.message.DescribeProducersResponseData.ProducerState;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager.IndexType;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/** The operations and the state of tiered storage. Elections, appends and fetches are those of {@link GapOperations}. */
final class TieringOperations {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final Map<String, IndexType> DOWNLOADS =
        Map.of("epochs", IndexType.LEADER_EPOCH, "snapshot", IndexType.PRODUCER_SNAPSHOT);
    private static final Map<String, String> STATES =
        Map.of("COPY_SEGMENT_STARTED", "copying", "COPY_SEGMENT_FINISHED", "copied", "DELETE_SEGMENT_STARTED", "deleting");

    private final GapOperations cluster;
    private final String name;
    private final Broker broker;

    TieringOperations(GapOperations cluster, String name, Broker broker) {
        if (broker.tier() == null) {
            throw new IllegalArgumentException("the operation `tiering` needs `tiered_storage` in `configure`");
        }
        this.cluster = cluster;
        this.name = name;
        this.broker = broker;
    }

    /** @return null if the operation has no response */
    Reply apply(JsonNode operation) {
        try {
            Reply reply = perform(operation.fieldNames().next(), operation.elements().next());
            for (Broker running : cluster.running()) {
                running.links().forEach(GapOperations::pause);
                running.settle();
                running.takeTruncationsBelow();
            }
            return reply;
        } catch (IOException problem) {
            throw new UncheckedIOException(problem);
        }
    }

    private Reply perform(String operation, JsonNode body) throws IOException {
        switch (operation) {
            case "lead" -> {
                loadTimestamps();
                cluster.lead(name, body);
            }
            case "append", "abort", "commit" -> {
                Partition partition = broker.partition().filter(Partition::isLeader).orElse(null);
                if (partition == null) {
                    return Reply.of(Errors.NOT_LEADER_OR_FOLLOWER);
                } else if (operation.equals("append")) {
                    String key = broker.tier().variesRecords() ? TraceRecords.keyOf(body.get("id").asText()) : "";
                    ArrayNode records = JSON.arrayNode().add(JSON.arrayNode().add(key).add(body.get("id")));
                    GapOperations.append(partition, records, body.has("producer") ? body.get("producer").asLong() : null);
                } else {
                    GapOperations.endTransaction(partition, body.asLong(), operation.equals("commit"));
                }
            }
            case "roll" -> GapOperations.roll(broker);
            case "fetch" -> {
                broker.tier().store().failDownloads(DOWNLOADS.get(body.path("download_fails").asText()));
                cluster.fetch(broker, false);
                broker.tier().store().failDownloads(null);
            }
            case "replace_disk" -> broker.replaceDisks();
            case "commit_metadata" -> broker.tier().commitDelayed(body.asInt());
            case "alter" -> {
                return alter(body);
            }
            default -> {
                return broker.replicas().onlinePartition(Topic.PARTITION).isEmpty()
                    ? Reply.of(Errors.UNKNOWN_TOPIC_OR_PARTITION) : performOnReplica(operation, body);
            }
        }
        return null;
    }

    private Reply performOnReplica(String operation, JsonNode body) throws IOException {
        BrokerTier tier = broker.tier();
        UnifiedLog log = broker.log().orElseThrow();
        RemoteTask.Fault fault = RemoteTask.Fault.valueOf(body.path("fault").asText("none").toUpperCase(Locale.ROOT));
        switch (operation) {
            case "delete_local" -> {
                LogConfig before = setRetention(log, body.asLong(), -1);
                log.deleteOldSegments();
                log.updateConfig(before);
            }
            case "start_task" -> {
                tier.task(Kind.COPY).ifPresent(task -> task.start(false));
                tier.task(Kind.FOLLOWER).ifPresent(task -> task.start(false));
            }
            case "start_copy" -> tier.task(Kind.COPY).ifPresent(task -> task.start(true));
            case "finish_copy" -> tier.task(Kind.COPY).ifPresent(task -> task.resume(fault));
            case "start_expiration" -> {
                LogConfig before = setRetention(log, body.path("below").asLong(), body.path("bytes").asLong(-1));
                tier.task(Kind.EXPIRATION).ifPresent(task -> task.start(false));
                log.updateConfig(before);
            }
            case "continue_expiration" -> tier.task(Kind.EXPIRATION).ifPresent(task -> {
                for (int call = 0; call < body.get("calls").asInt() && task.isWaiting(); call++) {
                    task.resume(RemoteTask.Fault.NONE);
                }
                if (fault != RemoteTask.Fault.NONE) {
                    task.resume(fault);
                }
            });
            case "read_metadata" -> tier.metadata().read(body.asInt());
            case "checkpoint" -> {
                broker.checkpoint();
                broker.checkpointLogStart();
            }
            case "read" -> {
                return new ServedRequests(broker).readCommitted(body.asLong());
            }
            default -> throw new Skipped("this driver has no operation `" + operation + "` of tiered storage");
        }
        return null;
    }

    private Reply alter(JsonNode settings) {
        broker.tier().setTopic(settings);
        if (!broker.isUp()) {
            return null;
        }
        broker.tier().store().rejectDeletions(settings.path("store_fails").asBoolean());
        try {
            broker.applyTopicSettings();
            return null;
        } catch (OffsetOutOfRangeException refused) {
            return Reply.of(Errors.OFFSET_OUT_OF_RANGE);
        } finally {
            broker.tier().store().rejectDeletions(false);
        }
    }

    /** Makes the records below {@code tooOld} expire in both tiers. Returns the settings to restore. */
    private LogConfig setRetention(UnifiedLog log, long tooOld, long bytes) {
        Properties retention = new Properties();
        retention.put("retention.ms", Long.toString(tooOld == 0 ? -1 : broker.nowMs() - tooOld));
        retention.put("retention.bytes", Long.toString(bytes));
        return log.updateConfig(LogConfig.fromProps(log.config().originals(), retention));
    }

    /**
     * Reads each segment's largest timestamp, as a broker's retention check does soon after it starts. A truncation would
     * otherwise forget it (docs/findings/known-limits.md).
     */
    private void loadTimestamps() throws IOException {
        for (Broker running : cluster.running()) {
            for (LogSegment segment : running.log().stream().flatMap(log -> log.logSegments().stream()).toList()) {
                segment.largestTimestamp();
            }
        }
    }

    /** The state of a broker that leads or follows. */
    static ObjectNode state(Broker broker) {
        UnifiedLog log = broker.log().orElseThrow();
        ObjectNode state = JSON.objectNode()
            .put("log_start", log.logStartOffset())
            .put("local_start", log.localLogStartOffset())
            .put("log_end", log.logEndOffset())
            .put("high_watermark", log.highWatermark())
            .put("last_stable_offset", log.lastStableOffset())
            // Its accessor is not public before 4.3.
            .put("highest_remote_offset", (long) KafkaRelease.peek(log, "highestOffsetInRemoteStorage"));
        ArrayNode segments = state.putArray("segments");
        log.logSegments().forEach(segment -> segments.add(segment.baseOffset()));
        ArrayNode epochs = state.putArray("epochs");
        log.leaderEpochCache().epochWithOffsets().forEach((epoch, start) -> epochs.addArray().add(epoch).add(start));
        ArrayNode producers = state.putArray("producers");
        ArrayNode open = state.putArray("open_transactions");
        log.activeProducers().stream().sorted(Comparator.comparingLong(ProducerState::producerId)).forEach(producer -> {
            producers.addArray().add(producer.producerId()).add(producer.lastSequence());
            if (producer.currentTxnStartOffset() >= 0) {
                open.addArray().add(producer.producerId()).add(producer.currentTxnStartOffset());
            }
        });
        ArrayNode remote = state.putArray("remote_segments");
        broker.tier().metadata().listRemoteLogSegments(Topic.PARTITION_WITH_ID).forEachRemaining(segment ->
            remote.addArray().add(segment.startOffset()).add(segment.endOffset()).add(STATES.get(segment.state().name())));
        return state;
    }
}
