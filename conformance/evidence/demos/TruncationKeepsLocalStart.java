import harness.Topic;
import harness.Wait;
import java.util.List;
import tiering.TieringScenario;

/**
 * After an unclean election, the former leader truncates below the offset of an earlier DeleteRecords without a restart, and
 * later leads again. In the control, DeleteRecords has not passed the point of divergence. See docs/findings/tiered-offsets.md.
 */
public final class TruncationKeepsLocalStart extends TieringScenario {
    @Override
    protected void steps() throws Exception {
        Topic bug = tiered("bug", 1, 2);
        Topic control = tiered("control", 1, 2);
        List<Topic> topics = List.of(bug, control);
        for (Topic topic : topics) {
            write(topic, 2);
        }
        cluster.stop(2);
        for (Topic topic : topics) {
            write(topic, 4);
            topic.deleteRecords(topic == bug ? 6 : 2);
        }
        deposeRunningLeader(topics);
        for (Topic topic : topics) {
            excuseBelow(topic, 2);
            excuseFrom(topic, 2);
            topic.awaitIsr(1, 2);
            write(topic, 6);
            topic.lead(1, 2);
        }
        Wait.within(15, () -> bug.log(1).orElseThrow().startOffset() > 2);
        judge(control, bug);
    }
}
