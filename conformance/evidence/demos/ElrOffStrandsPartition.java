import harness.Cluster;
import harness.Scenario;
import harness.Topic;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.ElectionType;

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
        Topic workaround = cluster.createTopic("workaround", Map.of(MINIMUM, 2), 1, 3, 2);
        cluster.stop(3);
        workaround.write(1000);
        cluster.stop(2, 1);
        cluster.setFeature(Cluster.ELR, 0);
        say("all replicas have shut down cleanly, and ELR is off", bug, control);

        cluster.start(3);
        say("broker 3 is back", bug, control);

        cluster.start(1, 2);
        reportLeaders(bug, control);

        // Broker 1 crashes just before the election. If broker 3 still ran, it would be elected without the records.
        cluster.stop(3, 2);
        cluster.crash(1);
        cluster.admin().electLeaders(ElectionType.UNCLEAN, Set.of(workaround.partition())).partitions().get();
        say("the operator has stopped brokers 2 and 3, and broker 1 has crashed before the unclean election", workaround);
        cluster.start(1);
        workaround.electUncleanly();
        cluster.start(2, 3);
        workaround.awaitIsr(1, 2, 3);
        reportWorkaround(workaround);
    }
}
