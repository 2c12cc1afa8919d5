import harness.Topic;
import harness.Wait;
import java.util.List;
import tiering.Store;
import tiering.TieringScenario;

/**
 * An empty replica is elected uncleanly, and deletes the remote segments. The first leader then returns with all records. In the
 * control, nobody leads in between. See docs/findings/tiered-offsets.md.
 */
public final class ReturningLeaderTrustsUploads extends TieringScenario {
    @Override
    protected void steps() throws Exception {
        Topic bug = tiered("bug", 1, 2);
        Topic control = tiered("control", 1, 2);
        List<Topic> topics = List.of(bug, control);
        cluster.stop(2);
        for (Topic topic : topics) {
            write(topic, 25);
            awaitUpload(topic, 1, 19);
        }
        cluster.stop(1);
        cluster.start(2);
        bug.electUncleanly();
        Wait.until("the deletion of the remote segments", () -> Store.segments(bug.name()).isEmpty());
        cluster.stop(2);
        cluster.start(1);
        for (Topic topic : topics) {
            topic.electUncleanly();
        }
        say("broker 1 leads again", bug, control);
        control(read(bug));

        for (Topic topic : topics) {
            write(topic, 10);
            expireLocally(topic, 30, 1);
        }
        judge(control, bug);
    }
}
