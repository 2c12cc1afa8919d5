import harness.Network.Hold;
import harness.Scenario;
import harness.Topic;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A reassignment whose target changes ends with the wrong replicas, or never. See docs/findings/changed-reassignment.md. */
public final class ChangedReassignment extends Scenario {
    @Override
    protected void run() throws Exception {
        cluster.start(1, 2, 3, 4, 5);
        Topic control = cluster.createTopic("control", Map.of(), 1, 2, 3);
        Topic back = cluster.createTopic("back", Map.of(), 1, 2, 3);
        Topic grown = cluster.createTopic("grown", Map.of(), 1, 2, 3);
        Topic cancelled = cluster.createTopic("cancelled", Map.of(), 1, 2, 3);
        Topic workaround = cluster.createTopic("workaround", Map.of(), 1, 2, 3);
        // Held fetches stand for copies that take long.
        List<Hold> copies = List.of(cluster.holdFetches(4), cluster.holdFetches(5));
        for (Topic topic : List.of(control, back, grown, cancelled, workaround)) {
            topic.reassign(1, 2, 4);
        }
        say("each topic is being reassigned from [1, 2, 3] to [1, 2, 4]", control);

        back.reassign(1, 2, 3);
        grown.reassign(1, 2, 3, 4);
        cancelled.reassign(1, 2, 5);
        cancelled.cancelReassignment();
        workaround.cancelReassignment();
        workaround.reassign(1, 2, 3, 4);
        copies.forEach(Hold::drop);

        bug(!endsWith(back, 1, 2, 3), "reassigned back to [1, 2, 3]: " + back.state());
        bug(!endsWith(grown, 1, 2, 3, 4), "reassigned to [1, 2, 3, 4]: " + grown.state());
        bug(!endsWith(cancelled, 1, 2, 3), "reassigned to [1, 2, 5], and cancelled: " + cancelled.state());
        control(endsWith(control, 1, 2, 4), "left alone: " + control.state());
        workaround(endsWith(workaround, 1, 2, 3, 4), "cancelled, and reassigned to [1, 2, 3, 4]: " + workaround.state());
    }

    /** The controller completes a reassignment in the same step in which the last replica joins the ISR. */
    private static boolean endsWith(Topic topic, Integer... replicas) throws Exception {
        topic.await("a full ISR", state -> state.isr().containsAll(state.replicas()));
        return Set.copyOf(topic.state().replicas()).equals(Set.of(replicas));
    }
}
