import groups.GroupScenario;
import harness.Cluster;
import harness.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.TopicPartition;

/** A topic is deleted while the offsets have no leader. A classic group then skips the first records of its successor. */
public final class RecreatedTopicKeepsOffsets extends GroupScenario {
    private static final int COMMITTED = 600;
    private static final int RECORDS = 1000;

    @Override
    protected void run() throws Exception {
        cluster.set("group.initial.rebalance.delay.ms", 0);
        start(1, 2);
        offsets.lead(2);
        for (String topic : List.of("control", "suspect")) {
            cluster.createTopic(topic, Map.of(), 1).write(COMMITTED);
            consume(topic, CLASSIC, COMMITTED);
        }
        if (Cluster.isKafka4()) {
            consume("suspect", CONSUMER, COMMITTED);
        }
        delete("control");
        Wait.until("the deletion of the offset", () -> cluster.admin().listConsumerGroupOffsets("control-" + CLASSIC)
                .partitionsToOffsetAndMetadata().get().isEmpty());
        cluster.stop(2);
        delete("suspect");
        say("topic suspect was deleted while the coordinator's broker was down", offsets);
        cluster.start(2);
        for (String topic : List.of("control", "suspect")) {
            cluster.createTopic(topic, Map.of(), 1).write(RECORDS);
        }
        int read = consume("control", CLASSIC, RECORDS);
        control(read == RECORDS, report(CLASSIC, read, "control"));
        read = consume("suspect", CLASSIC, RECORDS);
        bug(read < RECORDS, report(CLASSIC, read, "suspect"));
        cluster.admin().deleteConsumerGroupOffsets("suspect-" + CLASSIC, Set.of(new TopicPartition("suspect", 0))).all().get();
        read = consume("suspect", CLASSIC, RECORDS);
        workaround(read == RECORDS, "after its offsets are deleted, " + report(CLASSIC, read, "suspect"));
        if (Cluster.isKafka4()) {
            read = consume("suspect", CONSUMER, RECORDS);
            ruledOut("group.protocol is consumer", read == RECORDS, report(CONSUMER, read, "suspect"));
        }
    }

    private void delete(String topic) throws Exception {
        cluster.admin().deleteTopics(List.of(topic)).all().get();
        cluster.awaitMetadata();
    }

    /** Reads up to the end offset, commits, and returns the number of records. */
    private int consume(String topic, String protocol, long end) throws Exception {
        var read = new AtomicInteger();
        try (var member = member(topic + "-" + protocol, protocol, Map.of(), topic)) {
            Wait.until("the records", () -> {
                read.addAndGet(member.poll(Duration.ofMillis(50)).count());
                return !member.assignment().isEmpty() && member.position(new TopicPartition(topic, 0)) == end;
            });
            member.commitSync();
        }
        return read.get();
    }

    private static String report(String protocol, int read, String topic) {
        return "a " + protocol + " member reads " + read + " of the " + RECORDS + " records of the new topic " + topic;
    }
}
