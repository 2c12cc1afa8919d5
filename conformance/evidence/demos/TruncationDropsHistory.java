import harness.Topic;
import harness.Wait;
import java.util.List;
import tiering.Store;
import tiering.TieringScenario;

/**
 * After an unclean election, the former leader truncates to an offset below its local segments, and later leads again. In the
 * control, it still has those segments. See docs/findings/tiered-offsets.md.
 */
public final class TruncationDropsHistory extends TieringScenario {
    @Override
    protected void steps() throws Exception {
        Topic bug = tiered("bug", 1, 2);
        Topic control = tiered("control", 1, 2);
        List<Topic> topics = List.of(bug, control);
        for (Topic topic : topics) {
            write(topic, 25);
        }
        cluster.stop(2);
        for (Topic topic : topics) {
            write(topic, 20);
            awaitUpload(topic, 1, 39);
        }
        expireLocally(bug, 40, 1);
        cluster.stop(1);
        cluster.start(2);
        for (Topic topic : topics) {
            topic.electUncleanly();
            excuseFrom(topic, 25);
            write(topic, 3);
        }
        control(read(bug));

        cluster.start(1);
        for (Topic topic : topics) {
            topic.lead(1, 2);
        }
        Wait.within(15, () -> !Store.segments(bug.name()).contains("10-19"));
        judge(control, bug);
    }
}
