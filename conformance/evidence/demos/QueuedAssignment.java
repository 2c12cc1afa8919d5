import groups.GroupScenario;
import groups.Processor;
import harness.Topic;
import harness.Transactions;
import harness.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/**
 * An idle member is given a partition while its application is busy for longer than max.poll.interval.ms. It leaves, and another
 * member takes over. Its next poll applies the queued assignment. No message is held or lost, and all members have a listener. In the
 * control, a poll applies the assignment in time. See docs/findings/queued-assignment.md.
 */
public final class QueuedAssignment extends GroupScenario {
    private static final int RECORDS = 10;
    /** The member's fetch races with its rejoin, so several groups try. */
    private static final int GROUPS = 5;
    private static final int ROUNDS = 3;
    private static final int POLL_INTERVAL_MS = 6_000;

    @Override
    protected void run() throws Exception {
        Transactions.useOneReplica(cluster);
        start(1);
        cluster.topic("u").write(RECORDS);
        Future<Integer> applied = play("applied", CONSUMER, true);
        Future<Integer> classic = play("classic", CLASSIC, false);
        List<Integer> queued = new ArrayList<>();
        for (int round = 0; round < ROUNDS && queued.stream().allMatch(count -> count == RECORDS); round++) {
            List<Future<Integer>> runs = new ArrayList<>();
            for (int index = 0; index < GROUPS; index++) {
                runs.add(play("queued-" + (round * GROUPS + index), CONSUMER, false));
            }
            for (Future<Integer> run : runs) {
                queued.add(run.get());
            }
        }
        String text = "the number of read_committed outputs for " + RECORDS + " inputs is ";
        bug(queued.stream().anyMatch(count -> count > RECORDS), "with a queued assignment, " + text + queued);
        control(applied.get() == RECORDS, "if a poll applies it in time, " + text + applied.get());
        workaround(classic.get() == RECORDS, "with the classic protocol, " + text + classic.get());
    }

    private Future<Integer> play(String group, String protocol, boolean appliesInTime) throws Exception {
        Topic output = cluster.createTopic(group, Map.of(), 1);
        return Wait.inBackground(() -> {
            var other = join(group, protocol, 300_000);
            var slow = join(group, protocol, POLL_INTERVAL_MS);
            awaitEach(1, other);
            // With the classic protocol, either member can end up with the partition.
            Wait.until("the idle member", () -> poll(other, slow) == 1 && slow.groupMetadata().generationId() > 0
                    && describe(group).members().size() == 2);
            for (int round = 0; round < 10; round++) {
                poll(other, slow);
            }
            other.unsubscribe();
            if (appliesInTime) {
                awaitEach(1, slow);
            }
            Wait.until("the end of the poll interval", () -> describe(group).members().isEmpty());
            subscribeAndListen(other, "u");
            var owner = new Processor(cluster, group + "-owner", other, output);
            owner.awaitBatch(RECORDS);

            // The owner is working on its batch when the slow application resumes its loop.
            var former = new Processor(cluster, group + "-slow", slow, output);
            for (int round = 0; round < 3; round++) {
                if (former.poll(Duration.ofSeconds(1)) > 0) {
                    say(former.process() + " while the owner works on the same records");
                }
            }
            owner.process();
            return owner.outputs();
        });
    }

    private KafkaConsumer<String, String> join(String group, String protocol, int pollIntervalMs) {
        var member = consumer(group, protocol, Map.of("max.poll.interval.ms", pollIntervalMs, "isolation.level", "read_committed"));
        subscribeAndListen(member, "u");
        return member;
    }
}
