import harness.Cluster;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.util.List;
import java.util.Map;

/** An election from the ELR does not complete a reassignment. See docs/findings/reassignment-waits-after-election.md. */
public final class ReassignmentWaitsAfterElection extends Scenario {
    private static final String MINIMUM = "min.insync.replicas";

    @Override
    protected void run() throws Exception {
        // Broker 4 only passes the operator's requests on.
        cluster.start(1, 2, 3, 4);
        cluster.setFeature(Cluster.ELR, 1);
        Topic bug = cluster.createTopic("bug", Map.of(MINIMUM, 2), 1, 2, 3);
        Topic control = cluster.createTopic("control", Map.of(MINIMUM, 2), 1, 2, 3);
        cluster.stop(3, 2, 1);
        bug.reassign(1);
        say("all replicas are down, and the partition is reassigned to [1]", bug);

        cluster.start(1);
        control.reassign(1);
        bug(!Wait.within(10, () -> isComplete(bug)), "broker 1 is back: " + bug.state());
        control(isComplete(control), "reassigned after the election: " + control.state());
        bug.reassign(1);
        workaround(isComplete(bug), "reassigned again: " + bug.state());
    }

    private static boolean isComplete(Topic topic) throws Exception {
        return topic.state().replicas().equals(List.of(1));
    }
}
