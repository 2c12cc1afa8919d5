import harness.Cluster;
import harness.Scenario;
import harness.Topic;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * Partition 1 has three replicas, but partition 0 has only one. The controller then keeps no ELR for partition 1, so the loss of
 * one log loses every record. In the control, partition 0 itself has the records. See docs/findings/minimum-of-partition-zero.md.
 */
public final class MinimumOfPartitionZero extends Scenario {
    @Override
    protected void run() throws Exception {
        // Broker 4 passes the operator's requests on while the others are down.
        cluster.start(1, 2, 3, 4);
        cluster.setFeature(Cluster.ELR, 1);
        Topic bug = withThreeReplicas("bug", 1);
        Topic control = withThreeReplicas("control", 0);
        Topic workaround = withThreeReplicas("workaround", 1);
        Topic late = withThreeReplicas("late", 1);
        addReplicaOfPartitionZero(workaround, 2);
        cluster.stop(3, 2);
        addReplicaOfPartitionZero(late, 4);
        cluster.stop(Cluster.CONTROLLER);
        cluster.start();
        say("the followers are down, topic late got the workaround only then, and the controller has restarted",
                bug, control, workaround, late);

        List<Path> folders = Stream.of(bug, control, workaround, late).map(topic -> topic.log(1).orElseThrow().folder()).toList();
        cluster.crash(1);
        for (Path folder : folders) {
            Files.write(folder.resolve("00000000000000000000.log"), new byte[0]);
        }
        cluster.start(1);
        say("the leader is back after a crash, without its unflushed records", bug, control, workaround);

        cluster.start(2, 3);
        for (Topic topic : List.of(bug, control, workaround, late)) {
            topic.awaitIsr(1, 2, 3);
        }
        say("the followers are back", bug, control, workaround);
        reportLosses(bug, control, workaround);
        int lost = late.lost();
        bug(lost > 0, "topic late has lost " + lost + " of " + late.acknowledged() + " acknowledged records");
    }

    private void addReplicaOfPartitionZero(Topic topic, int broker) throws Exception {
        Topic zero = cluster.topic(topic.name());
        zero.reassign(1, broker);
        zero.awaitIsr(1, broker);
    }

    /** Creates two partitions with one replica each, and raises the replication factor of only one. */
    private Topic withThreeReplicas(String name, int index) throws Exception {
        NewTopic request = new NewTopic(name, Map.of(0, List.of(1), 1, List.of(1))).configs(Map.of("min.insync.replicas", "2"));
        cluster.admin().createTopics(List.of(request)).all().get();
        cluster.awaitMetadata();
        Topic partition = new Topic(cluster, name, index);
        partition.reassign(1, 2, 3);
        partition.awaitIsr(1, 2, 3);
        partition.write(1000);
        return partition;
    }
}
