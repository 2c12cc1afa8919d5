package fencepost.kafka.histories;

/**
 * One step of a history. A step that does not apply does nothing, so every subsequence of a history is a history.
 *
 * @param seat the client's place. A process that restarts there has a new member id, and the same instance id.
 * @param choice selects among the step's variants. 0 is the simplest.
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

    /** True if this bit of the choice is set. */
    boolean has(int bit) {
        return (choice >> bit & 1) == 1;
    }
}
