import groups.GroupScenario;
import groups.RawMember;
import org.apache.kafka.common.config.ConfigResource;

/** A member leaves and rejoins within the assignment interval, and gets its old epoch. Its delayed commit then overwrites the new owner's. */
public final class CommitAfterRejoin extends GroupScenario {
    private static final String INTERVAL = "group.consumer.assignment.interval.ms";

    @Override
    protected void run() throws Exception {
        // The default of 1 s leaves a loaded machine too little time.
        cluster.set(INTERVAL, 4000);
        start(1);
        commit("load-the-coordinator");
        long offset = rejoin("control", false);
        control(offset == 100, "after a rejoin outside the interval, the offset is " + offset);
        offset = rejoin("rejoin", true);
        bug(offset < 100, "after a rejoin within it, the offset is " + offset + ", although the new owner committed 100");

        cluster.configure(ConfigResource.Type.BROKER, "", INTERVAL, 0);
        offset = rejoin("no-interval", true);
        workaround(offset == 100, "without an interval, the offset is " + offset);
    }

    private long rejoin(String group, boolean atOnce) throws Exception {
        RawMember a = new RawMember(cluster, group, "a").heartbeat("u").await(1);
        int oldEpoch = a.epoch();
        RawMember b = new RawMember(cluster, group, "b").heartbeat("u");
        a.leave();
        if (atOnce) {
            say("a rejoins with topic v, and gets epoch " + a.heartbeat("v").epoch() + "; it had " + oldEpoch);
        }
        b.await(1);
        if (!atOnce) {
            a.heartbeat("v");
        }
        say("b commits 100: " + b.commit(b.epoch(), U0, 100) + "; a's delayed commit of 50: " + a.commit(oldEpoch, U0, 50));
        return committed(group, U0);
    }
}
