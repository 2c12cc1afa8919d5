package fencepost.kafka.routes;

import fencepost.kafka.ManualClock;
import fencepost.kafka.compaction.StorageRelease;
import java.util.Random;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.*;
import org.apache.kafka.common.record.internal.*;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.internals.log.VerificationGuard;

/** Appends random batches to a leader's log. They come from three transactional producers, an idempotent one and a plain one. */
final class Writer {
    static final long START_MS = 1_700_000_000_000L;
    static final int STEP_MS = 10;
    /** A record's timestamp lies up to this far in the past. */
    static final int MOST_DELAY_MS = 200;
    private static final int KEYS = 14;
    /** This producer uses version 2 of the transaction protocol, in which each marker raises its epoch. */
    private static final int VERSION_2 = 0;
    private static final int IDEMPOTENT = 3;
    private static final int PLAIN = 4;

    private final UnifiedLog log;
    private final ManualClock clock;
    private final int[] sequences = new int[PLAIN + 1];
    private final short[] epochs = new short[PLAIN + 1];
    private final boolean[] inTransaction = new boolean[PLAIN + 1];
    private int leaderEpoch;

    Writer(UnifiedLog log, ManualClock clock) {
        this.log = log;
        this.clock = clock;
        clock.set(START_MS);
    }

    /** Writes one batch per step. The same seed gives the same batches. */
    void write(long seed, int steps, boolean hasElections) {
        Random dice = new Random(seed);
        int delayMs = dice.nextInt(3) * MOST_DELAY_MS / 2;
        for (int step = 0; step < steps; step++) {
            if (dice.nextInt(15) == 0 && hasElections) {
                elect();
            }
            int producer = dice.nextInt(PLAIN + 1);
            if (inTransaction[producer] && dice.nextInt(5) < 3) {
                endTransaction(producer, dice.nextBoolean() ? ControlRecordType.ABORT : ControlRecordType.COMMIT);
            } else {
                produce(producer, records(dice, delayMs));
            }
            clock.advance(STEP_MS);
        }
    }

    void elect() {
        leaderEpoch++;
    }

    private SimpleRecord[] records(Random dice, int delayMs) {
        SimpleRecord[] records = new SimpleRecord[1 + dice.nextInt(3)];
        for (int index = 0; index < records.length; index++) {
            byte[] value = dice.nextInt(8) == 0 ? null : new byte[dice.nextInt(60)];
            records[index] = new SimpleRecord(clock.milliseconds() - dice.nextInt(delayMs + 1), Utils.utf8("k" + dice.nextInt(KEYS)), value);
        }
        return records;
    }

    private void produce(int producer, SimpleRecord[] records) {
        short epoch = epochs[producer];
        MemoryRecords batch = switch (producer) {
            case PLAIN -> MemoryRecords.withRecords(Compression.NONE, records);
            case IDEMPOTENT -> MemoryRecords.withIdempotentRecords(Compression.NONE, producer, epoch, sequences[producer], records);
            default -> MemoryRecords.withTransactionalRecords(Compression.NONE, producer, epoch, sequences[producer], records);
        };
        append(batch, AppendOrigin.CLIENT, producer);
        sequences[producer] += records.length;
        inTransaction[producer] = producer < IDEMPOTENT;
    }

    private void endTransaction(int producer, ControlRecordType result) {
        if (producer == VERSION_2) {
            epochs[producer]++;
            sequences[producer] = 0;
        }
        append(MemoryRecords.withEndTransactionMarker(clock.milliseconds(), producer, epochs[producer], new EndTransactionMarker(result, 0)),
            AppendOrigin.COORDINATOR, producer);
        inTransaction[producer] = false;
    }

    private void append(MemoryRecords batch, AppendOrigin origin, int producer) {
        StorageRelease.appendAsLeader(log, batch, leaderEpoch, origin, VerificationGuard.SENTINEL, producer == VERSION_2 ? 2 : 1);
    }
}
