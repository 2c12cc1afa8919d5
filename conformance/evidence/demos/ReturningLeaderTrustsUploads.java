import harness.Topic;
import harness.Wait;
import java.util.List;
import tiering.Store;
import tiering.TieringScenario;

/**
 * An empty replica is elected uncleanly, and deletes the remote segments. The first leader then returns with all records. In the
 * control, nobody leads in between. If the release has KIP-1023, a new replica with it is added too. See docs/findings/tiered-offsets.md.
 */
public final class ReturningLeaderTrustsUploads extends TieringScenario {
    private static final String LAST_TIERED = "follower.fetch.last.tiered.offset.enable";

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
        if (cluster.node(1).broker().config().values().containsKey(LAST_TIERED)) {
            addReplica(bug, control);
        }

        for (Topic topic : topics) {
            write(topic, 10);
            expireLocally(topic, 30, 1);
        }
        judge(control, bug);
    }

    /** The new replica is told to start after a deleted segment. */
    private void addReplica(Topic bug, Topic control) throws Exception {
        cluster.node(4).set(LAST_TIERED, true);
        cluster.start(4);
        awaitUpload(bug, 1, 19);
        for (Topic topic : List.of(bug, control)) {
            // A replica skips the uploads only if the leader cannot serve offset 0 from its disk.
            excuseBelow(topic, topic.deleteRecords(5));
            topic.reassign(1, 2, 4);
        }
        control(Wait.within(60, () -> control.state().isr().contains(4)), "topic control has " + control.state());
        // Only the logged failure tells a stall from a slow machine.
        String failure = "from remote store for partition: " + bug.partition();
        Wait.until("the first fetches", () -> bug.state().isr().contains(4) || logged(failure).isPresent());
        bug(!Wait.within(15, () -> bug.state().isr().contains(4)), "topic bug has " + bug.state());
    }
}
