import harness.Cluster;
import harness.Scenario;
import harness.Topic;
import java.util.Map;

/**
 * A new minimum clears the ELR, so the loss of one disk loses every record. See
 * docs/findings/minimum-change-forgets-replica.md.
 */
public final class MinimumChangeForgetsReplica extends Scenario {
    private static final String MINIMUM = "min.insync.replicas";

    @Override
    protected void run() throws Exception {
        // Broker 4 only passes the operator's requests on.
        cluster.start(1, 2, 3, 4);
        cluster.setFeature(Cluster.ELR, 1);
        Topic bug = cluster.createTopic("bug", Map.of(MINIMUM, 2), 1, 2, 3);
        Topic control = cluster.createTopic("control", Map.of(MINIMUM, 2), 1, 2, 3);
        bug.write(1000);
        control.write(1000);
        cluster.stop(3, 2);
        bug.set(MINIMUM, 3);
        say("the followers are down, and the minimum is raised, except in the control", bug, control);

        cluster.stop(1);
        cluster.node(1).replaceDisk("a");
        cluster.start(1);
        bug.awaitDisk(1, "a");
        say("the leader is back with a new disk", bug, control);

        cluster.start(2, 3);
        bug.awaitIsr(1, 2, 3);
        control.awaitIsr(1, 2, 3);
        say("the followers are back", bug, control);
        reportLosses(bug, control);
    }
}
