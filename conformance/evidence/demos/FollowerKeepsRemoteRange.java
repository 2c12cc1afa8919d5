import harness.Topic;
import harness.Wait;
import java.util.List;
import java.util.Map;
import tiering.Store;
import tiering.TieringScenario;

/**
 * Broker 1 has its first segment only in the remote tier, and is a follower when tiering is switched off. It then leads. In the
 * control, it leads throughout. See docs/findings/tiered-offsets.md.
 */
public final class FollowerKeepsRemoteRange extends TieringScenario {
    @Override
    protected void steps() throws Exception {
        Topic bug = withUnevenSegments("bug");
        Topic control = withUnevenSegments("control");
        List<Topic> topics = List.of(bug, control);
        for (Topic topic : topics) {
            topic.set(TIERING, true);
            expireLocally(topic, 10, 1);
        }
        bug.lead(2, 1);
        for (Topic topic : topics) {
            set(topic, Map.of(TIERING, false, "remote.log.delete.on.disable", true));
            Wait.until("the deletion of the remote segments", () -> Store.segments(topic.name()).isEmpty());
        }
        bug.lead(1, 2);
        bug(readFirst(bug));
        control(readFirst(control));

        bug.lead(2, 1);
        bug.lead(2, 3);
        cluster.crash(2);
        say("the former leader was elected, broker 3 has replaced broker 1, and the leader has crashed", bug);
        workaround(read(bug));
    }
}
