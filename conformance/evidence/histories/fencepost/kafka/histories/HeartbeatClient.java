package fencepost.kafka.histories;

import fencepost.kafka.ClusterMetadata;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;

/** What members of consumer groups (KIP-848) and streams groups (KIP-1071) share. {@code A} is an element of an assignment. */
abstract class HeartbeatClient<A> extends Client {
    Set<A> held = Set.of();
    /** The newest assignment that the client received. */
    private Set<A> target;
    private boolean unapplied;
    /** True if the client has applied an assignment since its last heartbeat. */
    boolean unreported;
    /** True if the last heartbeat failed. */
    boolean failed;

    HeartbeatClient(String name, String instanceId, List<String> topics, ClusterMetadata cluster) {
        super(name, instanceId, topics, cluster);
        memberId = name;
    }

    abstract Request heartbeat(int sentEpoch);

    @Override
    void poll() {
        if (unapplied) {
            held = target;
            unapplied = false;
            unreported = true;
        }
    }

    @Override
    Request next() {
        Request request = heartbeat(epoch);
        unreported = false;
        failed = false;
        return request;
    }

    @Override
    Request leave() {
        reset();
        return heartbeat(instanceId == null ? -1 : -2);
    }

    @Override
    void timedOut() {
        super.timedOut();
        failed = true;
    }

    private void reset() {
        epoch = 0;
        held = Set.of();
        target = null;
        unapplied = false;
    }

    /** @param assignment null if the response has none */
    Response response(int sentEpoch, boolean sentFields, short errorCode, int newEpoch, Set<A> assignment) {
        Errors error = Errors.forCode(errorCode);
        boolean routine = !sentFields && error == Errors.NONE && newEpoch == sentEpoch && sentEpoch > 0 && assignment == null;
        return new Response(error, () -> "epoch " + newEpoch + (assignment == null ? "" : ", assigned " + sorted(assignment)), routine, () -> {
            if (sentEpoch >= 0) {
                receive(error, newEpoch, assignment);
            }
        });
    }

    private void receive(Errors error, int newEpoch, Set<A> assignment) {
        failed = error != Errors.NONE;
        switch (error) {
            case NONE -> {
                epoch = newEpoch;
                if (assignment != null && !assignment.equals(target)) {
                    target = assignment;
                    unapplied = true;
                }
            }
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS -> { }
            case FENCED_MEMBER_EPOCH, UNKNOWN_MEMBER_ID -> {
                evictions++;
                reset();
            }
            default -> fatal = error;
        }
    }
}
