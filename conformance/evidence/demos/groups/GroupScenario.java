package groups;

import harness.Network;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.ApiKeys;

/** A scenario with groups of Java consumers. Topic t has two partitions, and u, v and w have one. */
public abstract class GroupScenario extends Scenario {
    protected static final String CLASSIC = "classic";
    protected static final String CONSUMER = "consumer";
    protected static final int SESSION_SECONDS = 10;
    protected static final TopicPartition T0 = new TopicPartition("t", 0);
    protected static final TopicPartition U0 = new TopicPartition("u", 0);

    /** The only partition of {@code __consumer_offsets}. */
    protected Topic offsets;

    /** Starts the brokers, which all replicate the offsets. Broker 1 is the coordinator, and has the other topics. */
    protected final void start(Integer... brokers) throws Exception {
        for (String type : List.of("group.consumer.", "group.streams.")) {
            for (String bound : List.of("", "min.")) {
                cluster.set(type + bound + "heartbeat.interval.ms", 500);
                cluster.set(type + bound + "session.timeout.ms", SESSION_SECONDS * 1000);
            }
        }
        cluster.start(Arrays.stream(brokers).mapToInt(id -> id).toArray());
        offsets = cluster.createTopic("__consumer_offsets", Map.of("cleanup.policy", "compact"), brokers);
        cluster.admin().createTopics(List.of(new NewTopic("t", Map.of(0, List.of(1), 1, List.of(1))))).all().get();
        for (String topic : List.of("u", "v", "w")) {
            cluster.createTopic(topic, Map.of(), 1);
        }
    }

    /** A consumer that has not subscribed yet. Its client id is the group's name, unless the settings give one. */
    protected final KafkaConsumer<String, String> consumer(String group, String protocol, Map<String, ?> settings) {
        Map<String, Object> all = new HashMap<>(Map.of("group.id", group, "client.id", group, "group.protocol", protocol,
                "enable.auto.commit", false, "auto.offset.reset", "earliest"));
        if (protocol.equals(CLASSIC)) {
            all.put("heartbeat.interval.ms", 500);
        }
        all.putAll(settings);
        return cluster.consumer(all);
    }

    protected final KafkaConsumer<String, String> member(String group, String protocol, Map<String, ?> settings, String... topics) {
        var member = consumer(group, protocol, settings);
        member.subscribe(List.of(topics));
        return member;
    }

    /** Subscribes with a listener, so that the member gives a partition up only when it polls. Before Kafka 4.2, it needs one for that. */
    protected static void subscribeAndListen(KafkaConsumer<?, ?> member, String... topics) {
        member.subscribe(List.of(topics), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}

            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}
        });
    }

    /** Polls each member once, and counts their partitions. */
    protected static int poll(KafkaConsumer<?, ?>... members) {
        for (var member : members) {
            member.poll(Duration.ofMillis(50));
        }
        return Arrays.stream(members).mapToInt(member -> member.assignment().size()).sum();
    }

    /** Polls until each member has that many partitions. Returns the exception if a poll throws one first. */
    protected static Optional<KafkaException> pollUntilEachHas(int partitions, KafkaConsumer<?, ?>... members) throws Exception {
        try {
            Wait.until("the assignment", () -> Arrays.stream(members).filter(member -> poll(member) != partitions).toList().isEmpty());
            return Optional.empty();
        } catch (UnsupportedVersionException refused) {
            // The brokers have the protocol switched off, which is no bug.
            throw refused;
        } catch (KafkaException thrown) {
            return Optional.of(thrown);
        }
    }

    /** As {@link #pollUntilEachHas}, where no exception is expected. */
    protected static void awaitEach(int partitions, KafkaConsumer<?, ?>... members) throws Exception {
        Optional<KafkaException> thrown = pollUntilEachHas(partitions, members);
        if (thrown.isPresent()) {
            throw thrown.get();
        }
    }

    protected static String outcome(Optional<KafkaException> thrown) {
        return thrown.map(exception -> "poll throws " + exception).orElse("the member gets its partitions");
    }

    protected final ConsumerGroupDescription describe(String group) throws Exception {
        return cluster.admin().describeConsumerGroups(List.of(group)).all().get().get(group);
    }

    protected final void commit(String group) throws Exception {
        cluster.admin().alterConsumerGroupOffsets(group, Map.of(T0, new OffsetAndMetadata(0))).all().get();
    }

    protected final long committed(String group, TopicPartition partition) throws Exception {
        return cluster.admin().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().get(partition).offset();
    }

    /** Holds the client's next ConsumerGroupHeartbeat. */
    protected final Network.Hold holdHeartbeat(String clientId) {
        return cluster.network.holdNext(message -> message.isRequest(ApiKeys.CONSUMER_GROUP_HEARTBEAT) && message.clientId().equals(clientId));
    }

    /** Moves the coordinator between brokers 1 and 2. Returns Kafka's error if it then cannot serve the offsets of this group. */
    protected final Optional<String> moveCoordinator(String group) throws Exception {
        int next = offsets.state().leader() == 1 ? 2 : 1;
        offsets.lead(next, 3 - next);
        String failure = "Failed to load metadata from __consumer_offsets";
        var options = new ListConsumerGroupOffsetsOptions().timeoutMs(3000);
        Callable<Boolean> serves = () -> !cluster.admin().listConsumerGroupOffsets(group, options).partitionsToOffsetAndMetadata().get().isEmpty();
        Wait.until("the end of the load", () -> logged(failure).isPresent() || serves.call());
        return Wait.within(SESSION_SECONDS, serves) ? Optional.empty() : logged(failure).map(line -> line.replaceAll(".*(" + failure + ").*", "$1"));
    }
}
