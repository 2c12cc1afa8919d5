package harness;

import harness.Network.Hold;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.image.MetadataImage;

/**
 * An unmodified controller and the brokers 1 to 5, of which a scenario starts those that it needs. A method that changes the
 * cluster returns when every running broker has applied the change, except brokers whose metadata is held.
 */
public final class Cluster {
    public static final int CONTROLLER = 100;
    /** The feature that enables eligible leader replicas (KIP-966). */
    public static final String ELR = "eligible.leader.replicas.version";
    private static final int BROKERS = 5;
    private static final int TIMEOUT_MS = Wait.LIMIT_SECONDS * 1000;
    /** These differ from Kafka's defaults to save time and threads, and to keep leaders where a scenario puts them. */
    private static final String SETTINGS = """
            controller.listener.names=CONTROLLER
            listener.security.protocol.map=CONTROLLER:PLAINTEXT,CLIENT:PLAINTEXT,PEER:PLAINTEXT
            auto.leader.rebalance.enable=false
            auto.create.topics.enable=false
            broker.heartbeat.interval.ms=500
            broker.session.timeout.ms=12000
            initial.broker.registration.timeout.ms=180000
            controller.quorum.fetch.timeout.ms=10000
            controller.quorum.append.linger.ms=1
            metadata.max.idle.interval.ms=0
            replica.fetch.backoff.ms=300
            log.initial.task.delay.ms=1000
            log.cleaner.backoff.ms=500
            log.cleaner.dedupe.buffer.size=2000000
            offsets.topic.num.partitions=1
            transaction.state.log.num.partitions=1
            num.network.threads=1
            num.io.threads=3
            background.threads=2
            """;

    public final Network network = new Network();
    /** The entries of FENCEPOST_KAFKA_SETTINGS that have replaced a broker's setting or a feature's level in this scenario. */
    final Set<String> overridden = new ConcurrentSkipListSet<>();
    private final String clusterId = Uuid.randomUuid().toString();
    private final Map<String, String> settings = new HashMap<>();
    private final Map<Integer, Node> nodes = new TreeMap<>();
    private final Map<Integer, Hold> heldMetadata = new ConcurrentHashMap<>();
    private Admin admin;
    private String adminBrokers;

    Cluster(Path folder) throws IOException {
        SETTINGS.lines().map(line -> line.split("=", 2)).forEach(pair -> settings.put(pair[0], pair[1]));
        for (int id = 1; id <= BROKERS; id++) {
            nodes.put(id, new Node(id, folder, network));
        }
        nodes.put(CONTROLLER, new Node(CONTROLLER, folder, network));
        settings.put("controller.quorum.voters", CONTROLLER + "@" + Network.HOST + ":" + node(CONTROLLER).port());
    }

    /** The release of all nodes and clients. */
    public static String version() throws IOException {
        try (var stream = Cluster.class.getResourceAsStream("/kafka/kafka-version.properties")) {
            Properties properties = new Properties();
            properties.load(stream);
            return properties.getProperty("version");
        }
    }

    /** True from Kafka 4.0 on, which has ELR and the consumer group protocol. */
    public static boolean isKafka4() throws IOException {
        return !version().startsWith("3.");
    }

    public Node node(int id) {
        if (!nodes.containsKey(id)) {
            throw new IllegalArgumentException("there is no node " + id + "; the nodes are " + nodes.keySet());
        }
        return nodes.get(id);
    }

    /** Changes a static setting of every node that starts from now on. */
    public void set(String key, Object value) {
        settings.put(key, value.toString());
    }

    /** Starts the controller if it is down, and then these brokers side by side. Returns when they are unfenced. */
    public void start(int... brokers) throws Exception {
        if (!node(CONTROLLER).isRunning()) {
            node(CONTROLLER).start(clusterId, settings);
        }
        List<Future<Void>> starts = new ArrayList<>();
        for (int id : brokers) {
            overridden.addAll(node(id).overridden(settings));
            network.reconnect(id);
            releaseMetadata(id);
            starts.add(Wait.inBackground(() -> {
                node(id).start(clusterId, settings);
                return null;
            }));
        }
        for (Future<Void> start : starts) {
            start.get();
        }
        awaitMetadata();
    }

    /** Shuts these nodes down cleanly, one after the other. A broker's held metadata is released, because it needs it to stop. */
    public void stop(int... ids) throws Exception {
        for (int id : ids) {
            releaseMetadata(id);
            node(id).stop();
            if (id != CONTROLLER) {
                awaitFencing(id);
            }
        }
    }

    /** Stops a broker without a controlled shutdown, and waits until its session expires. It then registers as unclean. */
    public void crash(int broker) throws Exception {
        Hold heartbeats = holdHeartbeats(broker);
        network.cutOff(broker);
        node(broker).abort();
        awaitFencing(broker);
        heartbeats.drop();
    }

    /** The controller fences the broker when its session expires, and unfences it after the hold. */
    public Hold holdHeartbeats(int broker) {
        return network.hold(message -> message.isRequest(ApiKeys.BROKER_HEARTBEAT)
                && ((BrokerHeartbeatRequestData) message.request()).brokerId() == broker);
    }

    /** The follower's fetch requests do not reach any leader. */
    public Hold holdFetches(int follower) {
        return network.hold(message -> message.isRequest(ApiKeys.FETCH) && message.clientId().startsWith("broker-" + follower + "-"));
    }

    public void awaitFencing(int broker) throws Exception {
        Wait.until("the fencing of broker " + broker, () -> metadata().cluster().broker(broker).fenced());
        awaitMetadata();
    }

    /** The broker receives no later metadata or settings until {@link #releaseMetadata}. Its other requests still work. */
    public void holdMetadata(int broker) throws Exception {
        awaitMetadata();
        heldMetadata.computeIfAbsent(broker, id -> network.hold(
                message -> message.isResponse(ApiKeys.FETCH) && message.clientId().equals("raft-client-" + id)));
    }

    /** The broker fetches all that it has missed at once. This does not wait for it; {@link #awaitMetadata} does. */
    public void releaseMetadata(int broker) {
        Hold hold = heldMetadata.remove(broker);
        if (hold != null) {
            hold.drop();
        }
    }

    /** Waits until the running brokers have applied what the controller has committed, unless their metadata is held. */
    public void awaitMetadata() throws Exception {
        for (int id : currentBrokers()) {
            awaitMetadata(id);
        }
    }

    private void awaitMetadata(int id) throws Exception {
        var raft = node(CONTROLLER).shared().raftManager().client();
        AtomicLong committed = new AtomicLong();
        Wait.until("the controller's election", () -> committed.updateAndGet(last -> raft.highWatermark().orElse(0)) > 0);
        Wait.until("the metadata of node " + id, () -> node(id).shared().loader().lastAppliedOffset() >= committed.get() - 1);
    }

    /** What the controller has committed. */
    public MetadataImage metadata() throws Exception {
        awaitMetadata(CONTROLLER);
        return node(CONTROLLER).controller().metadataCache().currentImage();
    }

    /** It rises with every election of the controller. */
    public int controllerEpoch() {
        return node(CONTROLLER).shared().raftManager().client().leaderAndEpoch().epoch();
    }

    /** Creates a topic with one partition, whose first replica leads. */
    public Topic createTopic(String name, Map<String, ?> topicSettings, Integer... replicas) throws Exception {
        Map<String, String> texts = new HashMap<>();
        topicSettings.forEach((key, value) -> texts.put(key, value.toString()));
        admin().createTopics(List.of(new NewTopic(name, Map.of(0, List.of(replicas))).configs(texts))).all().get();
        awaitMetadata();
        return topic(name);
    }

    /** Partition 0 of a topic that exists. */
    public Topic topic(String name) {
        return new Topic(this, name, 0);
    }

    /** Changes a dynamic setting. The broker "" is the default for all brokers, and the value null deletes the setting. */
    public void configure(ConfigResource.Type type, String name, String key, Object value) throws Exception {
        AlterConfigOp change = value == null ? new AlterConfigOp(new ConfigEntry(key, ""), AlterConfigOp.OpType.DELETE)
                : new AlterConfigOp(new ConfigEntry(key, value.toString()), AlterConfigOp.OpType.SET);
        admin().incrementalAlterConfigs(Map.of(new ConfigResource(type, name), List.of(change))).all().get();
        awaitMetadata();
    }

    /** Upgrades or safely downgrades a feature, such as {@link #ELR}. */
    public void setFeature(String feature, int wanted) throws Exception {
        int level = Integer.parseInt(Node.overrides().getProperty(feature, Integer.toString(wanted)));
        if (level != wanted) {
            overridden.add(feature + "=" + level);
        }
        int current = metadata().features().finalizedVersions().getOrDefault(feature, (short) 0);
        if (level != current) {
            var type = level < current ? FeatureUpdate.UpgradeType.SAFE_DOWNGRADE : FeatureUpdate.UpgradeType.UPGRADE;
            admin().updateFeatures(Map.of(feature, new FeatureUpdate((short) level, type)), new UpdateFeaturesOptions()).all().get();
            awaitMetadata();
        }
    }

    /** Switches ELR on, if the release has it. */
    public void useElrIfPossible() throws Exception {
        if (isKafka4()) {
            setFeature(ELR, 1);
        }
    }

    /** The addresses of the running brokers whose metadata is not held. */
    public String bootstrapServers() {
        if (currentBrokers().isEmpty()) {
            throw new IllegalStateException("a client needs a running broker whose metadata is not held");
        }
        return currentBrokers().stream().map(id -> Network.HOST + ":" + node(id).port()).collect(Collectors.joining(","));
    }

    /** Do not keep or close it: it is replaced when a broker starts or stops. */
    public synchronized Admin admin() {
        String brokers = bootstrapServers();
        if (!brokers.equals(adminBrokers)) {
            if (admin != null) {
                admin.close(Duration.ZERO);
            }
            admin = Admin.create(client(Map.of("default.api.timeout.ms", TIMEOUT_MS)));
            adminBrokers = brokers;
        }
        return admin;
    }

    public KafkaProducer<String, String> producer(Map<String, ?> clientSettings) {
        return new KafkaProducer<>(client(clientSettings), new StringSerializer(), new StringSerializer());
    }

    public KafkaConsumer<String, String> consumer(Map<String, ?> clientSettings) {
        return new KafkaConsumer<>(client(clientSettings), new StringDeserializer(), new StringDeserializer());
    }

    /** Sends one request to this node, past every hold, and returns the response. */
    public <T extends AbstractResponse> T send(int id, AbstractRequest request, Class<T> response) throws IOException {
        try (Socket socket = new Socket(Network.HOST, node(id).directPort())) {
            socket.setSoTimeout(TIMEOUT_MS);
            RequestHeader header = new RequestHeader(request.apiKey(), request.version(), "scenario", 1);
            Network.write(socket, request.serializeWithHeader(header));
            return response.cast(AbstractResponse.parseResponse(ByteBuffer.wrap(Network.read(socket)), header));
        }
    }

    private Map<String, Object> client(Map<String, ?> clientSettings) {
        Map<String, Object> all = new HashMap<>(Map.of("bootstrap.servers", bootstrapServers(), "enable.metrics.push", false));
        all.putAll(clientSettings);
        return all;
    }

    private List<Integer> currentBrokers() {
        return nodes.keySet().stream()
                .filter(id -> id != CONTROLLER && node(id).isRunning() && !heldMetadata.containsKey(id)).toList();
    }
}
