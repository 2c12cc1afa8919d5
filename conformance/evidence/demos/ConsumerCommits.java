import groups.GroupScenario;
import harness.Cluster;
import harness.Topic;
import harness.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Five bugs in the Java consumer's handling of committed offsets. The output of each starts with the name of its finding.
 * Every run has a group and an input topic of its own, with the same name.
 */
public final class ConsumerCommits extends GroupScenario {
    private static final int BATCH = 10;
    /** Longer than the demo, so that no periodic auto-commit interferes. */
    private static final int NEVER_MS = 900_000;

    /** What the application does while its first OffsetFetch is in flight. */
    private enum Start { POLLS, SEEKS, WAITS_AND_SEEKS }

    @Override
    protected void run() throws Exception {
        cluster.set("transaction.state.log.replication.factor", 1);
        cluster.set("transaction.state.log.min.isr", 1);
        cluster.set("group.initial.rebalance.delay.ms", 0);
        start(1, 2);
        commit("load-the-coordinator");
        commitOmitsPartition();
        staleCommittedOffset();
        if (Cluster.isKafka4()) {
            retriedAutoCommit();
            commitWithoutEpoch();
            unsubscribeDropsFencing();
        }
    }

    private void commitOmitsPartition() throws Exception {
        System.out.println("finding: commit-omits-partition");
        String text = "commitSync returns after " + BATCH + " records, and the committed offset is ";
        for (String protocol : Cluster.isKafka4() ? List.of(CLASSIC, CONSUMER) : List.of(CLASSIC)) {
            Future<Long> moved = Wait.inBackground(() -> commitBatch("moved-" + protocol, protocol, true, false));
            Future<Long> stayed = Wait.inBackground(() -> commitBatch("stayed-" + protocol, protocol, false, false));
            Future<Long> explicit = Wait.inBackground(() -> commitBatch("explicit-" + protocol, protocol, true, true));
            bug(moved.get() < BATCH, protocol + " protocol, new leader: " + text + moved.get());
            control(stayed.get() == BATCH, protocol + " protocol, same leader: " + text + stayed.get());
            workaround(explicit.get() == BATCH, protocol + " protocol, new leader, explicit offsets: " + text + explicit.get());
        }
    }

    /** Returns the committed offset, which was 0 before the batch. */
    private long commitBatch(String group, String protocol, boolean movesLeader, boolean namesOffsets) throws Exception {
        Topic topic = input(group, 1, 2);
        // The consumer's next fetch must still wait at the broker when the leader changes.
        var member = member(group, protocol, Map.of("fetch.max.wait.ms", 25_000), group);
        var last = read(member, BATCH).get(BATCH - 1);
        if (movesLeader) {
            topic.lead(2, 1);
        }
        // The application processes the batch.
        Thread.sleep(5000);
        if (namesOffsets) {
            member.commitSync(Map.of(topic.partition(), new OffsetAndMetadata(last.offset() + 1, last.leaderEpoch(), "")));
        } else {
            member.commitSync();
        }
        return committed(group, topic.partition());
    }

    private void staleCommittedOffset() throws Exception {
        System.out.println("finding: stale-committed-offset");
        String text = "the consumer has committed " + BATCH + ", and committed() returns ";
        long offset = lookUpCommit("seeks", CLASSIC, Start.SEEKS);
        bug(offset < BATCH, "after an early seek, " + text + offset);
        offset = lookUpCommit("polls", CLASSIC, Start.POLLS);
        control(offset == BATCH, "without a seek, " + text + offset);
        offset = lookUpCommit("waits", CLASSIC, Start.WAITS_AND_SEEKS);
        workaround(offset == BATCH, "with position() before the seek, " + text + offset);
        if (Cluster.isKafka4()) {
            offset = lookUpCommit("seeks-consumer", CONSUMER, Start.SEEKS);
            ruledOut("group.protocol is consumer", offset == BATCH, text + offset);
        }
    }

    private long lookUpCommit(String group, String protocol, Start start) throws Exception {
        TopicPartition partition = input(group, 1).partition();
        var response = cluster.network.holdNext(message -> message.isResponse(ApiKeys.OFFSET_FETCH) && message.clientId().equals(group));
        try (var member = member(group, protocol, Map.of(), group)) {
            Wait.until("the offset fetch", () -> poll(member) == 1 && response.count() > 0);
            response.release();
            if (start == Start.WAITS_AND_SEEKS) {
                member.position(partition);
            }
            if (start != Start.POLLS) {
                member.seek(partition, 0);
            }
            read(member, BATCH);
            member.commitSync();
            if (committed(group, partition) != BATCH) {
                throw new IllegalStateException("the coordinator has not stored the commit of " + group);
            }
            return member.committed(Set.of(partition)).get(partition).offset();
        }
    }

    private void retriedAutoCommit() throws Exception {
        System.out.println("finding: retried-auto-commit");
        Future<Long> retried = Wait.inBackground(() -> crashInRebalance("retried", CONSUMER, true, true));
        Future<Long> delivered = Wait.inBackground(() -> crashInRebalance("delivered", CONSUMER, true, false));
        Future<Long> classic = Wait.inBackground(() -> crashInRebalance("retried-classic", CLASSIC, true, true));
        Future<Long> manual = Wait.inBackground(() -> crashInRebalance("manual", CONSUMER, false, true));
        String text = "no record was processed, and the next owner starts at offset ";
        bug(retried.get() > 0, "after a retry, " + text + retried.get());
        control(delivered.get() == 0, "without a retry, " + text + delivered.get());
        workaround(classic.get() == 0, "with the classic protocol, " + text + classic.get());
        ruledOut("enable.auto.commit is false", manual.get() == 0, text + manual.get());
    }

    /** A member polls a batch during a rebalance, and never processes it. Returns the offset at which the next owner starts. */
    private long crashInRebalance(String group, String protocol, boolean autoCommits, boolean losesCommit) throws Exception {
        cluster.admin().createTopics(List.of(new NewTopic(group, Map.of(0, List.of(1), 1, List.of(1))))).all().get();
        cluster.awaitMetadata();
        Map<String, Object> settings = new HashMap<>(Map.of("enable.auto.commit", autoCommits, "auto.commit.interval.ms", NEVER_MS));
        if (protocol.equals(CLASSIC)) {
            // An eager member would poll nothing during the rebalance.
            settings.put("partition.assignment.strategy", CooperativeStickyAssignor.class.getName());
            settings.put("session.timeout.ms", SESSION_SECONDS * 1000);
        }
        var first = member(group, protocol, settings, group);
        awaitEach(2, first);
        first.assignment().forEach(first::position);
        var commit = cluster.network.holdNext(message -> message.isRequest(ApiKeys.OFFSET_COMMIT) && message.clientId().equals(group));
        settings.putAll(Map.of("client.id", group + "-second", "enable.auto.commit", false));
        var second = member(group, protocol, settings, group);
        Wait.until("the rebalance", () -> poll(second) == 1 || poll(first) == 2 && commit.count() > 0);

        Topic kept = writeAndPoll(group, first);
        if (losesCommit) {
            commit.drop();
        } else {
            commit.release();
        }
        Wait.within(5, () -> hasCommit(group, kept.partition()));
        // To the group, a crash is silence.
        cluster.network.lose(message -> message.clientId().equals(group));
        kept.write(1);
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        Wait.until("the next owner's records", () -> {
            records.addAll(second.poll(Duration.ofMillis(50)).records(kept.partition()));
            return !records.isEmpty();
        });
        return records.get(0).offset();
    }

    /** Writes a batch to both partitions, and returns the one from which the member then polls records. */
    private Topic writeAndPoll(String topic, KafkaConsumer<String, String> member) throws Exception {
        List<Topic> partitions = List.of(new Topic(cluster, topic, 0), new Topic(cluster, topic, 1));
        for (Topic partition : partitions) {
            partition.write(BATCH);
        }
        return partitions.get(read(member, 1).get(0).partition());
    }

    private void commitWithoutEpoch() throws Exception {
        System.out.println("finding: commit-without-epoch");
        Future<Long> committing = Wait.inBackground(() -> commitAfterLeave("commits", CONSUMER, false, true));
        Future<Long> closing = Wait.inBackground(() -> commitAfterLeave("closes", CONSUMER, true, true));
        Future<Long> occupied = Wait.inBackground(() -> commitAfterLeave("occupied", CONSUMER, false, false));
        Future<Long> classic = Wait.inBackground(() -> commitAfterLeave("commits-classic", CLASSIC, false, true));
        long newest = 2 * BATCH;
        String text = "the next owner has committed " + newest + ", and the offset is ";
        bug(committing.get() < newest, "after commitSync, " + text + committing.get());
        bug(closing.get() < newest, "after close with auto-commit, " + text + closing.get());
        control(occupied.get() == newest, "if the group still has a member, " + text + occupied.get());
        workaround(classic.get() == newest, "with the classic protocol, " + text + classic.get());
    }

    /** A member exceeds its poll interval, and commits after another has taken over. Returns the committed offset. */
    private long commitAfterLeave(String group, String protocol, boolean autoCommits, boolean empties) throws Exception {
        Topic topic = input(group, 1);
        var first = consumer(group, protocol,
                Map.of("max.poll.interval.ms", 8000, "enable.auto.commit", autoCommits, "auto.commit.interval.ms", NEVER_MS));
        subscribeAndListen(first, group);
        read(first, BATCH);
        Wait.until("the end of the poll interval", () -> describe(group).members().isEmpty());
        topic.write(BATCH);
        var second = member(group, protocol, Map.of(), group);
        read(second, 2 * BATCH);
        second.commitSync();
        if (empties) {
            second.close();
            Wait.until("the empty group", () -> describe(group).members().isEmpty());
        }
        try {
            if (autoCommits) {
                first.close();
            } else {
                first.commitSync();
            }
        } catch (KafkaException refusal) {
            say(group + ": the commit fails with " + refusal.getClass().getSimpleName());
        }
        return committed(group, topic.partition());
    }

    private void unsubscribeDropsFencing() throws Exception {
        System.out.println("finding: unsubscribe-drops-fencing");
        String text = BATCH + " inputs have produced this number of read_committed outputs: ";
        int outputs = transactAfterUnsubscribe("unsubscribes", CONSUMER, false);
        bug(outputs > BATCH, "with the consumer protocol, " + text + outputs);
        outputs = transactAfterUnsubscribe("unsubscribes-classic", CLASSIC, false);
        control(outputs == BATCH, "with the classic protocol, " + text + outputs);
        outputs = transactAfterUnsubscribe("remembers", CONSUMER, true);
        workaround(outputs == BATCH, "with the group metadata from before unsubscribe, " + text + outputs);
    }

    /** A member unsubscribes, and finishes its batch after another has processed it. Returns the number of outputs. */
    private int transactAfterUnsubscribe(String group, String protocol, boolean remembers) throws Exception {
        TopicPartition partition = input(group, 1).partition();
        Topic output = cluster.createTopic(group + "-output", Map.of(), 1);
        try (var first = consumer(group, protocol, Map.of()); var second = consumer(group, protocol, Map.of())) {
            subscribeAndListen(first, group);
            var batch = read(first, BATCH);
            var metadata = first.groupMetadata();
            first.unsubscribe();
            subscribeAndListen(second, group);
            var sameBatch = read(second, BATCH);
            transact(group + "-second", sameBatch, partition, second.groupMetadata(), output);
            transact(group + "-first", batch, partition, remembers ? metadata : first.groupMetadata(), output);
        }
        return output.readCommitted().size();
    }

    private void transact(String id, List<ConsumerRecord<String, String>> batch, TopicPartition partition,
            ConsumerGroupMetadata metadata, Topic output) throws Exception {
        try (var producer = cluster.producer(Map.of("transactional.id", id))) {
            producer.initTransactions();
            producer.beginTransaction();
            batch.forEach(record -> producer.send(new ProducerRecord<>(output.name(), record.key(), record.value())));
            producer.flush();
            try {
                producer.sendOffsetsToTransaction(Map.of(partition, new OffsetAndMetadata(batch.size())), metadata);
                producer.commitTransaction();
                say(id + ": the transaction commits in epoch " + metadata.generationId());
            } catch (KafkaException refusal) {
                producer.abortTransaction();
                say(id + ": the transaction fails with " + refusal.getClass().getSimpleName());
            }
        }
    }

    /** Creates the group's topic with one batch, and commits offset 0. */
    private Topic input(String group, Integer... replicas) throws Exception {
        Topic topic = cluster.createTopic(group, Map.of(), replicas);
        topic.write(BATCH);
        cluster.admin().alterConsumerGroupOffsets(group, Map.of(topic.partition(), new OffsetAndMetadata(0))).all().get();
        return topic;
    }

    private boolean hasCommit(String group, TopicPartition partition) throws Exception {
        return cluster.admin().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().get(partition) != null;
    }

    private static List<ConsumerRecord<String, String>> read(KafkaConsumer<String, String> member, int count) throws Exception {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        Wait.until("the records", () -> {
            member.poll(Duration.ofMillis(50)).forEach(records::add);
            return records.size() >= count;
        });
        return records;
    }
}
