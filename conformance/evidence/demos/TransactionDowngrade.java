import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;

/**
 * The operator lowers transaction.version from 2 to 0 while a transaction is open. In the control, the new level is 1. See
 * docs/findings/transaction-downgrade.md.
 */
public final class TransactionDowngrade extends Scenario {
    private static final String FEATURE = "transaction.version";
    private static final int TIMEOUT_SECONDS = 15;

    @Override
    protected void run() throws Exception {
        cluster.set("transaction.abort.timed.out.transaction.cleanup.interval.ms", 500);
        cluster.start(1, 2, 3);

        Topic control = commitAfterDowngrade("control", 1);
        control(ends(control), describe(control));
        Topic bug = commitAfterDowngrade("bug", 0);
        bug(!ends(bug), describe(bug));

        // The coordinator keeps the failed transition in memory, so it must load the transaction again.
        cluster.setFeature(FEATURE, 1);
        Topic log = cluster.topic("__transaction_state");
        log.lead(log.state().leader() == 1 ? new Integer[] {2, 1, 3} : new Integer[] {1, 2, 3});
        workaround(ends(bug), describe(bug));
    }

    /** Returns a topic with one record of the transaction, and a later one without a transaction. */
    private Topic commitAfterDowngrade(String name, int level) throws Exception {
        cluster.setFeature(FEATURE, 2);
        Topic topic = cluster.createTopic(name, Map.of(), 2);
        var producer = cluster.producer(Map.of("transactional.id", name, "transaction.timeout.ms", TIMEOUT_SECONDS * 1000));
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(name, "open", "v")).get();
        cluster.setFeature(FEATURE, level);
        String outcome = "succeeded";
        try {
            producer.commitTransaction();
        } catch (KafkaException failure) {
            outcome = "threw " + failure;
        }
        producer.close(Duration.ZERO);
        say("after the downgrade to " + level + ", commitTransaction " + outcome);
        topic.write("later", "v");
        return topic;
    }

    /** True if a marker follows the two records, at the latest soon after the transaction's time-out. */
    private static boolean ends(Topic topic) throws Exception {
        return Wait.within(TIMEOUT_SECONDS + 10, () -> topic.log(2).orElseThrow().highWatermark() > 2);
    }

    private String describe(Topic topic) throws Exception {
        var state = cluster.admin().describeTransactions(List.of(topic.name())).description(topic.name()).get().state();
        return "the transaction is %s, and read_committed sees %s"
                .formatted(state, topic.readCommitted().stream().map(record -> record.key()).toList());
    }
}
