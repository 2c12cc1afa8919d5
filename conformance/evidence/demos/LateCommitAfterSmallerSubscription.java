import groups.GroupScenario;
import groups.RawMember;

/** A member releases one partition and unsubscribes from another topic, so it keeps its epoch. In the control, it keeps its subscription. */
public final class LateCommitAfterSmallerSubscription extends GroupScenario {
    @Override
    protected void run() throws Exception {
        // The default of 1 s leaves a loaded machine too little time.
        cluster.set("group.consumer.assignment.interval.ms", 4000);
        start(1);
        commit("load-the-coordinator");
        long offset = handOver("control", false);
        control(offset == 100, "with the same subscription, the offset is " + offset);
        offset = handOver("smaller", true);
        bug(offset < 100, "with a smaller one, the offset is " + offset + ", although the new owner committed 100");
    }

    private long handOver(String group, boolean unsubscribes) throws Exception {
        RawMember a = new RawMember(cluster, group, "a").heartbeat("u", "v").await(2).heartbeat();
        int oldEpoch = a.epoch();
        RawMember b = new RawMember(cluster, group, "b").heartbeat("u");
        a.await(1);
        if (unsubscribes) {
            a.heartbeat("u");
        } else {
            a.heartbeat();
        }
        say("a has released u-0, and has epoch " + a.epoch() + "; it had " + oldEpoch);
        b.await(1);
        say("b commits 100: " + b.commit(b.epoch(), U0, 100) + "; a's delayed commit of 50: " + a.commit(oldEpoch, U0, 50));
        return committed(group, U0);
    }
}
