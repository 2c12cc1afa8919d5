import groups.GroupScenario;
import groups.RawMember;
import harness.Wait;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.FencedMemberEpochException;
import org.apache.kafka.coordinator.group.api.assignor.GroupAssignment;
import org.apache.kafka.coordinator.group.api.assignor.GroupSpec;
import org.apache.kafka.coordinator.group.api.assignor.SubscribedTopicDescriber;
import org.apache.kafka.coordinator.group.assignor.UniformAssignor;

/**
 * A member keeps or regains an old epoch while the assignor runs in the background, although the assignment interval is 0.
 * Kafka 4.4.0 computes the target within the heartbeat, and shows none of these harms. The control switches the offloading off.
 */
public final class AssignorInBackground extends GroupScenario {
    private static final String SESSION_TIMEOUT = "consumer.session.timeout.ms";

    /** A run in the background waits until this completes. */
    private static volatile CompletableFuture<Void> mayFinish = CompletableFuture.completedFuture(null);

    /** Kafka's default assignor, whose run in the background can be delayed. */
    public static final class SlowAssignor extends UniformAssignor {
        @Override
        public GroupAssignment assign(GroupSpec group, SubscribedTopicDescriber topics) {
            if (Thread.currentThread().getName().startsWith("group-coordinator-background-")) {
                mayFinish.join();
            }
            return super.assign(group, topics);
        }
    }

    private record Outcome(boolean isHarmful, String observation) {}

    private interface Report {
        void accept(Outcome outcome);
    }

    @Override
    protected void run() throws Exception {
        cluster.set("group.consumer.assignment.interval.ms", 0);
        cluster.node(1).set("group.consumer.assignors", SlowAssignor.class.getName());
        start(1);
        commit("load-the-coordinator");
        runAll("default", outcome -> bug(outcome.isHarmful(), outcome.observation()));
        cluster.configure(ConfigResource.Type.BROKER, "", "group.consumer.assignor.offload.enable", false);
        runAll("control", outcome -> control(!outcome.isHarmful(), outcome.observation()));
    }

    private void runAll(String prefix, Report report) throws Exception {
        report.accept(rejoinAfterLeave(prefix + "-leave"));
        report.accept(rejoinAfterSessionTimeout(prefix + "-timeout"));
        report.accept(unsubscribe(prefix + "-unsubscribe"));
        report.accept(lateJoin(prefix + "-late-join"));
    }

    /** This needs no slow assignor, because the rejoin itself starts the run. */
    private Outcome rejoinAfterLeave(String group) throws Exception {
        RawMember a = owner(group);
        RawMember b = secondMember(group, a);
        int oldEpoch = a.epoch();
        a.leave();
        a.heartbeat("v");
        return commitLate("a leave and a rejoin", group, a, oldEpoch, b);
    }

    /** This needs no slow assignor either. */
    private Outcome rejoinAfterSessionTimeout(String group) throws Exception {
        // Only a gets the short session timeout, so that b can stay silent until a has rejoined.
        cluster.configure(ConfigResource.Type.GROUP, group, SESSION_TIMEOUT, 60_000);
        RawMember a = owner(group);
        RawMember b = secondMember(group, a);
        cluster.configure(ConfigResource.Type.GROUP, group, SESSION_TIMEOUT, null);
        int oldEpoch = a.heartbeat().epoch();
        Wait.until("the session timeout of a", () -> describe(group).members().size() == 1);
        RawMember returned = new RawMember(cluster, group, "a").heartbeat("v");
        return commitLate("a session timeout and a rejoin", group, returned, oldEpoch, b);
    }

    private Outcome unsubscribe(String group) throws Exception {
        RawMember a = owner(group);
        RawMember b = secondMember(group, a);
        int oldEpoch = a.epoch();
        mayFinish = new CompletableFuture<>();
        a.heartbeat("v").heartbeat();
        mayFinish.complete(null);
        return commitLate("a change of subscription", group, a, oldEpoch, b);
    }

    /** Like the Java client, the member sends its subscription only when that changes, and when it rejoins. */
    private Outcome lateJoin(String group) throws Exception {
        RawMember a = owner(group);
        mayFinish = new CompletableFuture<>();
        a.heartbeat("u", "v");
        // A copy of a's first request arrives late, and nobody reads its response.
        new RawMember(cluster, group, "a").heartbeat("u");
        mayFinish.complete(null);
        try {
            awaitStable(group, a);
        } catch (FencedMemberEpochException fenced) {
            a = new RawMember(cluster, group, "a").heartbeat("u", "v");
            awaitStable(group, a);
        }
        return new Outcome(a.partitions() < 2, "after a late join, the group is stable, and a owns " + a.partitions() + " of its 2 partitions");
    }

    /** Returns member a, which owns u-0. */
    private RawMember owner(String group) throws Exception {
        return new RawMember(cluster, group, "a").heartbeat("u").await(1).heartbeat();
    }

    /** Returns member b, which also subscribes to u, and has the same epoch as a. */
    private RawMember secondMember(String group, RawMember a) throws Exception {
        RawMember b = new RawMember(cluster, group, "b").heartbeat("u");
        awaitStable(group, a, b);
        return b;
    }

    private void awaitStable(String group, RawMember... members) throws Exception {
        Wait.until("a stable group", () -> {
            for (RawMember member : members) {
                member.heartbeat();
            }
            return describe(group).groupState() == GroupState.STABLE;
        });
    }

    private Outcome commitLate(String events, String group, RawMember a, int oldEpoch, RawMember b) throws Exception {
        b.await(1);
        say("a has epoch " + a.epoch() + ", and had " + oldEpoch + "; b commits 100: " + b.commit(b.epoch(), U0, 100)
                + "; a's delayed commit of 50: " + a.commit(oldEpoch, U0, 50));
        long offset = committed(group, U0);
        return new Outcome(offset != 100, "after " + events + ", the offset is " + offset + "; the new owner committed 100");
    }
}
