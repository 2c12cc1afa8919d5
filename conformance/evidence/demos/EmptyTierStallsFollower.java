import harness.Topic;
import harness.Wait;
import java.util.List;
import tiering.TieringScenario;

/**
 * A broker with KIP-1023 is added to a partition whose log starts above 0, and which has no remote segment. One topic gets
 * tiering only after its log start offset has moved. In the control, the added broker does not have that option. See docs/findings/tiered-offsets.md.
 */
public final class EmptyTierStallsFollower extends TieringScenario {
    @Override
    protected void steps() throws Exception {
        cluster.node(4).set("follower.fetch.last.tiered.offset.enable", true);
        cluster.start(4);
        Topic bug = tiered("bug", 1, 2);
        Topic control = tiered("control", 1, 2);
        Topic enabledLater = create("enabled-later", false, 1, 2);
        List<Topic> topics = List.of(bug, control, enabledLater);
        for (Topic topic : topics) {
            write(topic, 5);
            topic.deleteRecords(3);
        }
        enabledLater.set(TIERING, true);
        bug.reassign(1, 2, 4);
        enabledLater.reassign(1, 2, 4);
        control.reassign(1, 2, 3);
        control(Wait.within(60, () -> control.state().isr().contains(3)), "topic control has " + control.state());

        // Only the logged failure tells a stall from a slow machine.
        String failure = "as the previous remote log segment metadata was not found";
        Wait.until("the first fetches", () -> bug.state().isr().contains(4) || logged(failure).isPresent());
        bug(!Wait.within(15, () -> bug.state().isr().contains(4)), "topic bug has " + bug.state());
        bug(!enabledLater.state().isr().contains(4), "topic enabled-later has " + enabledLater.state());
        for (Topic topic : List.of(bug, enabledLater)) {
            write(topic, 10);
            workaround(Wait.within(60, () -> topic.state().isr().contains(4)), "after an upload, topic " + topic.name() + " has " + topic.state());
        }
    }
}
