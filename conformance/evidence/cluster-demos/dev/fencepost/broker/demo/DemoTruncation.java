package dev.fencepost.broker.demo;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.fencepost.broker.cluster.BrokerView;
import dev.fencepost.broker.cluster.Cluster;
import dev.fencepost.broker.cluster.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Runs consumer programs through an unclean election on a real cluster, and prints their output as JSON.
 *
 * <p>The arguments are executables. Each consumes two topics that have replicas on A and B. B falls behind, the programs read
 * and commit two records that only A has, A stops, and B takes over and appends three other records. Meanwhile the consumer of
 * one topic is suspended, as in a long pause, and the consumer of the other is down. Broker C only coordinates the groups.
 */
public final class DemoTruncation {
    private static final long WAIT_MS = 180_000;
    private static final Case RUNNING = new Case("running", 3);
    private static final Case RESTARTED = new Case("restarted", 2);
    private static final List<Case> CASES = List.of(RUNNING, RESTARTED);

    /** A topic, and the offset at which its replicas diverge. */
    private record Case(String topic, int divergence) {
        TopicPartition partition() {
            return new TopicPartition(topic, 0);
        }

        /** The consumers' position at the election. It is also the offset of B's last record. */
        int position() {
            return divergence + 2;
        }
    }

    private final Cluster cluster;
    private final String bootstrap;
    private final List<String> executables;

    private DemoTruncation(Cluster cluster, List<String> executables) {
        this.cluster = cluster;
        this.bootstrap = "127.0.0.1:" + cluster.c().port();
        this.executables = executables;
    }

    public static void main(String[] args) throws Exception {
        TimeLimit.set(5 * WAIT_MS);
        try (Cluster cluster = Cluster.start(Map.of("offsets.topic.num.partitions", "1"))) {
            System.out.println(new ObjectMapper().writeValueAsString(new DemoTruncation(cluster, List.of(args)).run()));
        }
    }

    private Map<String, Map<String, List<String>>> run() throws Exception {
        createTopics();
        awaitLeadership(state -> state.isr().size() == 2);
        for (Case each : CASES) {
            produce(each, "r", 0, each.divergence());
        }
        cluster.b().pause();
        awaitSoleLeader(cluster.a());
        for (Case each : CASES) {
            produce(each, "r", each.divergence(), each.position());
        }
        consumeAndCommit(RESTARTED).values().forEach(ConsumerProgram::kill);
        Map<String, ConsumerProgram> running = consumeAndCommit(RUNNING);

        for (ConsumerProgram program : running.values()) {
            program.signal("STOP");
        }
        cluster.a().terminate();
        awaitLeadership(state -> state.leader() != cluster.a().id());
        cluster.a().kill();
        cluster.b().resume();
        awaitSoleLeader(cluster.b());
        for (Case each : CASES) {
            produce(each, "c", each.divergence(), each.position() + 1);
        }
        for (ConsumerProgram program : running.values()) {
            program.signal("CONT");
        }
        return Map.of(RUNNING.topic(), output(RUNNING, running), RESTARTED.topic(), output(RESTARTED, start(RESTARTED, "none")));
    }

    private void createTopics() throws Exception {
        List<NewTopic> topics = new ArrayList<>();
        topics.add(new NewTopic("__consumer_offsets", Map.of(0, List.of(cluster.c().id()))));
        for (Case each : CASES) {
            topics.add(new NewTopic(each.topic(), Map.of(0, List.of(cluster.a().id(), cluster.b().id())))
                    .configs(Map.of("unclean.leader.election.enable", "true")));
        }
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.createTopics(topics).all().get();
        }
    }

    private void produce(Case target, String prefix, int from, int to) throws Exception {
        try (Producer<String, String> producer = Clients.plainProducer(bootstrap)) {
            for (int offset = from; offset < to; offset++) {
                long actual = producer.send(new ProducerRecord<>(target.topic(), prefix + offset)).get().offset();
                if (actual != offset) {
                    throw new IllegalStateException(prefix + offset + " was appended at offset " + actual);
                }
            }
        }
    }

    private Map<String, ConsumerProgram> start(Case target, String reset) throws IOException {
        Map<String, ConsumerProgram> programs = new TreeMap<>();
        for (String executable : executables) {
            String name = Path.of(executable).getFileName().toString();
            programs.put(name, new ConsumerProgram(executable, Map.of("BOOTSTRAP", bootstrap, "TOPIC", target.topic(),
                    "GROUP", group(target, name), "RESET", reset, "ISOLATION", "read_uncommitted")));
        }
        return programs;
    }

    private static String group(Case target, String program) {
        return target.topic() + "-" + program;
    }

    private Map<String, ConsumerProgram> consumeAndCommit(Case target) throws Exception {
        Map<String, ConsumerProgram> programs = start(target, "earliest");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            for (String name : programs.keySet()) {
                await("the commit of " + name, () -> {
                    OffsetAndMetadata committed = admin.listConsumerGroupOffsets(group(target, name))
                            .partitionsToOffsetAndMetadata().get().get(target.partition());
                    return committed != null && committed.offset() == target.position();
                });
            }
        }
        return programs;
    }

    /** Waits until each program has read B's last record, has exited, or (after a restart) has printed an error. */
    private static Map<String, List<String>> output(Case target, Map<String, ConsumerProgram> programs) throws Exception {
        Predicate<String> isLast = line -> line.startsWith("read " + target.position() + " ")
                || target == RESTARTED && line.startsWith("error ");
        Map<String, List<String>> output = new TreeMap<>();
        for (var entry : programs.entrySet()) {
            ConsumerProgram program = entry.getValue();
            await("the output of " + entry.getKey(), () -> !program.isAlive() || program.lines().stream().anyMatch(isLast));
            program.kill();
            output.put(entry.getKey(), program.lines());
        }
        return output;
    }

    private void awaitSoleLeader(Node broker) throws Exception {
        awaitLeadership(state -> state.leader() == broker.id() && state.isr().equals(Set.of(broker.id())));
    }

    private void awaitLeadership(Predicate<BrokerView.Leadership> expected) throws Exception {
        for (Case each : CASES) {
            await("a leader or ISR change", () -> {
                try {
                    return BrokerView.of(cluster.c()).leadership(each.partition()).filter(expected).isPresent();
                } catch (IOException busy) {
                    return false;
                }
            });
        }
    }

    private static void await(String event, Callable<Boolean> happened) throws Exception {
        long deadline = System.nanoTime() + WAIT_MS * 1_000_000;
        while (!happened.call()) {
            if (System.nanoTime() - deadline > 0) {
                throw new TimeoutException("timed out waiting for " + event);
            }
            Thread.sleep(200);
        }
    }
}
