package fencepost.kafka.routes;

import fencepost.kafka.InlineScheduler;
import fencepost.kafka.ManualClock;
import fencepost.kafka.compaction.StorageRelease;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.common.record.*;
import org.apache.kafka.common.record.internal.*;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.storage.internals.log.Cleaner;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.LogStartOffsetIncrementReason;
import org.apache.kafka.storage.internals.log.LogToClean;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;
import org.apache.kafka.storage.internals.log.SkimpyOffsetMap;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.internals.utils.Throttler;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;

/** The logs of one history, and the steps of which the routes consist. */
final class Replicas implements AutoCloseable {
    static final int DELETE_RETENTION_MS = 1_000;
    private static final BrokerTopicStats STATISTICS = new BrokerTopicStats(false);
    private static final int LARGEST_FETCH_BYTES = 1_500;
    private static final int CLEANER_BYTES = 64 * 1024;
    /** No producer or transaction expires within a history. */
    private static final int DAY_MS = 86_400_000;

    final ManualClock clock = new ManualClock();
    private final InlineScheduler scheduler = new InlineScheduler("flush-log");
    private final List<UnifiedLog> open = new ArrayList<>();
    private final Path root;
    private final LogConfig config;
    private final Random dice;

    Replicas(Path parent, LogConfig config, Random dice) throws IOException {
        this.root = Files.createTempDirectory(parent, "history");
        this.config = config;
        this.dice = dice;
    }

    UnifiedLog empty() throws IOException {
        return open(newFolder(), 0, 0, true);
    }

    private File newFolder() throws IOException {
        return Files.createDirectory(Files.createTempDirectory(root, "broker").resolve("t-0")).toFile();
    }

    private UnifiedLog open(File folder, long logStart, long recoveryPoint, boolean wasClean) throws IOException {
        UnifiedLog log = UnifiedLog.create(folder, config, logStart, recoveryPoint, scheduler, STATISTICS, clock, DAY_MS,
            new ProducerStateManagerConfig(DAY_MS, false), DAY_MS, new LogDirFailureChannel(1), wasClean, Optional.empty());
        open.add(log);
        return log;
    }

    /** Copies the leader's log in fetches of random sizes. */
    UnifiedLog catchUp(UnifiedLog follower, UnifiedLog leader) throws IOException {
        return fetch(follower, leader, leader.logEndOffset(), LARGEST_FETCH_BYTES);
    }

    /** Copies the leader's log at least up to {@code end}. A fetch of one byte returns one batch. */
    UnifiedLog fetch(UnifiedLog follower, UnifiedLog leader, long end, int mostBytes) throws IOException {
        while (follower.logEndOffset() < end) {
            Records found = leader.read(follower.logEndOffset(), 1 + dice.nextInt(mostBytes), FetchIsolation.LOG_END, true).records;
            if (found.sizeInBytes() == 0) {
                break;
            }
            ByteBuffer bytes = ByteBuffer.allocate(found.sizeInBytes());
            ((FileRecords) found).readInto(bytes, 0);
            MemoryRecords records = MemoryRecords.readableRecords(bytes);
            long base = records.batches().iterator().next().baseOffset();
            // An empty log that starts inside a batch starts over, as in `Partition#appendRecordsToFollowerOrFutureReplica`.
            if (base < follower.logEndOffset()) {
                follower.truncateFullyAndStartAt(base, Optional.empty());
            }
            follower.appendAsFollower(records, Integer.MAX_VALUE);
        }
        return follower;
    }

    /** A new replica, which starts at the leader's log start offset. */
    UnifiedLog join(UnifiedLog leader) throws IOException {
        UnifiedLog log = empty();
        log.truncateFullyAndStartAt(leader.logStartOffset(), Optional.empty());
        return commit(catchUp(log, leader), leader.logStartOffset());
    }

    /** Commits the whole log, and moves its start. Retention may or may not have run afterwards. */
    UnifiedLog commit(UnifiedLog log, long logStart) throws IOException {
        log.updateHighWatermark(log.logEndOffset());
        log.maybeIncrementLogStartOffset(logStart, LogStartOffsetIncrementReason.ClientRecordDeletion);
        if (dice.nextBoolean()) {
            log.deleteOldSegments();
            scheduler.runDelayed();
        }
        return log;
    }

    UnifiedLog restart(UnifiedLog log) throws IOException {
        open.remove(log);
        StorageRelease.close(log);
        return open(log.dir(), log.logStartOffset(), log.logEndOffset(), true);
    }

    /** Opens a copy of the files as after a crash, with the recovery point at a random segment. */
    UnifiedLog recover(UnifiedLog log) throws IOException {
        File folder = newFolder();
        for (File file : log.dir().listFiles()) {
            Files.copy(file.toPath(), folder.toPath().resolve(file.getName()), StandardCopyOption.COPY_ATTRIBUTES);
        }
        List<LogSegment> segments = log.logSegments();
        UnifiedLog copy = open(folder, log.logStartOffset(), segments.get(dice.nextInt(segments.size())).baseOffset(), false);
        copy.updateHighWatermark(copy.logEndOffset());
        return copy;
    }

    /** Rolls the log, and cleans all of its stable part. A delete horizon passes between two rounds. */
    void clean(UnifiedLog log, int rounds, long startMs) throws IOException, GeneralSecurityException {
        if (log.activeSegment().size() > 0) {
            log.roll();
        }
        Throttler unlimited = new Throttler(Double.MAX_VALUE, Long.MAX_VALUE, "routes", "bytes", clock);
        Cleaner cleaner = new Cleaner(0, new SkimpyOffsetMap(CLEANER_BYTES), CLEANER_BYTES, CLEANER_BYTES, 0.9, unlimited, clock,
            partition -> { });
        for (int round = 0; round < rounds; round++) {
            clock.set(startMs + 2L * DELETE_RETENTION_MS * round);
            LogToClean work = new LogToClean(log, log.logStartOffset(), log.lastStableOffset(), false);
            if (work.firstUncleanableOffset() > log.logStartOffset()) {
                cleaner.doClean(work, clock.milliseconds());
                scheduler.runDelayed();
            }
        }
    }

    @Override
    public void close() throws IOException {
        open.forEach(StorageRelease::abandon);
        Utils.delete(root.toFile());
    }
}
