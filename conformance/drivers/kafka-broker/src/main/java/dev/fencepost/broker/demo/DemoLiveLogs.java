package dev.fencepost.broker.demo;

import dev.fencepost.broker.SingleNodeBroker;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Runs {@code verify-log} again and again on a healthy broker that aborts transactions, cleans, preallocates and deletes records.
 *
 * <p>The arguments are the path of {@code fencepost-conformance} and the number of runs. Exits with 1 if any run does not exit
 * with 0.
 */
public final class DemoLiveLogs {
    private static final List<NewTopic> TOPICS = List.of(
            topic("compacted", "compact", false), topic("purged", "compact,delete", true), topic("plain", "delete", true));

    private DemoLiveLogs() {}

    public static void main(String[] args) throws Exception {
        TimeLimit.set(1_200_000);
        int runs = Integer.parseInt(args[1]);
        int alarms = 0;
        try (SingleNodeBroker broker = SingleNodeBroker.start(Map.of("log.cleaner.enable", "true",
                        "log.cleaner.backoff.ms", "300", "log.cleaner.dedupe.buffer.size", "2000000",
                        "log.retention.check.interval.ms", "1000", "log.initial.task.delay.ms", "0"));
                Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            admin.createTopics(TOPICS).all().get();
            int node = admin.describeCluster().nodes().get().iterator().next().id();
            String logDir = admin.describeLogDirs(List.of(node)).allDescriptions().get().get(node).keySet().iterator().next();
            AtomicBoolean done = new AtomicBoolean();
            FutureTask<Integer> writer = new FutureTask<>(() -> write(broker.bootstrapServers(), admin, done));
            new Thread(writer).start();
            String output = "";
            for (int run = 0; run < runs && !writer.isDone(); run++) {
                Process check = new ProcessBuilder(args[0], "verify-log", logDir).redirectErrorStream(true).start();
                output = new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                if (check.waitFor() != 0) {
                    alarms++;
                    System.out.println(output);
                }
            }
            done.set(true);
            System.out.printf("%s%d false alarms in %d runs, during %d transactions%n", output, alarms, runs, writer.get());
        }
        System.exit(alarms == 0 ? 0 : 1);
    }

    private static NewTopic topic(String name, String policy, boolean preallocate) {
        return new NewTopic(name, 1, (short) 1).configs(Map.of("cleanup.policy", policy, "preallocate", "" + preallocate,
                "segment.bytes", "1048576", "segment.ms", "1000", "index.interval.bytes", "200", "file.delete.delay.ms", "500",
                "min.cleanable.dirty.ratio", "0.01", "delete.retention.ms", "1000"));
    }

    /** Returns the number of transactions. */
    private static int write(String bootstrap, Admin admin, AtomicBoolean done) throws Exception {
        Random random = new Random(0);
        int transactions = 0;
        try (Producer<String, String> producer = Clients.transactionalProducer(bootstrap, "writer")) {
            producer.initTransactions();
            for (; !done.get(); transactions++) {
                Map<TopicPartition, RecordsToDelete> purge = new HashMap<>();
                producer.beginTransaction();
                for (NewTopic topic : TOPICS) {
                    String value = random.nextInt(5) == 0 ? null : "v";
                    RecordMetadata sent = producer.send(new ProducerRecord<>(topic.name(), "k" + random.nextInt(5), value)).get();
                    if (topic.configs().get("cleanup.policy").contains("delete") && random.nextInt(50) == 0) {
                        long start = Math.max(0, sent.offset() + 1 - random.nextInt(10));
                        purge.put(new TopicPartition(topic.name(), 0), RecordsToDelete.beforeOffset(start));
                    }
                }
                admin.deleteRecords(purge).all().get();
                if (random.nextBoolean()) {
                    producer.commitTransaction();
                } else {
                    producer.abortTransaction();
                }
            }
        }
        return transactions;
    }
}
