package tiering;

import harness.Network.Hold;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;

/**
 * A scenario on the brokers 1 to 3 with tiered storage, Kafka's own topic-based metadata manager and a {@link Store}. Its topics
 * never expire a record, so every acknowledged record must stay readable. A segment holds ten records of the usual size.
 */
public abstract class TieringScenario extends Scenario {
    protected static final int SEGMENT_BYTES = 1 << 20;
    protected static final int RECORD_BYTES = 100_000;
    protected static final String TIERING = "remote.storage.enable";
    /** It has one partition. Broker 3 leads it, so that a scenario can stop the others. */
    protected static final String METADATA_TOPIC = "__remote_log_metadata";
    private static final String SETTINGS = """
            remote.log.storage.system.enable=true
            remote.log.storage.manager.class.name=tiering.Store
            remote.log.metadata.manager.listener.name=CLIENT
            rlmm.config.remote.log.metadata.topic.num.partitions=1
            rlmm.config.remote.log.metadata.topic.min.isr=1
            remote.log.manager.task.interval.ms=400
            remote.log.manager.copier.thread.pool.size=2
            remote.log.manager.expiration.thread.pool.size=1
            remote.log.reader.threads=2
            log.retention.check.interval.ms=400
            """;

    /** By topic, the key that was acknowledged at each offset. */
    private final Map<String, NavigableMap<Long, String>> acknowledged = new HashMap<>();
    private int keys;

    /** What a consumer got: the number of acknowledged records that it missed, and of records that it should not have seen. */
    public record Reading(int missing, int wrong, String text) {
        public boolean isClean() {
            return missing == 0 && wrong == 0;
        }
    }

    /** Runs once the brokers are up. */
    protected abstract void steps() throws Exception;

    @Override
    protected final void run() throws Exception {
        SETTINGS.lines().map(line -> line.split("=", 2)).forEach(pair -> cluster.set(pair[0], pair[1]));
        cluster.start(1, 2, 3);
        // If FENCEPOST_KAFKA_SETTINGS switches tiered storage off, the scenario ends here with Kafka's refusal.
        NewTopic probe = new NewTopic("probe", 1, (short) 1).configs(Map.of(TIERING, "true"));
        cluster.admin().createTopics(List.of(probe), new CreateTopicsOptions().validateOnly(true)).all().get();
        Wait.until("the metadata topic", () -> cluster.metadata().topics().getTopic(METADATA_TOPIC) != null);
        cluster.topic(METADATA_TOPIC).lead(3, 1, 2);
        steps();
    }

    /** Creates a topic that uploads its segments, and keeps its local copies until {@link #expireLocally}. */
    protected final Topic tiered(String name, Integer... replicas) throws Exception {
        return create(name, true, replicas);
    }

    protected final Topic create(String name, boolean isTiered, Integer... replicas) throws Exception {
        return cluster.createTopic(name, Map.of(TIERING, isTiered, "segment.bytes", SEGMENT_BYTES, "retention.ms", -1), replicas);
    }

    /** Changes several settings in one request. */
    protected final void set(Topic topic, Map<String, ?> settings) throws Exception {
        List<AlterConfigOp> changes = settings.entrySet().stream()
                .map(one -> new AlterConfigOp(new ConfigEntry(one.getKey(), one.getValue().toString()), AlterConfigOp.OpType.SET)).toList();
        cluster.admin().incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic.name()), changes)).all().get();
        cluster.awaitMetadata();
    }

    protected final void write(Topic topic, int count) throws Exception {
        write(topic, count, RECORD_BYTES);
    }

    /** Writes with acks=all and one record per batch. {@link #read} looks for these records. */
    protected final void write(Topic topic, int count, int bytes) throws Exception {
        try (var producer = cluster.producer(Map.of("acks", "all", "linger.ms", 0))) {
            for (int index = 0; index < count; index++) {
                String key = "k" + keys++;
                long offset = producer.send(new ProducerRecord<>(topic.name(), 0, key, "v".repeat(bytes))).get().offset();
                acknowledged.computeIfAbsent(topic.name(), name -> new TreeMap<>()).put(offset, key);
            }
        }
    }

    /** Stops expecting the records that an unclean election has dropped. They count as wrong if they return. */
    protected final void excuseFrom(Topic topic, long offset) {
        acknowledged.get(topic.name()).tailMap(offset).clear();
    }

    /** Stops expecting the records that the operator or retention has deleted. */
    protected final void excuseBelow(Topic topic, long offset) {
        acknowledged.get(topic.name()).headMap(offset).clear();
    }

    /** Creates a topic with 15 records that is not tiered yet. Broker 1 leads and has closed 0-9, and broker 2 will close 0-19. */
    protected final Topic withUnevenSegments(String name) throws Exception {
        Topic topic = create(name, false, 1);
        write(topic, 15);
        topic.set("segment.bytes", 2 * SEGMENT_BYTES);
        topic.reassign(1, 2);
        topic.awaitIsr(1, 2);
        return topic;
    }

    /** Stops the leader, starts a replica that is outside the ISR, and elects it uncleanly. */
    protected final void handOver(Topic topic, int leader, int winner) throws Exception {
        cluster.stop(leader);
        cluster.start(winner);
        topic.electUncleanly();
    }

    /** Returns once the broker has stopped reading the metadata topic, so that its index of the remote segments lags. */
    protected final Hold holdRemoteMetadata(int broker) throws Exception {
        Hold hold = cluster.network.hold(
                message -> message.isRequest(ApiKeys.FETCH) && message.clientId().startsWith(METADATA_TOPIC + "_client_" + broker));
        hold.awaitMessage();
        return hold;
    }

    /** Fences broker 1 without stopping it, starts broker 2 and elects it uncleanly, and lets broker 1 rejoin. */
    protected final void deposeRunningLeader(List<Topic> topics) throws Exception {
        Hold heartbeats = cluster.holdHeartbeats(1);
        cluster.awaitFencing(1);
        cluster.start(2);
        for (Topic topic : topics) {
            topic.electUncleanly();
        }
        heartbeats.drop();
    }

    /** Fetches at the leader's log start offset, where auto.offset.reset=earliest would return after each refusal. */
    protected final Reading readFirst(Topic topic) throws Exception {
        int leader = topic.state().leader();
        long start = topic.log(leader).orElseThrow().startOffset();
        String text = "topic %s starts at %d on leader %d, which ".formatted(topic.name(), start, leader);
        try (var consumer = cluster.consumer(Map.of("auto.offset.reset", "none"))) {
            consumer.assign(List.of(topic.partition()));
            consumer.seek(topic.partition(), start);
            Wait.until("the first record of " + topic.name(), () -> !consumer.poll(Duration.ofMillis(200)).isEmpty());
            return new Reading(0, 0, text + "serves that offset");
        } catch (OffsetOutOfRangeException refusal) {
            return new Reading(1, 0, text + "answers OFFSET_OUT_OF_RANGE there");
        }
    }

    /** A replica's leader epoch checkpoint, each entry as "EPOCH OFFSET". */
    protected final List<String> epochs(Topic topic, int broker) throws IOException {
        var file = topic.log(broker).orElseThrow().folder().resolve("leader-epoch-checkpoint");
        return Files.exists(file) ? Files.readAllLines(file).stream().skip(2).toList() : List.of();
    }

    /** Waits until the broker believes that the records up to this offset are uploaded. */
    protected final void awaitUpload(Topic topic, int broker, long offset) throws Exception {
        var log = cluster.node(broker).broker().replicaManager().localLog(topic.partition()).get();
        // Not every release makes this method public.
        Method highest = log.getClass().getDeclaredMethod("highestOffsetInRemoteStorage");
        highest.setAccessible(true);
        Wait.until("the upload of offset " + offset + " of " + topic.name(), () -> (long) highest.invoke(log) >= offset);
    }

    /** Lets local retention pass from now on, and waits until these brokers have deleted their segments below the offset. */
    protected final void expireLocally(Topic topic, long offset, int... brokers) throws Exception {
        topic.set("local.retention.bytes", 1);
        for (int broker : brokers) {
            var log = cluster.node(broker).broker().replicaManager().localLog(topic.partition()).get();
            Wait.until("the local deletion of " + topic.name() + " on broker " + broker, () -> log.localLogStartOffset() >= offset);
        }
    }

    /** Lets the first ten of 35 records expire. Returns once the leader has moved its log start offset, and has failed to delete them. */
    protected final void expireFirstSegment(Topic topic) throws Exception {
        CompletableFuture<Void> failed = fail(topic, Store.Call.DELETE);
        topic.set("retention.bytes", 25 * RECORD_BYTES);
        Wait.until("the failed deletion", failed::isDone);
    }

    /** The store fails every call of this kind from now on. The result completes at the first one. */
    protected final CompletableFuture<Void> fail(Topic topic, Store.Call kind) {
        CompletableFuture<Void> failed = new CompletableFuture<>();
        Store.inject(topic.name(), (broker, call) -> {
            if (call == kind) {
                failed.complete(null);
                throw new RemoteStorageException("503 Service Unavailable");
            }
        });
        return failed;
    }

    protected final Reading read(Topic topic) throws Exception {
        return read(topic, Map.of());
    }

    /** Reads from the log start with read_committed, and steps over each offset that is answered with OFFSET_OUT_OF_RANGE. */
    protected final Reading read(Topic topic, Map<String, ?> consumerSettings) throws Exception {
        var partition = topic.partition();
        int leader = topic.state().leader();
        Wait.until("the high watermark of " + topic.name(),
                () -> topic.log(leader).filter(log -> log.highWatermark() == log.endOffset()).isPresent());
        Topic.Log log = topic.log(leader).orElseThrow();
        Map<String, Object> settings = new HashMap<>(consumerSettings);
        settings.putAll(Map.of("auto.offset.reset", "none", "isolation.level", "read_committed", "fetch.max.wait.ms", 50));
        Set<String> found = new HashSet<>();
        AtomicInteger refused = new AtomicInteger();
        try (var consumer = cluster.consumer(settings)) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, log.startOffset());
            Wait.until("the records of " + topic.name(), () -> {
                long before;
                do {
                    before = consumer.position(partition);
                    try {
                        consumer.poll(Duration.ofMillis(200)).forEach(record -> found.add(record.key()));
                    } catch (OffsetOutOfRangeException hole) {
                        refused.incrementAndGet();
                        consumer.seek(partition, hole.offsetOutOfRangePartitions().get(partition) + 1);
                    }
                } while (before < consumer.position(partition) && consumer.position(partition) < log.endOffset());
                return consumer.position(partition) >= log.endOffset();
            });
        }
        var expected = acknowledged.get(topic.name()).values();
        int missing = (int) expected.stream().filter(key -> !found.contains(key)).count();
        found.removeAll(expected);
        String text = "topic %s misses %d of %d acknowledged records, returns %d wrong ones, and refuses %d offsets"
                .formatted(topic.name(), missing, expected.size(), found.size(), refused.get());
        return new Reading(missing, found.size(),
                "%s; broker %d leads, log start %d, store %s".formatted(text, leader, log.startOffset(), Store.segments(topic.name())));
    }

    /** Reads the topics back, and reports them as the control and as the forms of the bug. */
    protected final void judge(Topic control, Topic... suspects) throws Exception {
        for (Topic suspect : suspects) {
            Reading reading = read(suspect);
            bug(reading);
            if (!reading.isClean()) {
                System.out.println("despite: acks is all");
                despite(suspect);
            }
        }
        control(read(control));
    }

    protected final void bug(Reading reading) {
        bug(!reading.isClean(), reading.text);
    }

    protected final void control(Reading reading) {
        control(reading.isClean(), reading.text);
    }

    protected final void workaround(Reading reading) {
        workaround(reading.isClean(), reading.text);
    }
}
