package fencepost.kafka.compaction;

import fencepost.kafka.Skipped;
import java.io.IOException;
import java.security.DigestException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.apache.kafka.storage.internals.log.Cleaner;
import org.apache.kafka.storage.internals.log.LogCleaningAbortedException;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.LogToClean;

/**
 * One round of Kafka's {@code Cleaner}, whole or held between its steps.
 *
 * <p>A round in steps runs in a thread of its own, one call of {@code Cleaner#clean}. That thread waits wherever the {@link
 * PausingCleaner} reports, so only one of the two threads runs at a time.
 */
final class Round {
    private static final int LOWERED_MESSAGE_BYTES = 4 * 1024;

    private enum Part { MAPS, COPIES, ENDED }

    private final Cleaner cleaner;
    private final LogToClean chosen;
    private final Semaphore mayGoOn = new Semaphore(0);
    private final Semaphore waits = new Semaphore(0);
    private volatile Part part = Part.MAPS;
    private volatile boolean inSteps;
    /** What the hook throws instead of letting the cleaner go on. */
    private volatile Throwable end;
    private volatile Throwable failure;
    private volatile long cleanedTo;

    Round(Cleaner cleaner, LogToClean chosen) {
        this.cleaner = cleaner;
        this.chosen = chosen;
    }

    /** All of it, in this thread. */
    void run() {
        // The cleaner must handle batches that were written before max.message.bytes was lowered.
        Map<String, Object> lowered = new HashMap<>(chosen.log().config().originals());
        lowered.put("max.message.bytes", Math.min(LOWERED_MESSAGE_BYTES, chosen.log().config().maxMessageSize()));
        LogConfig original = chosen.log().updateConfig(new LogConfig(lowered));
        clean();
        chosen.log().updateConfig(original);
        rethrow();
    }

    /** Takes the round's one look at the clock, and stops before anything is mapped. */
    void start() {
        inSteps = true;
        Thread thread = new Thread(() -> {
            clean();
            waits.release();
        }, "round");
        thread.setDaemon(true);
        thread.start();
        waits.acquireUninterruptibly();
        rethrow();
    }

    /** Fills the map, and stops before anything is copied. */
    void buildMap() {
        if (part != Part.MAPS) {
            throw new Skipped("the round has built its map");
        }
        goOn();
    }

    /** Copies a group of segments and swaps it in, and stops before the next one is copied. */
    void cleanGroup() {
        if (part == Part.MAPS) {
            throw new Skipped("the round has not built its map yet, and Kafka would do that first");
        }
        if (part == Part.ENDED) {
            throw new Skipped("the round has no further group of segments");
        }
        goOn();
    }

    /** Comes to the end, of which only the checkpoint is missing. */
    void finish() {
        if (part != Part.ENDED) {
            throw new Skipped("the round has more groups of segments, which Kafka would clean first");
        }
    }

    /** Gives up, as the cleaner does when it is told to: what it has written of a new segment is deleted. */
    void abort() {
        end(new LogCleaningAbortedException());
    }

    /** Is gone, as if the process had died: what it has written stays. */
    void die() {
        end(new Died());
    }

    long from() {
        return chosen.firstDirtyOffset();
    }

    long bound() {
        return chosen.firstUncleanableOffset();
    }

    /** The first offset that the map does not cover ({@code Cleaner#doClean} computes it the same way). */
    long cleanedTo() {
        return part == Part.ENDED ? cleanedTo : cleaner.offsetMap().latestOffset() + 1;
    }

    int mapEntries() {
        return cleaner.offsetMap().size();
    }

    void beforeMap() {
        pause(Part.MAPS);
    }

    void beforeGroup(List<LogSegment> group) {
        pause(Part.COPIES);
        // The cleaner calls its hook per chunk, so it would swap in a group of empty segments even after an abort.
        if (group.stream().allMatch(segment -> segment.size() == 0)) {
            stopIfEnded();
        }
    }

    private void pause(Part next) {
        part = next;
        if (inSteps && end == null) {
            waits.release();
            mayGoOn.acquireUninterruptibly();
        }
    }

    /** The cleaner's hook. */
    void stopIfEnded() {
        if (end instanceof Error died) {
            throw died;
        }
        if (end instanceof RuntimeException aborted) {
            throw aborted;
        }
    }

    private void clean() {
        try {
            cleanedTo = cleaner.clean(chosen).getKey();
        } catch (IOException | DigestException | RuntimeException | Error problem) {
            if (problem != end) {
                failure = problem;
            }
        } finally {
            part = Part.ENDED;
        }
    }

    private void goOn() {
        mayGoOn.release();
        waits.acquireUninterruptibly();
        rethrow();
    }

    private void end(Throwable how) {
        if (part != Part.ENDED) {
            end = how;
            goOn();
        }
    }

    private void rethrow() {
        if (failure != null) {
            throw new IllegalStateException("the cleaner failed: " + failure, failure);
        }
    }

    /** Thrown where the cleaner catches nothing. */
    private static final class Died extends Error {
        private static final long serialVersionUID = 1L;

        Died() {
            super("the process died", null, false, false);
        }
    }
}
