package harness;

import harness.Network.Listener;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import kafka.server.BrokerServer;
import kafka.server.ControllerServer;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.server.SharedServer;
import kafka.tools.StorageTool;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.utils.Time;

/**
 * A broker or the controller of a {@link Cluster}, with its settings and disks. It is Kafka's own server, inside this JVM. The
 * harness reads its ports, metadata and offsets directly, and sends every change over the network.
 */
public final class Node {
    private final int id;
    private final Path folder;
    private final Map<Listener, Integer> relays = new EnumMap<>(Listener.class);
    private final Map<String, String> settings = new HashMap<>();
    private List<String> disks = List.of("a");
    private volatile Map<Listener, Integer> ports = Map.of();
    private volatile KafkaRaftServer server;

    Node(int id, Path parent, Network network) throws IOException {
        this.id = id;
        this.folder = Files.createDirectories(parent.resolve("node-" + id));
        for (Listener listener : isController() ? List.of(Listener.CONTROLLER) : List.of(Listener.CLIENT, Listener.PEER)) {
            relays.put(listener, network.relay(id, listener, () -> ports.getOrDefault(listener, 0)));
        }
    }

    /** Changes a static setting from its next start on. */
    public void set(String key, Object value) {
        settings.put(key, value.toString());
    }

    /** Sets {@code log.dirs} from its next start on. New disks are formatted. The first one has the metadata log. */
    public void useDisks(String... names) {
        disks = List.of(names);
    }

    /** The folder of a disk. The default disk is "a". */
    public Path disk(String name) {
        return folder.resolve(name);
    }

    /** Makes a disk unusable, also after a restart. A running broker notices that at its next checkpoint. */
    public void failDisk(String name) throws IOException {
        Files.move(disk(name), disk(name + ".failed"));
        Files.createFile(disk(name));
    }

    /** Brings a failed disk back with its data. The node must be down. */
    public void repairDisk(String name) throws IOException {
        Files.delete(disk(name));
        Files.move(disk(name + ".failed"), disk(name));
    }

    /** Replaces a disk, failed or not, with an empty one. The node must be down. */
    public void replaceDisk(String name) throws IOException {
        Path discarded = Files.createTempDirectory(folder, "discarded");
        for (String old : List.of(name, name + ".failed")) {
            if (Files.exists(disk(old))) {
                Files.move(disk(old), discarded.resolve(old));
            }
        }
    }

    /** Makes its last shutdown count as unclean. The node must be down. */
    public void forgetCleanShutdown() throws IOException {
        for (String name : disks) {
            if (Files.isDirectory(disk(name))) {
                Files.deleteIfExists(disk(name).resolve(".kafka_cleanshutdown"));
            }
        }
    }

    public boolean isRunning() {
        return !ports.isEmpty();
    }

    /** Kafka's own object, for observations that the harness does not offer. */
    public BrokerServer broker() {
        return (BrokerServer) ((scala.Option<?>) field("broker")).get();
    }

    ControllerServer controller() {
        return (ControllerServer) ((scala.Option<?>) field("controller")).get();
    }

    SharedServer shared() {
        return (SharedServer) field("sharedServer");
    }

    /** The port on which clients reach it, or brokers if it is the controller. */
    int port() {
        return relays.get(isController() ? Listener.CONTROLLER : Listener.CLIENT);
    }

    /** As {@link #port}, but past the relay. */
    int directPort() {
        requireRunning();
        return ports.get(isController() ? Listener.CONTROLLER : Listener.CLIENT);
    }

    /** The settings and feature levels that replace those of the scenario. */
    static Properties overrides() throws IOException {
        Properties overrides = new Properties();
        overrides.load(new StringReader(System.getenv().getOrDefault("FENCEPOST_KAFKA_SETTINGS", "")));
        return overrides;
    }

    /** The overrides that differ from a setting which the scenario gives this node, as KEY=VALUE. */
    List<String> overridden(Map<String, String> common) throws IOException {
        Properties wanted = new Properties();
        wanted.putAll(common);
        wanted.putAll(settings);
        return overrides().entrySet().stream()
                .filter(entry -> !entry.getValue().equals(wanted.getOrDefault(entry.getKey(), entry.getValue())))
                .map(Object::toString).toList();
    }

    /** Returns when it serves requests. */
    void start(String clusterId, Map<String, String> common) throws IOException {
        if (server != null) {
            throw new IllegalStateException("node " + id + " is already running");
        }
        Properties all = new Properties();
        all.putAll(common);
        all.put("node.id", Integer.toString(id));
        all.put("process.roles", isController() ? "controller" : "broker");
        all.put("log.dirs", disks.stream().map(name -> disk(name).toString()).collect(Collectors.joining(",")));
        // The system chooses the ports behind the relays, so no other process can take one first.
        all.put("listeners", relays.keySet().stream().map(name -> address(name, 0)).collect(Collectors.joining(",")));
        all.put("advertised.listeners",
                relays.keySet().stream().map(name -> address(name, relays.get(name))).collect(Collectors.joining(",")));
        if (!isController()) {
            all.put("inter.broker.listener.name", Listener.PEER.name());
        }
        all.putAll(settings);
        all.putAll(overrides());
        if (disks.stream().anyMatch(name -> !Files.exists(disk(name)))) {
            format(clusterId, all);
        }
        server = new KafkaRaftServer(KafkaConfig.fromProps(all, false), Time.SYSTEM);
        server.startup();
        var sockets = isController() ? controller().socketServer() : broker().socketServer();
        ports = relays.keySet().stream().collect(Collectors.toMap(name -> name, name -> sockets.boundPort(new ListenerName(name.name()))));
    }

    void stop() {
        requireRunning();
        server.shutdown();
        ports = Map.of();
        server = null;
    }

    /** Stops without waiting for the controller, and leaves no mark of a clean shutdown. The logs are flushed nevertheless. */
    void abort() throws IOException {
        requireRunning();
        ports = Map.of();
        broker().shutdown(Duration.ZERO);
        server = null;
        forgetCleanShutdown();
    }

    private boolean isController() {
        return id == Cluster.CONTROLLER;
    }

    private void requireRunning() {
        if (server == null) {
            throw new IllegalStateException("node " + id + " is not running");
        }
    }

    private static String address(Listener listener, int port) {
        return listener + "://" + Network.HOST + ":" + port;
    }

    private void format(String clusterId, Properties all) throws IOException {
        Path file = folder.resolve("server.properties");
        try (OutputStream out = Files.newOutputStream(file)) {
            all.store(out, null);
        }
        String[] arguments = {"format", "--ignore-formatted", "-t", clusterId, "-c", file.toString()};
        if (StorageTool.execute(arguments, new PrintStream(OutputStream.nullOutputStream())) != 0) {
            throw new IOException("could not format the disks of node " + id);
        }
    }

    private Object field(String name) {
        requireRunning();
        try {
            Field field = KafkaRaftServer.class.getDeclaredField(name);
            field.setAccessible(true);
            return field.get(server);
        } catch (ReflectiveOperationException missing) {
            throw new IllegalStateException("this Kafka's KafkaRaftServer has no field " + name, missing);
        }
    }
}
