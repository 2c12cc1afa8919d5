import harness.Topic;
import harness.Wait;
import java.util.List;
import tiering.TieringScenario;

/**
 * A broker with KIP-1023 is added to an idle partition, whose records have all passed local.retention.ms. In the control, the added
 * broker does not have that option. See docs/findings/tiered-offsets.md.
 */
public final class FullTierStallsFollower extends TieringScenario {
    @Override
    protected void steps() throws Exception {
        cluster.node(4).set("follower.fetch.last.tiered.offset.enable", true);
        cluster.start(4);
        Topic bug = tiered("bug", 1, 2);
        Topic control = tiered("control", 1, 2);
        List<Topic> topics = List.of(bug, control);
        for (Topic topic : topics) {
            write(topic, 5);
            // Kafka closes an expired active segment, so that it can be uploaded.
            topic.set("local.retention.ms", 1);
        }
        for (Topic topic : topics) {
            expireLocally(topic, 5, 1);
            topic.set("local.retention.ms", 3_600_000);
        }
        bug.reassign(1, 2, 4);
        control.reassign(1, 2, 3);
        control(Wait.within(60, () -> control.state().isr().contains(3)), "topic control has " + control.state());

        // Only the logged failure tells a stall from a slow machine.
        String failure = "the leader does not know the earliest pending upload offset";
        Wait.until("the first fetches", () -> bug.state().isr().contains(4) || logged(failure).isPresent());
        bug(!Wait.within(15, () -> bug.state().isr().contains(4)), "topic bug has " + bug.state());
        write(bug, 1);
        workaround(Wait.within(60, () -> bug.state().isr().contains(4)), "after a write, topic bug has " + bug.state());
    }
}
