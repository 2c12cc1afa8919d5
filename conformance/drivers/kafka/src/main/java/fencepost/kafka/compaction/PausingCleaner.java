package fencepost.kafka.compaction;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.security.DigestException;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.storage.internals.log.CleanedTransactionMetadata;
import org.apache.kafka.storage.internals.log.Cleaner;
import org.apache.kafka.storage.internals.log.CleanerStats;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.OffsetMap;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.internals.utils.Throttler;

/**
 * Kafka's {@code Cleaner}, which lets the round pause before it builds the offset map and before each group of segments.
 *
 * <p>The cleaner's own hook is too late for that. By then it has read the producers, the aborted transactions and the
 * configuration, so it would miss what the trace does during the pause.
 */
final class PausingCleaner extends Cleaner {
    /** Small, so that a trace of readable size can have a batch that makes the cleaner grow its buffers. */
    private static final int COPY_BUFFER_BYTES = 2 * 1024;
    private static final int LARGEST_COPY_BUFFER_BYTES = 4 * 1024 * 1024;
    private static final Throttler NO_THROTTLE =
        new Throttler(Double.MAX_VALUE, Long.MAX_VALUE, "cleaner-io", "bytes", Time.SYSTEM);
    private static final Method CLEAN_SEGMENTS = Arrays.stream(Cleaner.class.getMethods())
        .filter(method -> method.getName().equals("cleanSegments")).findFirst().orElseThrow();

    private final Supplier<Round> round;

    PausingCleaner(OffsetMap map, double loadFactor, Time clock, Supplier<Round> round) {
        super(0, map, COPY_BUFFER_BYTES, LARGEST_COPY_BUFFER_BYTES, loadFactor, NO_THROTTLE, clock,
            partition -> round.get().stopIfEnded());
        this.round = round;
    }

    @Override
    public void buildOffsetMap(UnifiedLog log, long start, long end, OffsetMap map, CleanerStats stats)
        throws IOException, DigestException {
        round.get().beforeMap();
        super.buildOffsetMap(log, start, end, map, stats);
    }

    /** Overrides the method of Kafka 4.4. */
    public void cleanSegments(UnifiedLog log, List<LogSegment> group, OffsetMap map, long nowMs, CleanerStats stats,
        CleanedTransactionMetadata transactions, long legacyHorizonMs) {
        cleanGroup(group, this, log, group, map, nowMs, stats, transactions, legacyHorizonMs);
    }

    /** Overrides the method of Kafka 4.1 to 4.3. */
    public void cleanSegments(UnifiedLog log, List<LogSegment> group, OffsetMap map, long nowMs, CleanerStats stats,
        CleanedTransactionMetadata transactions, long legacyHorizonMs, long bound) {
        cleanGroup(group, this, log, group, map, nowMs, stats, transactions, legacyHorizonMs, bound);
    }

    /** Calls {@code super.cleanSegments} through a handle, because only one of the two exists at compile time. */
    private void cleanGroup(List<LogSegment> group, Object... arguments) {
        round.get().beforeGroup(group);
        try {
            MethodHandles.lookup().unreflectSpecial(CLEAN_SEGMENTS, PausingCleaner.class).invokeWithArguments(arguments);
        } catch (RuntimeException | Error unchecked) {
            throw unchecked;
        } catch (Throwable checked) {
            throw new IllegalStateException(checked);
        }
    }
}
