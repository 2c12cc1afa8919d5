import harness.Cluster;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource.Type;

/**
 * Confirms the precedence that {@code findings} assumes (model/src/settings/precedence.rs), on a cluster with a separate controller.
 * It reports a bug if Kafka differs, so run it with {@code --expect-fixed}.
 */
public class Precedence extends Scenario {
    private static final String UNCLEAN = "unclean.leader.election.enable";
    private static final String MINIMUM = "min.insync.replicas";

    /** A broker's setting, a topic's name for it, and its values in the file, for the cluster, for broker 1 and for a topic. */
    private record Layers(String key, String topicKey, String file, String cluster, String broker, String topic) {}

    private static final List<Layers> DYNAMIC = List.of(
            new Layers(MINIMUM, MINIMUM, "2", "3", "4", "1"),
            new Layers("log.cleanup.policy", "cleanup.policy", "delete", "compact", "delete", "compact"),
            new Layers("log.retention.bytes", "retention.bytes", "1000001", "1000002", "1000003", "1000004"),
            new Layers("log.cleaner.delete.retention.ms", "delete.retention.ms", "1", "2", "3", "4"),
            new Layers("log.cleaner.max.compaction.lag.ms", "max.compaction.lag.ms", "1000001", "1000002", "1000003", "1000004"),
            new Layers("log.cleaner.min.compaction.lag.ms", "min.compaction.lag.ms", "1", "2", "3", "4"),
            new Layers("log.cleaner.threads", null, "1", "2", "1", null),
            new Layers("log.cleaner.dedupe.buffer.size", null, "3000001", "3000002", "3000003", null),
            new Layers("producer.id.expiration.ms", null, "1000001", "1000002", "1000003", null),
            new Layers("transaction.partition.verification.enable", null, "true", "false", "true", null),
            new Layers("follower.fetch.last.tiered.offset.enable", null, "false", "true", "false", null),
            new Layers("group.consumer.assignment.interval.ms", null, "1", "2", "3", null));

    /** The settings that only a file can set, each with a value that no file has. */
    private static final Map<String, String> STATIC = Map.of(
            "log.dirs", "a,b",
            "log.cleaner.enable", "false",
            "remote.log.storage.system.enable", "true",
            "replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector",
            "group.coordinator.rebalance.protocols", "classic",
            "auto.leader.rebalance.enable", "true",
            "default.replication.factor", "1");

    @Override
    protected void run() throws Exception {
        for (int broker : List.of(1, 2)) {
            DYNAMIC.forEach(layers -> cluster.node(broker).set(layers.key, layers.file));
            cluster.node(broker).set(UNCLEAN, true);
            cluster.node(broker).set("default.replication.factor", 3);
        }
        cluster.node(Cluster.CONTROLLER).set("default.replication.factor", 2);
        cluster.node(Cluster.CONTROLLER).set("auto.leader.rebalance.enable", true);
        cluster.node(Cluster.CONTROLLER).set("leader.imbalance.check.interval.seconds", 1);
        cluster.set("unclean.leader.election.interval.ms", 300);
        cluster.start(1, 2);
        cluster.admin().createTopics(List.of(new NewTopic("t", Optional.of(1), Optional.empty()))).all().get();
        cluster.awaitMetadata();
        Topic topic = cluster.topic("t");
        control(topic.state().replicas().size() == 2, "the controller's file decides default.replication.factor");
        expect("with ELR, the controller's minimum overrides the brokers' files", values(topic, DYNAMIC.get(0)), "1", "1");
        bug(accepts("1", MINIMUM, "3"), "with ELR, a broker cannot have its own minimum");
        cluster.setFeature(Cluster.ELR, 0);
        cluster.configure(Type.BROKER, "", MINIMUM, null);
        brokers(topic);
        elections();
    }

    private void brokers(Topic topic) throws Exception {
        for (Layers layers : DYNAMIC) {
            expect(layers.key + " in the files", values(topic, layers), layers.file, layers.file);
            cluster.configure(Type.BROKER, "", layers.key, layers.cluster);
            expect(layers.key + " for the cluster", values(topic, layers), layers.cluster, layers.cluster);
            cluster.configure(Type.BROKER, "1", layers.key, layers.broker);
            expect(layers.key + " for broker 1", values(topic, layers), layers.broker, layers.cluster);
            if (layers.topicKey != null) {
                topic.set(layers.topicKey, layers.topic);
                expect(layers.key + " for the topic", values(topic, layers), layers.topic, layers.topic);
            }
        }
        for (var setting : STATIC.entrySet()) {
            String key = setting.getKey();
            bug(accepts("", key, setting.getValue()) || accepts("1", key, setting.getValue()), key + " cannot be dynamic");
        }
    }

    /** Each topic has lost its only in-sync replica, and has a stale one. */
    private void elections() throws Exception {
        List<Topic> topics = new ArrayList<>();
        for (String name : List.of("own", "cluster", "file")) {
            topics.add(cluster.createTopic(name, Map.of(UNCLEAN, false, MINIMUM, 1), 2, 1));
        }
        cluster.stop(2);
        cluster.start(2);
        bug(!Wait.within(20, () -> topics.get(0).state().leader() == 2), "the controller's file decides auto.leader.rebalance.enable");
        cluster.stop(1, 2);
        cluster.start(1);
        topics.get(1).set(UNCLEAN, null);
        cluster.configure(Type.BROKER, "1", UNCLEAN, true);
        elects(topics.get(1), false, "a broker's file and its dynamic value have no effect on elections");
        topics.get(0).set(UNCLEAN, true);
        elects(topics.get(0), true, "a topic's value overrides the controller's file");
        cluster.configure(Type.BROKER, "", UNCLEAN, true);
        elects(topics.get(1), true, "the cluster's value overrides the controller's file");
        elects(topics.get(2), false, "a topic's value overrides the cluster's");
        cluster.configure(Type.BROKER, "", UNCLEAN, false);
        cluster.configure(Type.BROKER, "1", UNCLEAN, false);
        cluster.stop(Cluster.CONTROLLER);
        cluster.node(Cluster.CONTROLLER).set(UNCLEAN, true);
        cluster.start();
        Wait.until("the controller", () -> cluster.admin().describeMetadataQuorum().quorumInfo().get() != null);
        topics.get(2).set(UNCLEAN, null);
        elects(topics.get(2), false, "the cluster's value also overrides a controller's file that permits them");
        cluster.configure(Type.BROKER, "", UNCLEAN, null);
        elects(topics.get(2), true, "the controller's file decides, although the broker describes " + topics.get(2).setting(UNCLEAN));
    }

    private void elects(Topic topic, boolean expected, String claim) throws Exception {
        bug(Wait.within(expected ? 20 : 3, () -> topic.state().leader() >= 0) != expected, claim);
    }

    /** The values that the two brokers use, which for a topic's setting are those of their logs. */
    private List<String> values(Topic topic, Layers layers) {
        return List.of(1, 2).stream().map(id -> cluster.node(id).broker()).map(broker -> layers.topicKey == null
                ? broker.config().values().get(layers.key)
                : broker.replicaManager().localLog(topic.partition()).get().config().values().get(layers.topicKey))
                .map(value -> value.toString().replaceAll("[\\[\\]]", "")).toList();
    }

    private void expect(String claim, List<String> found, String... expected) {
        bug(!found.equals(List.of(expected)), claim + ": " + found);
    }

    private boolean accepts(String broker, String key, String value) throws Exception {
        try {
            cluster.configure(Type.BROKER, broker, key, value);
            return true;
        } catch (ExecutionException rejected) {
            return false;
        }
    }
}
