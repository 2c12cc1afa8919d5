import harness.Network.Hold;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A transaction coordinator's decision reaches broker 2, but not broker 3, which is still in the ISR. Broker 2 is elected and sends
 * markers. Broker 3 is elected next, and decides the opposite. In the controls, broker 3 catches up first. No broker stops. See
 * docs/findings/unreplicated-decision.md.
 */
public final class UnreplicatedDecision extends Scenario {
    private static final String TIMEOUT_CHECK = "transaction.abort.timed.out.transaction.cleanup.interval.ms";
    private static final int RECORDS = 100;

    private Topic log;

    private record Result(boolean isAtomic, String text) {}

    @Override
    protected void run() throws Exception {
        // Only broker 1 looks for time-outs, so that the commit need not race broker 3's next check (every 10 s by default).
        cluster.set(TIMEOUT_CHECK, 3_600_000);
        cluster.node(1).set(TIMEOUT_CHECK, 300);
        cluster.set("replica.lag.time.max.ms", 120_000);
        cluster.start(1, 2, 3);
        log = cluster.topic("__transaction_state");

        for (Result result : List.of(commit("control-commit", false), timeOut("control-timeout", false))) {
            control(result.isAtomic, result.text);
        }
        for (Result result : List.of(commit("commit", true), timeOut("timeout", true))) {
            bug(!result.isAtomic, result.text);
            if (!result.isAtomic) {
                lostDespite(log);
            }
        }
    }

    /** The decision is the abort after a time-out. The producer then commits. */
    private Result timeOut(String name, boolean lags) throws Exception {
        Topic data = cluster.createTopic(name, Map.of("min.insync.replicas", 2), 2, 1);
        var producer = cluster.producer(Map.of("transactional.id", name, "transaction.timeout.ms", 10_000));
        producer.initTransactions();
        log.lead(1, 2, 3);
        producer.beginTransaction();
        for (int index = 0; index < RECORDS; index++) {
            producer.send(new ProducerRecord<>(name, "k" + index, "v"));
        }
        producer.flush();
        electTwice(lags, () -> { }, data);

        String outcome = "succeeded";
        try {
            producer.commitTransaction();
        } catch (KafkaException refused) {
            outcome = "threw " + refused.getClass().getSimpleName();
        }
        producer.close(Duration.ZERO);
        int visible = committed(data, RECORDS);
        return new Result(visible == (outcome.equals("succeeded") ? RECORDS : 0),
                "commitTransaction %s, and read_committed sees %d of its %d records".formatted(outcome, visible, RECORDS));
    }

    /** The decision is a commit, whose marker reaches one of two partitions. The producer dies, and its successor starts. */
    private Result commit(String name, boolean lags) throws Exception {
        Topic debit = cluster.createTopic(name + "-debit", Map.of(), 2);
        Topic credit = cluster.createTopic(name + "-credit", Map.of(), 1);
        var producer = cluster.producer(Map.of("transactional.id", name, "transaction.timeout.ms", 600_000));
        producer.initTransactions();
        log.lead(1, 2, 3);
        producer.beginTransaction();
        for (Topic topic : List.of(debit, credit)) {
            producer.send(new ProducerRecord<>(topic.name(), "k", "v")).get();
        }
        Hold markers = cluster.network.lose(message -> message.isRequest(ApiKeys.WRITE_TXN_MARKERS) && message.node() == 1);
        // The producer's retries would repeat the decision on the next coordinator.
        Hold retries = cluster.network.lose(message -> message.isRequest(ApiKeys.END_TXN) && message.node() != 1);
        electTwice(lags, () -> Wait.inBackground(() -> {
            producer.commitTransaction();
            return null;
        }), debit);
        producer.close(Duration.ZERO);
        retries.drop();
        markers.drop();

        try (var successor = cluster.producer(Map.of("transactional.id", name))) {
            successor.initTransactions();
        }
        int debits = committed(debit, 1);
        int credits = committed(credit, 1);
        return new Result(debits == credits, "read_committed sees %d debit and %d credit of one transaction".formatted(debits, credits));
    }

    /** Lets broker 1 append a decision, elects broker 2, gives it time to write a marker to {@code data}, and elects broker 3. */
    private void electTwice(boolean lags, Runnable decide, Topic data) throws Exception {
        long records = data.log(2).orElseThrow().endOffset();
        Hold fetches = cluster.network.hold(message -> message.isRequest(ApiKeys.FETCH) && message.node() == 1
                && message.clientId().startsWith("broker-3-"));
        fetches.awaitMessage();
        Hold laterFetches = cluster.holdFetches(3);
        long end = log.log(3).orElseThrow().endOffset();
        decide.run();
        Wait.until("the decision on broker 2", () -> log.log(2).orElseThrow().endOffset() > end);
        if (!lags) {
            laterFetches.drop();
            fetches.drop();
            Wait.until("the decision on broker 3", () -> log.log(3).orElseThrow().endOffset() > end);
        }
        log.lead(2, 1, 3);
        boolean hasMarker = Wait.within(10, () -> data.log(2).orElseThrow().endOffset() > records);
        log.lead(3, 1, 2);
        laterFetches.drop();
        fetches.drop();
        say("broker 2 has written " + (hasMarker ? "a" : "no") + " marker to " + data.name() + ", and broker 3 leads", log);
    }

    /** Counts the visible records, once a marker follows the written ones. */
    private static int committed(Topic topic, int written) throws Exception {
        Wait.until("a marker in " + topic.name(), () -> topic.log(topic.state().leader()).orElseThrow().highWatermark() > written);
        return topic.readCommitted().size();
    }
}
