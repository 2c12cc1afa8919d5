import groups.GroupScenario;
import groups.RawMember;

/** A static member leaves and returns, and a commit from its first ownership is accepted again. In the control, it stays. */
public final class StaticReturn extends GroupScenario {
    @Override
    protected void run() throws Exception {
        cluster.set("group.consumer.assignment.interval.ms", 0);
        start(1);
        commit("load-the-coordinator");
        long offset = regain("control", true, false);
        control(offset == 100, "if the member stays, the offset is " + offset);
        offset = regain("static", true, true);
        bug(offset < 100, "after its return, the offset is " + offset + ", although the other owner committed 100");
        offset = regain("dynamic", false, true);
        ruledOut("group.instance.id is unset", offset == 100, "after the return of a dynamic member, the offset is " + offset);
    }

    private long regain(String group, boolean isStatic, boolean returns) throws Exception {
        RawMember a = new RawMember(cluster, group, "a");
        int oldEpoch = (isStatic ? a.asStatic() : a).heartbeat("u").await(1).epoch();
        RawMember b = new RawMember(cluster, group, "b").heartbeat("u");
        a.heartbeat("no-such-topic").await(0).heartbeat();
        b.await(1).commit(b.epoch(), U0, 100);
        b.leave();
        a.heartbeat("u").await(1).heartbeat();
        if (returns) {
            a.leave();
            a.heartbeat("u").await(1);
        }
        say("a owns u-0 again, with epoch " + a.epoch() + "; its commit of 50 from epoch " + oldEpoch + ": " + a.commit(oldEpoch, U0, 50));
        return committed(group, U0);
    }
}
