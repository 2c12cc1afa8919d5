import harness.Cluster;
import harness.Scenario;
import harness.Topic;
import harness.Transactions;
import harness.Wait;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.config.ConfigResource.Type;

/**
 * Runs {@code verify-log} in a loop on every disk of a healthy cluster that elects, truncates, reassigns, moves between disks,
 * compacts, deletes and restarts. Any alarm counts as the bug, so run it with {@code --expect-fixed}. The control plants damage.
 *
 * <p>The environment gives {@code FENCEPOST_CONFORMANCE}, and optionally {@code SEED} and the number of {@code ROUNDS}.
 */
public final class LiveLogs extends Scenario {
    private static final List<Integer> BROKERS = List.of(1, 2, 3);
    private static final List<String> DISKS = List.of("a", "b");

    private interface Step {
        void run() throws Exception;
    }

    private record Result(int exit, String output) {}

    private final Random random = new Random(System.getenv().getOrDefault("SEED", "").hashCode());
    private final AtomicInteger runs = new AtomicInteger();
    private final AtomicInteger alarms = new AtomicInteger();
    private final AtomicInteger transactions = new AtomicInteger();
    private final List<Topic> busy = new ArrayList<>();
    private volatile boolean isDone;
    private Topic diverging;

    @Override
    protected void run() throws Exception {
        Map.of("log.retention.check.interval.ms", 1000, "log.segment.bytes", 1 << 20, "log.roll.ms", 1500, "log.index.interval.bytes", 100,
                "log.segment.delete.delay.ms", 1000, "log.cleaner.min.cleanable.ratio", 0.01, "log.cleaner.delete.retention.ms", 60_000,
                "replica.lag.time.max.ms", 4000, "broker.session.timeout.ms", 5000).forEach(cluster::set);
        BROKERS.forEach(id -> cluster.node(id).useDisks(DISKS.toArray(String[]::new)));
        cluster.start(1, 2, 3);
        busy.add(cluster.createTopic("compacted", Map.of("cleanup.policy", "compact"), 1, 2));
        busy.add(cluster.createTopic("purged", Map.of("cleanup.policy", "compact,delete", "preallocate", true), 2, 3));
        busy.add(cluster.createTopic("expiring", Map.of("retention.ms", 5000, "compression.type", "zstd"), 3, 1));
        diverging = cluster.createTopic("diverging", Map.of("segment.ms", 3_600_000), 1, 2);
        List<Future<Void>> work = new ArrayList<>(List.of(Wait.inBackground(this::write), Wait.inBackground(this::writePlainly)));
        for (int id : BROKERS) {
            work.add(Wait.inBackground(() -> watch(id)));
        }
        List<Map.Entry<String, Step>> steps = new ArrayList<>(Map.<String, Step>of("election", this::elect, "truncation", this::truncate,
                "unclean election", this::electUncleanly, "reassignment", this::reassign, "move between disks", this::move,
                "DeleteRecords", this::deleteRecords, "re-created topic", this::recreate, "restart", this::restart, "crash", this::crash)
                .entrySet());
        steps.sort(Map.Entry.comparingByKey());
        for (int round = Integer.parseInt(System.getenv().getOrDefault("ROUNDS", "4")); round > 0; round--) {
            Collections.shuffle(steps, random);
            for (var step : steps) {
                say(step.getKey());
                step.getValue().run();
            }
        }
        isDone = true;
        for (Future<Void> one : work) {
            one.get();
        }
        bug(alarms.get() > 0, "%s alarms in %s runs, during %s transactions".formatted(alarms, runs, transactions));
        control(runs.get() > 100 && transactions.get() > 20, "the checks and the writer kept running");
        plantDamage();
    }

    private Void watch(int broker) throws Exception {
        while (!isDone) {
            List<Path> disks = new ArrayList<>(DISKS.stream().map(cluster.node(broker)::disk).toList());
            if (broker == 1) {
                disks.add(cluster.node(Cluster.CONTROLLER).disk("a"));
            }
            for (Path disk : disks) {
                Result result = verify(disk);
                runs.incrementAndGet();
                // A disk without partitions gives no evidence.
                if (result.exit != 0 && !result.output.contains("has no current partition directory")) {
                    alarms.incrementAndGet();
                    say("exit code " + result.exit + " for " + disk + "\n" + result.output);
                }
                Thread.sleep(100);
            }
        }
        return null;
    }

    private static Result verify(Path folder) throws Exception {
        Process process = new ProcessBuilder(System.getenv("FENCEPOST_CONFORMANCE"), "verify-log", folder.toString())
                .redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), output);
    }

    private Void write() throws Exception {
        Random own = new Random(1);
        while (!isDone) {
            KafkaProducer<String, String> producer = new Transactions(cluster, "writer").producer;
            try {
                for (; !isDone; transactions.incrementAndGet()) {
                    producer.beginTransaction();
                    for (Topic topic : busy) {
                        producer.send(new ProducerRecord<>(topic.name(), "k" + own.nextInt(5), own.nextInt(5) == 0 ? null : "v"));
                    }
                    producer.flush();
                    if (own.nextBoolean()) {
                        producer.commitTransaction();
                    } else {
                        producer.abortTransaction();
                    }
                    Thread.sleep(50);
                }
            } catch (KafkaException failure) {
                say("the writer starts again: " + failure);
            } finally {
                producer.close(Duration.ZERO);
            }
        }
        return null;
    }

    private Void writePlainly() throws Exception {
        Random own = new Random(2);
        KafkaProducer<String, String> producer = cluster.producer(Map.of("enable.idempotence", false, "retry.backoff.ms", 20));
        while (!isDone) {
            for (Topic topic : busy) {
                producer.send(new ProducerRecord<>(topic.name(), "k" + own.nextInt(50), own.nextInt(5) == 0 ? null : "v"));
            }
            Thread.sleep(30);
        }
        producer.close(Duration.ZERO);
        return null;
    }

    private Topic anyBusy() {
        return busy.get(random.nextInt(busy.size()));
    }

    private void elect() throws Exception {
        for (Topic topic : busy) {
            List<Integer> replicas = topic.state().replicas();
            topic.lead(replicas.get(1), replicas.get(0));
        }
    }

    /** Appends several batches, so that the indexes get entries. */
    private void append(Topic topic, String acks) throws Exception {
        try (var producer = cluster.producer(Map.of("acks", acks, "enable.idempotence", false, "linger.ms", 0))) {
            for (int count = 0; count < 10; count++) {
                producer.send(new ProducerRecord<>(topic.name(), "k", "v".repeat(50))).get();
            }
        }
    }

    /** The former leader truncates records that only it has. */
    private void truncate() throws Exception {
        diverging.lead(1, 2);
        diverging.awaitIsr(1, 2);
        var fetches = cluster.holdFetches(2);
        Thread.sleep(600);
        append(diverging, "1");
        diverging.reassign(2, 1);
        Future<?> election = Wait.inBackground(() -> {
            diverging.electPreferred();
            return null;
        });
        Wait.within(2, election::isDone);
        fetches.drop();
        election.get();
        diverging.write(1);
    }

    /** The former leader truncates below its checkpointed high watermark. */
    private void electUncleanly() throws Exception {
        diverging.lead(1, 2);
        cluster.stop(2);
        append(diverging, "all");
        cluster.stop(1);
        cluster.start(2);
        diverging.electUncleanly();
        cluster.start(1);
        diverging.awaitIsr(1, 2);
        awaitReplicas();
    }

    /** A broker loses a replica, and at once gets it again. */
    private void reassign() throws Exception {
        Topic topic = anyBusy();
        List<Integer> old = topic.state().replicas();
        int other = BROKERS.stream().filter(id -> !old.contains(id)).findFirst().orElseThrow();
        topic.lead(other, old.get(0));
        topic.lead(old.get(1), other);
    }

    /** The throttle keeps the future replica alive for some checkpoints. */
    private void move() throws Exception {
        Topic topic = anyBusy();
        int broker = topic.state().replicas().get(random.nextInt(2));
        String disk = topic.log(broker).orElseThrow().folder().startsWith(cluster.node(broker).disk("a")) ? "b" : "a";
        String throttle = "replica.alter.log.dirs.io.max.bytes.per.second";
        cluster.configure(Type.BROKER, Integer.toString(broker), throttle, 1);
        cluster.admin().alterReplicaLogDirs(Map.of(new TopicPartitionReplica(topic.name(), 0, broker),
                cluster.node(broker).disk(disk).toString())).all().get();
        // Every deletion of a partition rewrites the recovery points of its disk.
        recreate();
        Thread.sleep(5000);
        cluster.configure(Type.BROKER, Integer.toString(broker), throttle, null);
        topic.awaitDisk(broker, disk);
    }

    private void deleteRecords() throws Exception {
        Topic topic = cluster.topic("purged");
        topic.deleteRecords(Math.max(0, topic.log(topic.state().leader()).orElseThrow().highWatermark() - random.nextInt(10)));
    }

    /** The new topic's empty logs meet the old one's checkpoints. */
    private void recreate() throws Exception {
        for (int pauseMs : List.of(5500, 500)) {
            Topic topic = cluster.createTopic("short-lived", Map.of(), 1, 2, 3);
            if (pauseMs > 1000) {
                topic.write(10);
            }
            Thread.sleep(pauseMs);
            topic.delete();
        }
    }

    private void restart() throws Exception {
        int broker = BROKERS.get(random.nextInt(3));
        cluster.stop(broker);
        cluster.start(broker);
        awaitReplicas();
    }

    private void crash() throws Exception {
        int broker = BROKERS.get(random.nextInt(3));
        cluster.crash(broker);
        cluster.start(broker);
        awaitReplicas();
    }

    private void awaitReplicas() throws Exception {
        for (Topic topic : busy) {
            topic.await("a full ISR", state -> state.isr().size() == 2);
        }
        diverging.awaitIsr(1, 2);
    }

    /** Waiting for a running broker must not excuse real damage. */
    private void plantDamage() throws Exception {
        append(diverging, "all");
        Path folder = diverging.log(diverging.state().leader()).orElseThrow().folder();
        Path segment = folder.resolve("0".repeat(20) + ".log");
        byte[] bytes = Files.readAllBytes(segment);
        bytes[70] ^= 1;
        Files.write(segment, bytes);
        control(verify(folder).output.contains("VIOLATED"), "a flipped bit is found");
        Files.write(segment, new byte[0]);
        control(verify(folder).output.contains("the high watermark is above the log end"), "an emptied segment is found");
        Files.move(folder, folder.getParent().resolveSibling("lost"));
        control(verify(folder.getParent()).output.contains("MISSING"), "a lost directory is found");
    }
}
