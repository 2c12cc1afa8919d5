import harness.Cluster;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.ElectionType;

/**
 * A partition that lost its leader before ELR was switched on has no last known leader. See
 * docs/findings/elr-on-strands-partition.md.
 */
public final class ElrOnStrandsPartition extends Scenario {
    private static final String MINIMUM = "min.insync.replicas";

    @Override
    protected void run() throws Exception {
        // Broker 4 only passes the operator's requests on.
        cluster.start(1, 2, 3, 4);
        cluster.setFeature(Cluster.ELR, 0);
        Topic bug = cluster.createTopic("bug", Map.of(MINIMUM, 2), 1, 3);
        // The control's last leader shuts down cleanly.
        Topic control = cluster.createTopic("control", Map.of(MINIMUM, 2), 2, 3);
        Topic workaround = cluster.createTopic("workaround", Map.of(MINIMUM, 2), 1, 3);
        workaround.write(1000);
        cluster.stop(3, 2);
        cluster.crash(1);
        cluster.setFeature(Cluster.ELR, 1);
        say("all replicas are down, broker 1 after a crash, and ELR is switched on", bug, control);

        // An unclean election chooses the first running replica, which is the last leader here.
        cluster.start(1, 2, 3);
        reportLeaders(bug, control);
        cluster.admin().electLeaders(ElectionType.UNCLEAN, Set.of(workaround.partition())).partitions().get();
        if (Wait.within(30, () -> workaround.state().leader() >= 0)) {
            reportWorkaround(workaround);
        } else {
            workaround(false, "after an unclean election, topic workaround has " + workaround.state());
        }
    }
}
