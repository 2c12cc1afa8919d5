import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AlterPartitionRequest;
import org.apache.kafka.common.requests.AlterPartitionResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;

/**
 * Operates a cluster in which only some nodes have a fix. Stock Kafka passes every step. After each, all nodes must agree on the
 * partition's record, the ISR must fill again, and each key must have its last acknowledged value.
 *
 * <p>The arguments are a folder, the patch's class path, and the patched nodes. The controller is node 0. It changes sides once,
 * so each side also continues the other's metadata log. The exit code is 0 if every step passes.
 */
public final class RollingUpgrade {
    private static final String MINIMUM = "min.insync.replicas";
    /** Broker 1 leads the first topic of each pair and broker 2 the second, so each side follows the other. */
    private static final List<String> PLAIN = List.of("plain-1", "plain-2");
    private static final List<String> COMPACTED = List.of("compacted-1", "compacted-2");
    private static final String MOVED = "moved";
    private static final String OFFLINE = "offline";

    private final MixedCluster cluster;
    private final Map<String, Object> client;
    private final Admin admin;
    private final KafkaProducer<String, String> producer;
    private final Map<String, Map<String, String>> acknowledged = new HashMap<>();
    private int writes;

    private RollingUpgrade(MixedCluster cluster) {
        this.cluster = cluster;
        client = Map.of("bootstrap.servers", MixedCluster.HOST + ":" + cluster.port(MixedCluster.GATEWAY), "enable.metrics.push", false);
        admin = Admin.create(client);
        producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
    }

    private void run() throws Exception {
        for (int leader = 1; leader <= 2; leader++) {
            create(PLAIN.get(leader - 1), Map.of(), leader, 3 - leader, 3);
            create(COMPACTED.get(leader - 1), Map.of("cleanup.policy", "compact", "segment.ms", "1", "min.cleanable.dirty.ratio", "0"),
                    leader, 3 - leader);
        }
        create(MOVED, Map.of(), 1, 2);
        create(OFFLINE, Map.of(MINIMUM, "2"), 3, 4);

        System.out.println("the minimum changes, and a follower restarts");
        for (String topic : PLAIN) {
            setMinimum(ConfigResource.Type.TOPIC, topic, 2);
        }
        setMinimum(ConfigResource.Type.BROKER, "", 1);
        cluster.stop(3);
        System.out.println("while it is down, the controller rejects it for an ISR, and the log start passes its log");
        for (String topic : PLAIN) {
            awaitIsr(topic, 1, 2);
            proposeFencedFollower(topic);
        }
        admin.deleteRecords(Map.of(partition(PLAIN.get(0)), RecordsToDelete.beforeOffset(-1))).all().get();
        acknowledged.get(PLAIN.get(0)).clear();
        cluster.start(3);
        for (String topic : PLAIN) {
            awaitIsr(topic, 1, 2, 3);
            write(topic);
            leadAndRead(topic, 3, 1, 2);
        }

        System.out.println("a new replica copies a compacted log with several epochs, and leads");
        for (String topic : COMPACTED) {
            int leader = COMPACTED.indexOf(topic) + 1;
            for (int next : List.of(3 - leader, leader)) {
                leadAndRead(topic, next, 3 - next);
                write(topic);
                write(topic);
            }
            MixedCluster.until("the cleaning of " + topic, () -> {
                write(topic);
                return read(topic).size() <= 6;
            });
            // Brokers 1 and 3 are on one side, and brokers 2 and 4 on the other.
            leadAndRead(topic, 5 - leader, 1, 2);
            write(topic);
            leadAndRead(topic, 1, 2);
        }

        System.out.println("a reassignment is cancelled, repeated and changed, and the controller changes sides");
        cluster.stop(4, 3);
        reassign(MOVED, 1, 3);
        reassign(MOVED);
        reassign(MOVED, 1, 3);
        reassign(MOVED, 1, 4);
        cluster.await(OFFLINE, "leader=-1");
        setMinimum(ConfigResource.Type.TOPIC, OFFLINE, 1);
        cluster.await(OFFLINE);
        cluster.stop(MixedCluster.CONTROLLER);
        if (!cluster.patched.remove(MixedCluster.CONTROLLER)) {
            cluster.patched.add(MixedCluster.CONTROLLER);
        }
        cluster.start(MixedCluster.CONTROLLER);
        cluster.start(3);
        // Stock Kafka needs an unclean election after a new minimum in an outage. Broker 3 was the last leader.
        elect(ElectionType.UNCLEAN, OFFLINE);
        cluster.start(4);
        cluster.await(MOVED, "replicas=[1, 4]", "addingReplicas=[]");
        leadAndRead(MOVED, 4, 1);
        leadAndRead(OFFLINE, 4, 3);
        for (String topic : PLAIN) {
            leadAndRead(topic, 2, 1, 3);
        }
    }

    private void create(String topic, Map<String, String> settings, Integer... replicas) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(replicas))).configs(settings))).all().get();
        awaitIsr(topic, replicas);
        write(topic);
    }

    private void write(String topic) throws Exception {
        for (String key : List.of("a", "b")) {
            String value = Integer.toString(++writes);
            producer.send(new ProducerRecord<>(topic, 0, key, value)).get();
            acknowledged.computeIfAbsent(topic, name -> new HashMap<>()).put(key, value);
        }
    }

    private List<Map.Entry<String, String>> read(String topic) throws Exception {
        List<Map.Entry<String, String>> records = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition(topic)));
            consumer.seekToBeginning(List.of());
            long end = consumer.endOffsets(consumer.assignment()).get(partition(topic));
            MixedCluster.until("the reading of " + topic, () -> {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> records.add(Map.entry(record.key(), record.value())));
                return consumer.position(partition(topic)) >= end;
            });
        }
        return records;
    }

    /** Moves the partition to these replicas, makes the first one its leader, and compares its records with those written. */
    private void leadAndRead(String topic, Integer... replicas) throws Exception {
        reassign(topic, replicas);
        cluster.await(topic, "replicas=" + Arrays.toString(replicas), "addingReplicas=[]", "removingReplicas=[]");
        awaitIsr(topic, replicas);
        elect(ElectionType.PREFERRED, topic);
        cluster.await(topic, "leader=" + replicas[0]);
        Map<String, String> latest = new HashMap<>();
        read(topic).forEach(record -> latest.put(record.getKey(), record.getValue()));
        if (!latest.equals(acknowledged.get(topic))) {
            throw new IllegalStateException(topic + " has " + latest + " instead of " + acknowledged.get(topic));
        }
    }

    private void awaitIsr(String topic, Integer... brokers) throws Exception {
        Set<String> expected = new TreeSet<>(Arrays.stream(brokers).map(Object::toString).toList());
        MixedCluster.until("the ISR " + expected + " of " + topic,
                () -> new TreeSet<>(List.of(field(cluster.await(topic, "isr="), "isr=\\[(.*?)]").split(", "))).equals(expected));
    }

    /** Without replicas, it cancels the reassignment. */
    private void reassign(String topic, Integer... replicas) throws Exception {
        var target = Optional.of(List.of(replicas)).filter(list -> !list.isEmpty()).map(NewPartitionReassignment::new);
        admin.alterPartitionReassignments(Map.of(partition(topic), target)).all().get();
    }

    private void elect(ElectionType type, String topic) throws Exception {
        try {
            admin.electLeaders(type, Set.of(partition(topic))).all().get();
        } catch (ExecutionException failure) {
            if (!(failure.getCause() instanceof ElectionNotNeededException)) {
                throw failure;
            }
        }
    }

    private void setMinimum(ConfigResource.Type type, String name, int value) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry(MINIMUM, Integer.toString(value)), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(type, name), List.of(change))).all().get();
    }

    /** Sends what a leader with late metadata would send: a proposal to add broker 3, which is fenced. */
    private void proposeFencedFollower(String topic) throws Exception {
        String record = cluster.await(topic);
        int leader = Integer.parseInt(field(record, "leader=(\\d+)"));
        var proposal = new AlterPartitionRequestData.PartitionData()
                .setLeaderEpoch(Integer.parseInt(field(record, "leaderEpoch=(\\d+)")))
                .setPartitionEpoch(Integer.parseInt(field(record, "partitionEpoch=(\\d+)")))
                .setNewIsrWithEpochs(AlterPartitionRequest.newIsrToSimpleNewIsrWithBrokerEpochs(List.of(1, 2, 3)));
        var id = admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).topicId();
        var data = new AlterPartitionRequestData().setBrokerId(leader).setBrokerEpoch(cluster.brokerEpoch(leader))
                .setTopics(List.of(new AlterPartitionRequestData.TopicData().setTopicId(id).setPartitions(List.of(proposal))));
        var header = new RequestHeader(ApiKeys.ALTER_PARTITION, ApiKeys.ALTER_PARTITION.latestVersion(), "mixed", 1);
        byte[] request = Utils.toArray(new AlterPartitionRequest(data, header.apiVersion()).serializeWithHeader(header));
        try (Socket socket = new Socket(MixedCluster.HOST, cluster.port(MixedCluster.CONTROLLER))) {
            var out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(request.length);
            out.write(request);
            var in = new DataInputStream(socket.getInputStream());
            var response = (AlterPartitionResponse) AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header);
            if (!response.errorCounts().containsKey(Errors.INELIGIBLE_REPLICA)) {
                throw new IllegalStateException("the proposal of a fenced broker got the response " + response);
            }
        }
    }

    private static String field(String record, String pattern) {
        Matcher matcher = Pattern.compile(pattern).matcher(record);
        if (!matcher.find()) {
            throw new IllegalStateException(record + " lacks " + pattern);
        }
        return matcher.group(1);
    }

    private static TopicPartition partition(String topic) {
        return new TopicPartition(topic, 0);
    }

    public static void main(String[] arguments) {
        int status = 1;
        try {
            MixedCluster cluster = new MixedCluster(Path.of(arguments[0]), arguments[1]);
            Arrays.stream(arguments).skip(2).map(Integer::valueOf).forEach(cluster.patched::add);
            cluster.start(MixedCluster.CONTROLLER);
            cluster.start(1, 2, 3, 4, MixedCluster.GATEWAY);
            new RollingUpgrade(cluster).run();
            status = 0;
        } catch (Exception failure) {
            failure.printStackTrace();
        }
        // Stopping the nodes would only cost time.
        Runtime.getRuntime().halt(status);
    }
}
