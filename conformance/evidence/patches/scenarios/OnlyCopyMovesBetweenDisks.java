import harness.Topic;
import harness.Wait;
import java.util.Map;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Broker 2 truncates a record while it copies its log to another disk. The copy has only records that it must keep.
 */
public final class OnlyCopyMovesBetweenDisks extends OnlyCopy {
    @Override
    protected void run() throws Exception {
        cluster.set("replica.fetch.max.bytes", 1);
        Topic topic = start(1);
        topic.lead(2, 1);
        // With this quota and one batch per fetch, the move does not finish.
        String quota = "replica.alter.log.dirs.io.max.bytes.per.second";
        cluster.configure(ConfigResource.Type.BROKER, "2", quota, 1);
        topic.write(1000);
        var replica = new TopicPartitionReplica(topic.name(), 0, 2);
        cluster.admin().alterReplicaLogDirs(Map.of(replica, cluster.node(2).disk("a").toString())).all().get();
        var logs = cluster.node(2).broker().replicaManager();
        Wait.until("the first copied records", () -> logs.futureLocalLogOrException(topic.partition()).logEndOffset() > 0);
        cluster.network.cutOff(2);
        topic.writeToLeader("unreplicated", "value");
        topic.lead(1, 2);
        Wait.until("the truncation", () -> topic.log(2).orElseThrow().endOffset() == topic.acknowledged());
        say("broker 2 has truncated, and its copy ends at " + logs.futureLocalLogOrException(topic.partition()).logEndOffset());
        cluster.network.reconnect(2);
        cluster.configure(ConfigResource.Type.BROKER, "2", quota, Long.MAX_VALUE);
        topic.awaitDisk(2, "a");
        replaceFirstDisk(topic);
        report(topic);
    }
}
