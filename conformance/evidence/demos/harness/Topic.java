package harness;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.config.ConfigResource;

/** One partition of a topic in a {@link Cluster}: what an operator can do with it, and its records. */
public final class Topic {
    private final Cluster cluster;
    private final TopicPartition partition;
    private final AtomicInteger keys = new AtomicInteger();
    private final List<String> acknowledged = new ArrayList<>();

    /** The controller's record. The leader is -1 if there is none. The ISR and ELR are sorted. */
    public record State(int leader, int leaderEpoch, int partitionEpoch, List<Integer> replicas, List<Integer> isr,
            List<Integer> elr) {
        @Override
        public String toString() {
            return "leader " + (leader < 0 ? "none" : leader) + ", replicas " + replicas + ", ISR " + isr + ", ELR " + elr;
        }
    }

    /** One broker's log. */
    public record Log(long startOffset, long highWatermark, long endOffset, Path folder) {}

    public Topic(Cluster cluster, String name, int index) {
        this.cluster = cluster;
        this.partition = new TopicPartition(name, index);
    }

    public String name() {
        return partition.topic();
    }

    public TopicPartition partition() {
        return partition;
    }

    public State state() throws Exception {
        var record = cluster.metadata().topics().getTopic(name()).partitions().get(partition.partition());
        return new State(record.leader, record.leaderEpoch, record.partitionEpoch, Arrays.stream(record.replicas).boxed().toList(),
                Arrays.stream(record.isr).sorted().boxed().toList(), Arrays.stream(record.elr).sorted().boxed().toList());
    }

    /** Waits until the controller has such a state, and the brokers know it. */
    public void await(String event, Predicate<State> condition) throws Exception {
        try {
            Wait.until(event + " of " + name(), () -> condition.test(state()));
        } catch (IllegalStateException late) {
            throw new IllegalStateException(late.getMessage() + "; it has " + state(), late.getCause());
        }
        cluster.awaitMetadata();
    }

    public void awaitIsr(Integer... brokers) throws Exception {
        await("the ISR " + List.of(brokers), state -> Set.copyOf(state.isr).equals(Set.of(brokers)));
    }

    /** Empty if the running broker has no usable log of this partition. */
    public Optional<Log> log(int broker) {
        var found = cluster.node(broker).broker().replicaManager().localLog(partition);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        var log = found.get();
        return Optional.of(new Log(log.logStartOffset(), log.highWatermark(), log.logEndOffset(), log.dir().toPath()));
    }

    /** The value that applies to the topic. */
    public String setting(String key) throws Exception {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, name());
        return cluster.admin().describeConfigs(List.of(resource)).all().get().get(resource).get(key).value();
    }

    /** Changes a setting of the topic. The value null deletes it. */
    public void set(String key, Object value) throws Exception {
        cluster.configure(ConfigResource.Type.TOPIC, name(), key, value);
    }

    /** Starts a reassignment, and does not wait for it to complete. */
    public void reassign(Integer... replicas) throws Exception {
        alterReassignment(Optional.of(new NewPartitionReassignment(List.of(replicas))));
    }

    public void cancelReassignment() throws Exception {
        alterReassignment(Optional.empty());
    }

    private void alterReassignment(Optional<NewPartitionReassignment> target) throws Exception {
        cluster.admin().alterPartitionReassignments(Map.of(partition, target)).all().get();
        cluster.awaitMetadata();
    }

    /** Reassigns the partition, and elects the first replica in a preferred election, which chooses only from the ISR. */
    public void lead(Integer... replicas) throws Exception {
        reassign(replicas);
        await("the reassignment", state -> state.replicas.equals(List.of(replicas)));
        electPreferred();
    }

    /** Waits until the first replica is in the ISR, and elects it. */
    public void electPreferred() throws Exception {
        int first = state().replicas.get(0);
        Wait.until("leader " + first + " of " + name(), () -> {
            if (state().leader != first && state().isr.contains(first)) {
                cluster.admin().electLeaders(ElectionType.PREFERRED, Set.of(partition)).partitions().get();
            }
            return state().leader == first;
        });
        cluster.awaitMetadata();
    }

    /** Does nothing if the partition has a leader. */
    public void electUncleanly() throws Exception {
        cluster.admin().electLeaders(ElectionType.UNCLEAN, Set.of(partition)).partitions().get();
        await("a leader", state -> state.leader >= 0);
    }

    public void delete() throws Exception {
        cluster.admin().deleteTopics(List.of(name())).all().get();
        cluster.awaitMetadata();
    }

    /** Moves a broker's replica to one of its disks, and waits until the controller knows that. */
    public void moveToDisk(int broker, String disk) throws Exception {
        Path target = cluster.node(broker).disk(disk);
        TopicPartitionReplica replica = new TopicPartitionReplica(name(), partition.partition(), broker);
        Wait.until("the replica on broker " + broker, () -> log(broker).isPresent());
        cluster.admin().alterReplicaLogDirs(Map.of(replica, target.toString())).all().get();
        awaitDisk(broker, disk);
    }

    /** Waits until the broker has its replica on this disk, and the controller knows that. */
    public void awaitDisk(int broker, String disk) throws Exception {
        Path target = cluster.node(broker).disk(disk);
        var id = cluster.node(broker).broker().logManager().directoryId(target.toString()).get();
        Wait.until("the replica on disk " + disk, () -> log(broker).filter(log -> log.folder.startsWith(target)).isPresent()
                && id.equals(cluster.metadata().topics().getTopic(name()).partitions().get(partition.partition()).directory(broker)));
        cluster.awaitMetadata();
    }

    /** Returns the low watermark of the response. */
    public long deleteRecords(long before) throws Exception {
        return cluster.admin().deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(before)))
                .lowWatermarks().get(partition).get().lowWatermark();
    }

    /** Writes records with new keys and acks=all, and waits for their acknowledgement. {@link #lost} looks for them. */
    public void write(int count) throws Exception {
        List<String> written = new ArrayList<>();
        try (var producer = cluster.producer(Map.of("acks", "all", "enable.idempotence", false, "linger.ms", 60_000,
                "batch.size", 500_000, "delivery.timeout.ms", 600_000, "max.block.ms", Wait.LIMIT_SECONDS * 1000))) {
            List<Future<RecordMetadata>> results = new ArrayList<>();
            for (int index = 0; index < count; index++) {
                written.add("k" + keys.getAndIncrement());
                results.add(producer.send(new ProducerRecord<>(name(), partition.partition(), written.get(index), "v")));
            }
            producer.flush();
            for (Future<RecordMetadata> result : results) {
                result.get();
            }
        }
        synchronized (acknowledged) {
            acknowledged.addAll(written);
        }
    }

    /** Starts {@link #write(int)}, and returns when the leader has appended the records. The producer retries until it succeeds. */
    public Future<?> startWrite(int count) throws Exception {
        int leader = state().leader;
        long end = log(leader).orElseThrow().endOffset + count;
        Future<?> write = Wait.inBackground(() -> {
            write(count);
            return null;
        });
        Wait.until("the append to " + name(), () -> log(leader).orElseThrow().endOffset >= end);
        return write;
    }

    /** Writes one record with acks=all, and returns its offset. The value null is a tombstone. */
    public long write(String key, String value) throws Exception {
        return write("all", key, value);
    }

    /** Writes one record with acks=1. On a leader that is cut off, only the leader stores it. */
    public long writeToLeader(String key, String value) throws Exception {
        return write("1", key, value);
    }

    private long write(String acks, String key, String value) throws Exception {
        try (var producer = cluster.producer(Map.of("acks", acks, "enable.idempotence", false))) {
            return producer.send(new ProducerRecord<>(name(), partition.partition(), key, value)).get().offset();
        }
    }

    /** Reads from the log start to the high watermark, after that has reached the leader's log end. */
    public List<ConsumerRecord<String, String>> read() throws Exception {
        return read("read_uncommitted");
    }

    /** As {@link #read}, but only up to the last stable offset, and without aborted records. */
    public List<ConsumerRecord<String, String>> readCommitted() throws Exception {
        return read("read_committed");
    }

    private List<ConsumerRecord<String, String>> read(String isolation) throws Exception {
        await("a leader", state -> state.leader >= 0);
        Wait.until("the high watermark of " + name(),
                () -> log(state().leader).filter(log -> log.highWatermark == log.endOffset).isPresent());
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        try (var consumer = cluster.consumer(Map.of("isolation.level", isolation, "auto.offset.reset", "earliest",
                "fetch.max.wait.ms", 50, "max.poll.records", 100_000, "default.api.timeout.ms", Wait.LIMIT_SECONDS * 1000))) {
            consumer.assign(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            Wait.until("the records of " + name(), () -> {
                consumer.poll(Duration.ofMillis(50)).forEach(records::add);
                return consumer.position(partition) >= end;
            });
        }
        return records;
    }

    /** The number of records that {@link #write(int)} got acknowledged. */
    public int acknowledged() {
        synchronized (acknowledged) {
            return acknowledged.size();
        }
    }

    /** Reads the partition, and returns how many of those records are missing. */
    public int lost() throws Exception {
        Set<String> found = read().stream().map(ConsumerRecord::key).collect(Collectors.toSet());
        synchronized (acknowledged) {
            return (int) acknowledged.stream().filter(key -> !found.contains(key)).count();
        }
    }
}
