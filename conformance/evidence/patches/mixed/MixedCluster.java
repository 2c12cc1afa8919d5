import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;

/** A controller and five brokers in one JVM. Each node runs either the stock classes or the patched ones. */
final class MixedCluster {
    static final int CONTROLLER = 0;
    /** It has no replica and never stops, so that the clients always reach a broker. */
    static final int GATEWAY = 5;
    static final String HOST = "127.0.0.1";
    private static final int LIMIT_SECONDS = 90;
    private static final String SETTINGS = """
            controller.listener.names=CONTROLLER
            listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
            auto.leader.rebalance.enable=false
            broker.heartbeat.interval.ms=300
            broker.session.timeout.ms=60000
            controller.quorum.fetch.timeout.ms=2000
            controller.quorum.append.linger.ms=1
            metadata.max.idle.interval.ms=0
            replica.fetch.backoff.ms=300
            log.initial.task.delay.ms=0
            log.cleaner.backoff.ms=300
            log.cleaner.dedupe.buffer.size=2000000
            num.network.threads=1
            num.io.threads=2
            background.threads=2
            """;

    /** The nodes that use the patched classes from their next start on. */
    final Set<Integer> patched = new HashSet<>();
    private final Path folder;
    private final ClassLoader patchedClasses;
    private final String clusterId = Uuid.randomUuid().toString();
    private final Map<Integer, Integer> ports = new TreeMap<>();
    private final Map<Integer, Object> running = new TreeMap<>();

    /** The stock classes are those of this JVM. {@code patch} is the class path that goes before them. */
    MixedCluster(Path folder, String patch) throws IOException {
        this.folder = folder;
        List<URL> urls = new ArrayList<>();
        for (String entry : (patch + File.pathSeparator + System.getProperty("java.class.path")).split(File.pathSeparator)) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        patchedClasses = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        // A node keeps its port across restarts. These lie below the range that the system gives to other programs.
        int port = 10_000 + (int) (ProcessHandle.current().pid() % 1000) * 20;
        while (ports.size() <= GATEWAY) {
            try (ServerSocket probe = new ServerSocket(++port, 1, InetAddress.getByName(HOST))) {
                ports.put(ports.size(), probe.getLocalPort());
            } catch (java.net.BindException taken) {
                System.out.println("port " + port + " is in use");
            }
        }
    }

    int port(int id) {
        return ports.get(id);
    }

    long brokerEpoch(int id) {
        return ((LongSupplier) running.get(id)).getAsLong();
    }

    /** Starts these nodes side by side, and returns when the brokers among them are unfenced. */
    void start(int... ids) throws Exception {
        Map<Integer, FutureTask<Object>> starts = new TreeMap<>();
        for (int id : ids) {
            Path file = settingsOf(id);
            ClassLoader loader = patched.contains(id) ? patchedClasses : MixedCluster.class.getClassLoader();
            starts.put(id, new FutureTask<>(() ->
                    loader.loadClass("MixedNode").getConstructor(Path.class, String.class).newInstance(file, clusterId)));
            Thread thread = new Thread(starts.get(id));
            thread.setContextClassLoader(loader);
            thread.start();
        }
        for (var start : starts.entrySet()) {
            running.put(start.getKey(), start.getValue().get());
        }
    }

    /** Shuts these nodes down cleanly, one after the other. */
    void stop(int... ids) throws Exception {
        for (int id : ids) {
            ((AutoCloseable) running.remove(id)).close();
        }
    }

    /** Waits until all running nodes have the same record of the topic's partition, and it has all these parts. */
    String await(String topic, String... parts) throws Exception {
        try {
            until("the agreement on " + topic + " with " + List.of(parts), () -> {
                Set<String> views = new HashSet<>(viewsOf(topic).values());
                return views.size() == 1 && List.of(parts).stream().allMatch(views.iterator().next()::contains);
            });
        } catch (IllegalStateException late) {
            viewsOf(topic).forEach((id, view) -> System.out.println("node " + id + " has " + view));
            throw late;
        }
        return viewsOf(topic).get(CONTROLLER);
    }

    static void until(String event, Callable<Boolean> hasHappened) throws Exception {
        long deadline = System.nanoTime() + LIMIT_SECONDS * 1_000_000_000L;
        while (!hasHappened.call()) {
            if (System.nanoTime() > deadline) {
                throw new IllegalStateException(event + " did not happen within " + LIMIT_SECONDS + " s");
            }
            Thread.sleep(100);
        }
    }

    @SuppressWarnings("unchecked")
    private Map<Integer, String> viewsOf(String topic) {
        return running.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, node -> ((Function<String, String>) node.getValue()).apply(topic)));
    }

    private Path settingsOf(int id) throws IOException {
        String own = """
                node.id=%d
                process.roles=%s
                listeners=%s://%s:%d
                controller.quorum.voters=%d@%s:%d
                log.dirs=%s
                """.formatted(id, id == CONTROLLER ? "controller" : "broker", id == CONTROLLER ? "CONTROLLER" : "PLAINTEXT",
                HOST, port(id), CONTROLLER, HOST, port(CONTROLLER), folder.resolve("node-" + id));
        return Files.writeString(folder.resolve("node-" + id + ".properties"), SETTINGS + own);
    }
}
