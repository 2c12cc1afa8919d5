package fencepost.kafka.histories;

import java.util.List;

/**
 * One step of a history. A step that does not apply does nothing, so every subsequence of a history is a history.
 *
 * @param seat the client's place. A process that restarts there has a new member id, and the same instance id.
 * @param choice a random number that decides the step's {@link Chance}s and {@link Pick}s. 0 is the simplest.
 */
record Step(Kind kind, int seat, int choice) {
    static final int SEATS = 3;
    static final int CHOICES = 64;

    /** The weight is relative. A history uses all essential kinds, and a random subset of the others. */
    enum Kind {
        START_CLASSIC(3), START_CONSUMER(3), START_STREAMS(2),
        /** The client applies its assignment, and sends its next request. */
        POLL(12, true),
        /** The client sends its next request, but its application is busy. */
        HEARTBEAT(6),
        /** All clients poll for some rounds. */
        RUN(10, true),
        SUBSCRIBE(8), UNSUBSCRIBE(2), CLOSE(2, true), CLOSE_ALL(1), CRASH(1),
        /** The others run for longer than the timeouts, while this client is silent or does not apply its assignment. */
        PAUSE(2),
        /** The next request stays in the network. The client waits for it, or times out. */
        DELAY(6),
        /** A delayed request arrives. */
        DELIVER(3, true),
        LOSE_RESPONSE(3), COMMIT(6), TRANSACTIONAL_COMMIT(4), END_TRANSACTION(3, true),
        ADMIN_COMMIT(3), DELETE_OFFSETS(1), DELETE_GROUP(1), REMOVE_MEMBER(1), RETENTION_PASSES(1),
        ADD_PARTITION(2), DELETE_OR_CREATE_TOPIC(2),
        FAIL_OVER(4), COMPACT(3), STOP_REPLICATION(2), REJECT_WRITE(2), RECOVER(4, true);

        final int weight;
        final boolean essential;

        Kind(int weight) {
            this(weight, false);
        }

        Kind(int weight, boolean essential) {
            this.weight = weight;
            this.essential = essential;
        }
    }

    /**
     * A variation that a step has in {@code cases} out of {@code outOf} cases. It reads the choice from {@code firstBit} on,
     * so changing a row changes the history of every seed.
     */
    enum Chance {
        // A client starts.
        STATIC_MEMBER(1, 2, 0),
        STATIC_STREAMS_MEMBER(1, 4, 0),
        PREFERS_ROUND_ROBIN(1, 2, 3),
        PREDECESSOR_CRASHES(1, 2, 5),
        // DELAY.
        WAITS_FOR_RESPONSE(1, 4, 0),
        APPLICATION_IS_BUSY(1, 2, 2),
        // PAUSE.
        KEEPS_SENDING_HEARTBEATS(1, 2, 0),
        // UNSUBSCRIBE and CLOSE.
        LEAVE_IS_DELAYED(1, 8, 0),
        // A client's commit, and the end of its transaction.
        COMMIT_IS_DELAYED(3, 8, 0),
        COMMITS_ALL_PARTITIONS(1, 2, 3),
        ABORTS(1, 2, 0),
        // FAIL_OVER.
        KEEPS_UNREPLICATED_RECORDS(1, 2, 0),
        LOADS_SLOWLY(1, 4, 1),
        // COMPACT.
        REMOVES_TOMBSTONES(1, 2, 0);

        private final int cases;
        private final int outOf;
        private final int firstBit;

        Chance(int cases, int outOf, int firstBit) {
            this.cases = cases;
            this.outOf = outOf;
            this.firstBit = firstBit;
        }
    }

    /** A selection from a list whose first item is the simplest. Like a {@link Chance}, it reads the choice from {@code firstBit} on. */
    enum Pick {
        FIRST_SUBSCRIPTION(1),
        CONSUMER_STYLE(3),
        NEW_SUBSCRIPTION(0),
        DELAYED_REQUEST(0),
        ROUNDS(0),
        COMMITTED_PARTITION(4),
        TOPIC(0),
        COMPACTED_QUARTERS(1);

        private final int firstBit;

        Pick(int firstBit) {
            this.firstBit = firstBit;
        }
    }

    /** The highest values count, so that a choice of 0 has no variation. */
    boolean has(Chance chance) {
        return (choice >> chance.firstBit) % chance.outOf >= chance.outOf - chance.cases;
    }

    <T> T pick(Pick pick, List<T> items) {
        return items.get((choice >> pick.firstBit) % items.size());
    }
}
