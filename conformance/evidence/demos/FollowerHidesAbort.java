import harness.Scenario;
import harness.Topic;
import harness.Transactions;
import harness.Wait;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A follower copies several transactions in one fetch, and stores too high a last stable offset in its transaction index. As the
 * leader, it then returns aborted records. The controls are the first leader, a topic with one producer, and the same replica with
 * rebuilt indexes. See docs/findings/follower-hides-abort.md.
 */
public final class FollowerHidesAbort extends Scenario {
    private static final int RECORD_BYTES = 1000;
    /** A fetch of the default size from here ends inside the second aborted transaction. */
    private static final long RESUME_AT = 450;
    private static final long END = 1606;

    @Override
    protected void run() throws Exception {
        Transactions.useOneReplica(cluster);
        cluster.start(1);
        var first = new Transactions(cluster, "p");
        var second = new Transactions(cluster, "q");
        cluster.start(2);
        Topic suspect = cluster.createTopic("two-producers", Map.of(), 2, 1);
        Topic single = cluster.createTopic("one-producer", Map.of(), 2, 1);
        cluster.stop(2);
        fill(suspect, first, second);
        fill(single, first, first);
        int aborted = aborted(suspect);
        control(aborted == 0, describe(suspect, aborted));

        cluster.start(2);
        suspect.electPreferred();
        single.electPreferred();
        say("broker 2 has restarted, has caught up, and leads", suspect, single);
        aborted = aborted(suspect);
        bug(aborted > 0, describe(suspect, aborted));
        if (aborted > 0) {
            despite(suspect);
        }
        aborted = aborted(single);
        control(aborted == 0, describe(single, aborted));

        // A broker that lacks a segment's offset index rebuilds all its indexes, one batch at a time.
        Path offsetIndex = suspect.log(2).orElseThrow().folder().resolve("%020d.index".formatted(0));
        cluster.stop(2);
        Files.delete(offsetIndex);
        cluster.start(2);
        suspect.electPreferred();
        aborted = aborted(suspect);
        control(aborted == 0, "with rebuilt indexes, " + describe(suspect, aborted));
    }

    private static void fill(Topic topic, Transactions first, Transactions last) throws Exception {
        first.commit(1300, RECORD_BYTES, topic);
        first.abort(1, RECORD_BYTES, topic);
        first.abort(300, RECORD_BYTES, topic);
        Wait.until("the second ABORT marker", () -> topic.log(1).orElseThrow().endOffset() == END - 2);
        last.commit(1, RECORD_BYTES, topic);
        Wait.until("the last marker", () -> topic.log(1).orElseThrow().endOffset() == END);
    }

    /** The number of aborted records that a read_committed consumer receives if it resumes in the first transaction. */
    private int aborted(Topic topic) throws Exception {
        AtomicInteger aborted = new AtomicInteger();
        try (var consumer = cluster.consumer(Map.of("isolation.level", "read_committed"))) {
            consumer.assign(List.of(topic.partition()));
            consumer.seek(topic.partition(), RESUME_AT);
            Wait.until("the records", () -> {
                aborted.addAndGet(Transactions.aborted(consumer.poll(Duration.ofMillis(100))));
                return consumer.position(topic.partition()) >= END;
            });
        }
        return aborted.get();
    }

    private static String describe(Topic topic, int aborted) throws Exception {
        return "broker %d returns %d aborted records of topic %s".formatted(topic.state().leader(), aborted, topic.name());
    }
}
