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
        Topic workaround = tiered("workaround", 1, 2);
        List<Topic> topics = List.of(bug, control, workaround);
        for (Topic topic : topics) {
            write(topic, 35);
        }
        for (Topic topic : topics) {
            awaitUpload(topic, 1, 29);
        }

        set(bug, Map.of(TIERING, false, "remote.log.delete.on.disable", true));
        workaround.set(PAUSE, true);
        Wait.until("the deletion of the remote segments", () -> Store.segments(bug.name()).isEmpty());
        say("tiering is off");
        control(read(bug));

        bug.set(TIERING, true);
        workaround.set(PAUSE, false);
        for (Topic topic : topics) {
            write(topic, 10);
        }
        for (Topic topic : topics) {
            expireLocally(topic, 40, 1, 2);
        }
        say("tiering is on again, and local retention has passed");
        judge(control, bug);
        workaround(read(workaround));
    }
}
