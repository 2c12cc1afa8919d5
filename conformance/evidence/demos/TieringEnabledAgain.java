import harness.Topic;
import harness.Wait;
import java.util.List;
import java.util.Map;
import tiering.Store;
import tiering.TieringScenario;

/**
 * Tiering is switched off and on again while the uploaded records are still on the local disks. In the control, it stays on. See
 * docs/findings/tiering-enabled-again.md.
 */
public final class TieringEnabledAgain extends TieringScenario {
    private static final String PAUSE = "remote.log.copy.disable";

    @Override
    protected void steps() throws Exception {
        Topic bug = tiered("bug", 1, 2);
        Topic control = tiered("control", 1, 2);
        List<Topic> topics = List.of(bug, control);
        for (Topic topic : topics) {
            write(topic, 35);
        }
        for (Topic topic : topics) {
            awaitUpload(topic, 1, 29);
        }

        set(bug, Map.of(TIERING, false, "remote.log.delete.on.disable", true));
        Wait.until("the deletion of the remote segments", () -> Store.segments(bug.name()).isEmpty());
        say("tiering is off");
        control(read(bug));

        bug.set(TIERING, true);
        for (Topic topic : topics) {
            write(topic, 10);
        }
        for (Topic topic : topics) {
            expireLocally(topic, 40, 1, 2);
        }
        say("tiering is on again, and local retention has passed");
        judge(control, bug);
        workaround(read(pausedThroughCrash()));
    }

    /** The first records are only in the remote tier, and the leader crashes during the pause. */
    private Topic pausedThroughCrash() throws Exception {
        Topic topic = tiered("workaround", 1, 2);
        write(topic, 35);
        expireLocally(topic, 30, 1, 2);
        set(topic, Map.of(PAUSE, true, "local.retention.bytes", -2));
        write(topic, 10);
        cluster.crash(1);
        write(topic, 10);
        cluster.start(1);
        topic.lead(1, 2);
        say("uploads are paused, and broker 1 leads again after a crash", topic);
        topic.set(PAUSE, false);
        expireLocally(topic, 50, 1, 2);
        return topic;
    }
}
