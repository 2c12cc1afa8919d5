package fencepost.kafka.compaction;

import com.fasterxml.jackson.databind.JsonNode;
import fencepost.kafka.InlineScheduler;
import fencepost.kafka.KafkaFailure;
import fencepost.kafka.ManualClock;
import fencepost.kafka.Skipped;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.storage.internals.log.Cleaner;
import org.apache.kafka.storage.internals.log.CleanerConfig;
import org.apache.kafka.storage.internals.log.LogCleaner;
import org.apache.kafka.storage.internals.log.LogCleanerManager;
import org.apache.kafka.storage.internals.log.LogCleaningAbortedException;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.LogFileUtils;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.PreCleanStats;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;
import org.apache.kafka.storage.internals.log.SkimpyOffsetMap;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.internals.log.VerificationGuard;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;

/**
 * One replica: a directory with Kafka's {@code UnifiedLog} in it, its {@code LogCleanerManager}, and a {@code Cleaner}.
 *
 * <p>What stands around them in a broker is done here in the order in which {@code LogCleaner} and {@code LogManager} do it:
 * who chooses the log, what is written to the checkpoint after a round, when a round is aborted.
 */
final class Replica {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final Uuid TOPIC_ID = new Uuid(1, 1);
    private static final int BYTES_PER_MAP_ENTRY = 24;
    private static final int TRANSACTION_TIMEOUT_MS = 15 * 60 * 1000;
    private static final int EXPIRY_CHECK_MS = 10 * 60 * 1000;
    private static final long ABORT_POLL_NANOS = 100_000;
    private static final int RECENT_MS = 10 * 60 * 1000;
    /** Metrics are kept by the process; one of each will do. */
    private static final BrokerTopicStats STATISTICS = new BrokerTopicStats();

    private final ManualClock clock;
    private final int producerExpirationMs;
    private final Path parent;
    private final Path directory;
    private final SyncedFiles synced;
    /** A busy scheduler may not write the topic id in time, so the first append must do that. */
    private final InlineScheduler scheduler = new InlineScheduler("flush-metadata-file");
    private final ConcurrentMap<TopicPartition, UnifiedLog> logs = new ConcurrentHashMap<>();
    private final Cleaner cleaner;
    /** The result of each producer's last {@code start_verification}. */
    private final Map<Long, VerificationGuard> guards = new HashMap<>();
    private UnifiedLog log;
    private LogCleanerManager manager;
    /** The round that is going on; null between rounds. */
    private Round round;

    Replica(Path parent, LogConfig config, int mapEntries, int producerExpirationMs, ManualClock clock) {
        this.clock = clock;
        this.parent = parent;
        this.directory = parent.resolve(PARTITION.toString());
        this.producerExpirationMs = producerExpirationMs;
        this.cleaner = newCleaner(mapEntries);
        // Of a trace that broke something may be left.
        LogFiles.deleteAll(parent);
        try {
            Files.createDirectories(directory);
        } catch (IOException problem) {
            throw new UncheckedIOException(problem);
        }
        synced = new SyncedFiles(directory);
        open(config, 0, 0, true);
        useTraceClockForFiles();
    }

    UnifiedLog log() {
        return log;
    }

    Map<Long, VerificationGuard> guards() {
        return guards;
    }

    long checkpoint() {
        return manager.allCleanerCheckpoints().getOrDefault(PARTITION, log.logStartOffset());
    }

    /** Runs a whole round. Returns nothing if the log is not eligible, or has a batch that the cleaner cannot parse. */
    Optional<Round> clean() {
        Optional<Round> chosen = choose();
        if (chosen.isPresent()) {
            round = chosen.get();
            try {
                round.run();
                checkpointAndForget(round.cleanedTo());
            } catch (IllegalStateException failure) {
                if (!(failure.getCause() instanceof InvalidRecordException)) {
                    throw failure;
                }
                // As `LogCleaner#tryCleanFilthiestLog`. Other failures stay driver errors, so that their cause is shown.
                checkpointAndForget(round.from());
                manager.markPartitionUncleanable(log.parentDir(), PARTITION);
                return Optional.empty();
            }
        }
        return chosen;
    }

    /** The beginning of a round in steps; nothing where the log is not worth one. */
    Optional<Round> startRound() {
        Optional<Round> chosen = choose();
        chosen.ifPresent(begun -> {
            round = begun;
            begun.start();
        });
        return chosen;
    }

    /** The round that is going on. */
    Round round() {
        if (round == null) {
            throw new Skipped("no round is going on");
        }
        return round;
    }

    void finishRound() {
        round().finish();
        checkpointAndForget(round.cleanedTo());
    }

    /** {@code LogCleaner#abortCleaning}. It blocks until the round has stopped, so it needs a thread of its own. */
    void abortRound() {
        if (round == null) {
            manager.abortCleaning(PARTITION);
            return;
        }
        // On two cores the common pool has one thread, which an abort that never ends would take from every later trace.
        CompletableFuture<Void> abort =
                CompletableFuture.runAsync(() -> manager.abortCleaning(PARTITION), task -> Thread.ofPlatform().daemon().start(task));
        while (!isAborted() && !abort.isDone()) {
            LockSupport.parkNanos(ABORT_POLL_NANOS);
        }
        stopRound();
        abort.join();
    }

    private boolean isAborted() {
        try {
            manager.checkCleaningAborted(PARTITION);
            return false;
        } catch (LogCleaningAbortedException aborted) {
            return true;
        }
    }

    private void stopRound() {
        if (round != null) {
            round.abort();
            checkpointAndForget(round.from());
        }
    }

    /** A failed deletion can leave a file with the new segment's name. Its records must not return. */
    void rollOverLeftover() throws IOException {
        if (log.activeSegment().size() > 0) {
            Files.copy(log.activeSegment().log().file().toPath(), LogFileUtils.logFile(directory.toFile(), log.logEndOffset()).toPath());
        }
        log.roll();
    }

    /** {@code LogManager#truncateTo}. */
    void truncate(long offset) {
        boolean stopsCleaner = offset < log.activeSegment().baseOffset();
        if (stopsCleaner) {
            abortRound();
        }
        log.truncateTo(offset);
        if (stopsCleaner) {
            manager.maybeTruncateCheckpoint(parent.toFile(), PARTITION, log.activeSegment().baseOffset());
        }
    }

    /** {@code LogManager#updateTopicConfig}. */
    void configure(LogConfig config) {
        LogConfig before = log.updateConfig(config);
        if (before.compact && !config.compact) {
            abortRound();
        }
    }

    /** {@code LogCleaner} does this for a compacted log, and {@code LogManager} for another. Both skip a log in a round. */
    void deleteSegments() throws IOException {
        for (UnifiedLog compacted : manager.deletableLogs().values()) {
            compacted.deleteOldSegments();
            manager.doneDeleting(List.of(PARTITION));
        }
        for (var other : manager.pauseCleaningForNonCompactedPartitions()) {
            other.getValue().deleteOldSegments();
            StorageRelease.resumeCleaning(manager, PARTITION);
        }
    }

    void restart() {
        stopRound();
        StorageRelease.close(log);
        forgetLog();
        open(log.config(), log.logStartOffset(), log.logEndOffset(), true);
    }

    /** The file goes; a manager that is made anew, as at a start, makes an empty one. */
    void loseCheckpoint() throws IOException {
        if (round != null) {
            throw new Skipped("a round is going on, and would write the checkpoint again");
        }
        manager.removeMetrics();
        Files.deleteIfExists(parent.resolve(LogCleanerManager.OFFSET_CHECKPOINT_FILE));
        manager = new LogCleanerManager(List.of(parent.toFile()), logs, new LogDirFailureChannel(1));
    }

    void crash(JsonNode how) throws IOException {
        LogFiles files = new LogFiles(directory);
        String swap = how.path("during_swap").asText(null);
        Set<String> before = files.names();
        if (swap != null) {
            round().cleanGroup();
            // What there is of the next group's new segment was not there yet at the time of the crash; Kafka deletes it.
            round.abort();
        } else if (round != null) {
            round.die();
        }
        round = null;
        StorageRelease.abandon(log);
        scheduler.forget();
        forgetLog();
        long recoveryPoint = log.recoveryPoint();
        if (swap != null) {
            files.takeBackTo(swap, before);
        }
        if (how.hasNonNull("loses_from")) {
            if (swap != null) {
                throw new Skipped("a crash in a swap after which the log's end is lost");
            }
            files.loseFrom(how.get("loses_from").asLong());
            recoveryPoint = Math.min(recoveryPoint, how.get("loses_from").asLong());
        }
        if (how.path("damage").asText().equals("unsynced")) {
            synced.loseTheRest();
        } else if (how.has("damage")) {
            files.damage(how.get("damage"));
            recoveryPoint = how.get("damage").has("batch") ? 0 : recoveryPoint;
        }
        if (how.path("loses_snapshots").asBoolean()) {
            files.loseSnapshots();
        }
        open(log.config(), log.logStartOffset(), recoveryPoint, false);
    }

    /** Does what Kafka does a while after a step: files of old segments are deleted. */
    void settle() {
        if (log.size() > 0 && !Files.exists(directory.resolve("partition.metadata"))) {
            throw new KafkaFailure("the log has records but no topic id on disk, so a restarted broker would delete it");
        }
        scheduler.runDelayed();
        useTraceClockForFiles();
    }

    /** Kafka dates an empty segment by its file. Files that were just written have the real time, which no trace can predict. */
    private void useTraceClockForFiles() {
        for (LogSegment segment : log.logSegments()) {
            File file = segment.log().file();
            if (Math.abs(file.lastModified() - System.currentTimeMillis()) < RECENT_MS) {
                file.setLastModified(Math.max(0, clock.milliseconds()));
            }
        }
    }

    /** Gives up the log and its files. */
    void close() {
        synced.close();
        if (round != null) {
            round.die();
        }
        StorageRelease.abandon(log);
        scheduler.forget();
        forgetLog();
        LogFiles.deleteAll(parent);
    }

    private Optional<Round> choose() {
        return manager.grabFilthiestCompactedLog(clock, new PreCleanStats()).map(chosen -> new Round(cleaner, chosen));
    }

    /** The end of {@code LogCleaner#cleanLog}, of a round that came to its end and of one that did not. */
    private void checkpointAndForget(long offset) {
        round = null;
        manager.doneCleaning(PARTITION, parent.toFile(), offset);
    }

    private void open(LogConfig config, long logStart, long recoveryPoint, boolean clean) {
        try {
            log = UnifiedLog.create(directory.toFile(), config, logStart, recoveryPoint, scheduler, STATISTICS, clock,
                TRANSACTION_TIMEOUT_MS, new ProducerStateManagerConfig(producerExpirationMs, true), EXPIRY_CHECK_MS,
                new LogDirFailureChannel(1), clean, Optional.of(TOPIC_ID));
        } catch (IOException problem) {
            throw new UncheckedIOException(problem);
        }
        logs.put(PARTITION, log);
        startCleaner();
        manager = new LogCleanerManager(List.of(parent.toFile()), logs, new LogDirFailureChannel(1));
    }

    /** A broker starts its cleaner after it has loaded its logs. This one has no threads, because the trace runs the rounds. */
    private void startCleaner() {
        LogCleaner cleaner = new LogCleaner(new CleanerConfig(0, 1024, 0.9, 1024, 1024, Double.MAX_VALUE, 1000, true),
                List.of(parent.toFile()), logs, new LogDirFailureChannel(1), clock);
        cleaner.startup();
        cleaner.shutdown();
    }

    private void forgetLog() {
        log.removeLogMetrics();
        manager.removeMetrics();
    }

    private Cleaner newCleaner(int mapEntries) {
        var map = newMap(mapEntries);
        double loadFactor = (mapEntries + 0.5) / map.slots();
        return new PausingCleaner(map, loadFactor, clock, () -> round);
    }

    Cleaner cleaner() {
        return cleaner;
    }

    /** A map that takes this many keys: it has one more slot than that, which has to stay free. */
    static SkimpyOffsetMap newMap(int mapEntries) {
        if (mapEntries < 1) {
            throw new Skipped("Kafka's cleaner does not start with a map of less than one key");
        }
        try {
            return new SkimpyOffsetMap(Math.multiplyExact(BYTES_PER_MAP_ENTRY, Math.addExact(mapEntries, 1)), "MD5");
        } catch (NoSuchAlgorithmException problem) {
            throw new IllegalStateException(problem);
        }
    }
}
