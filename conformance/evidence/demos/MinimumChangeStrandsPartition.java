import harness.Cluster;
import harness.Scenario;
import harness.Topic;
import java.util.Map;

/**
 * A change of the minimum makes the controller forget who may lead. See docs/findings/minimum-change-strands-partition.md.
 */
public final class MinimumChangeStrandsPartition extends Scenario {
    private static final String MINIMUM = "min.insync.replicas";

    @Override
    protected void run() throws Exception {
        // Broker 4 only passes the operator's requests on.
        cluster.start(1, 2, 3, 4);
        cluster.setFeature(Cluster.ELR, 1);
        Topic bug = cluster.createTopic("bug", Map.of(MINIMUM, 2), 1, 2, 3);
        Topic control = cluster.createTopic("control", Map.of(MINIMUM, 2), 1, 2, 3);
        Topic workaround = cluster.createTopic("workaround", Map.of(MINIMUM, 2), 1, 2, 3);
        workaround.write(1000);
        cluster.stop(3, 2, 1);
        say("all replicas have shut down cleanly", bug);

        bug.set(MINIMUM, 1);
        workaround.set(MINIMUM, 1);
        say("the minimum is lowered, except in the control", bug, control);

        // An unclean election is safe while only the last leader runs.
        cluster.start(1);
        workaround.electUncleanly();
        cluster.start(2, 3);
        reportLeaders(bug, control);
        reportWorkaround(workaround);
    }
}
