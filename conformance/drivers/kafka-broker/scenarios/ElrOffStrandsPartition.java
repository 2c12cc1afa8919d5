import harness.Cluster;
import harness.Scenario;
import harness.Topic;
import java.util.Map;

/**
 * With ELR off, the controller clears the ELR of a partition that has no ISR. See
 * docs/findings/elr-off-strands-partition.md.
 */
public final class ElrOffStrandsPartition extends Scenario {
    private static final String MINIMUM = "min.insync.replicas";

    @Override
    protected void run() throws Exception {
        // Broker 4 only passes the operator's requests on.
        cluster.start(1, 2, 3, 4);
        cluster.setFeature(Cluster.ELR, 1);
        Topic bug = cluster.createTopic("bug", Map.of(MINIMUM, 2), 1, 2, 3);
        // The first broker to return is in the control's ELR.
        Topic control = cluster.createTopic("control", Map.of(MINIMUM, 2), 1, 3);
        Topic workaround = cluster.createTopic("workaround", Map.of(MINIMUM, 2), 1, 2, 3);
        workaround.write(1000);
        cluster.stop(3, 2, 1);
        cluster.setFeature(Cluster.ELR, 0);
        say("all replicas have shut down cleanly, and ELR is off", bug, control);

        cluster.start(3);
        say("broker 3 is back", bug, control);

        // An unclean election chooses the first running replica, which is the last leader here.
        cluster.start(1, 2);
        workaround.electUncleanly();
        reportLeaders(bug, control);
        reportWorkaround(workaround);
    }
}
