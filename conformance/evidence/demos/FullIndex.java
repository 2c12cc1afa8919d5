import harness.Scenario;
import harness.Topic;
import harness.Transactions;
import harness.Wait;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * A follower's time index fills in the middle of a fetch. The follower stops, and returns aborted records once it leads. If its
 * segment needs more entries than an index has, its broker cannot start after an unclean shutdown. One producer writes, which rules
 * out follower-hides-abort. See docs/findings/full-index.md.
 */
public final class FullIndex extends Scenario {
    /** A time index then has room for 84 entries. */
    private static final Map<String, Integer> SMALL_INDEX = Map.of("segment.index.bytes", 1024);
    /** This is above index.interval.bytes, so each record takes an entry. */
    private static final int RECORD_BYTES = 5000;
    private static final String FAILURE = "Attempt to append to a full";

    @Override
    protected void run() throws Exception {
        Transactions.useOneReplica(cluster);
        cluster.start(1);
        var writer = new Transactions(cluster, "p");
        cluster.start(2);
        // This comes first, because any topic with a small index can keep the broker from starting.
        addReplica("new-default-index", Map.of());
        workaround(restartsUncleanly(), "with a new replica of a topic with the default index, broker 2 starts after a crash");

        Topic small = cluster.createTopic("small-index", SMALL_INDEX, 2, 1);
        Topic usual = cluster.createTopic("default-index", Map.of(), 2, 1);
        // The shutdown adds an entry for this transaction to broker 2's time index, which is then one ahead of the leader's.
        writer.commit(1, 1, small, usual);
        Wait.until("the markers", () -> small.log(2).orElseThrow().highWatermark() == 2 && usual.log(2).orElseThrow().highWatermark() == 2);
        cluster.stop(2);
        for (int count = 0; count < 45; count++) {
            writer.commit(1, RECORD_BYTES, small, usual);
            writer.abort(1, RECORD_BYTES, small, usual);
        }
        int aborted = aborted(small);
        control(aborted == 0, describe(small, aborted));

        cluster.start(2);
        usual.awaitIsr(1, 2);
        bug(!catchesUp(small), "after a restart of broker 2, topic small-index has " + small.state()
                + logged(FAILURE).map(line -> "; Kafka logs: " + line).orElse(""));
        cluster.stop(2);
        cluster.start(2);
        small.electPreferred();
        aborted = aborted(small);
        bug(aborted > 0, "after another restart, " + describe(small, aborted));
        usual.electPreferred();
        aborted = aborted(usual);
        workaround(aborted == 0, describe(usual, aborted));

        addReplica("new-small-index", SMALL_INDEX);
        boolean starts = restartsUncleanly();
        bug(!starts, "with a new replica of a topic with a small index, broker 2 " + (starts ? "starts" : "exits") + " after a crash");
    }

    /** Waits until broker 2 is in the ISR, or its fetcher has given the partition up. */
    private boolean catchesUp(Topic topic) throws Exception {
        Wait.until("the fetches of broker 2",
                () -> topic.state().isr().contains(2) || logged("Partition " + topic.partition() + " marked as failed").isPresent());
        return topic.state().isr().contains(2);
    }

    /** After DeleteRecords, the new replica's segments begin at other offsets than the leader's. */
    private void addReplica(String name, Map<String, ?> settings) throws Exception {
        Topic topic = cluster.createTopic(name, settings, 1);
        long start = System.currentTimeMillis();
        try (var producer = cluster.producer(Map.of("linger.ms", 0))) {
            for (int index = 0; index < 180; index++) {
                producer.send(new ProducerRecord<>(name, 0, start + index, "k", "v".repeat(RECORD_BYTES))).get();
            }
        }
        topic.deleteRecords(40);
        topic.reassign(1, 2);
        catchesUp(topic);
    }

    /** False if the broker asks the JVM to exit while it starts. */
    private boolean restartsUncleanly() throws Exception {
        cluster.stop(2);
        cluster.node(2).forgetCleanShutdown();
        Future<Void> exit = interceptExit();
        Future<Void> start = Wait.inBackground(() -> {
            cluster.start(2);
            return null;
        });
        Wait.until("the start of broker 2", () -> exit.isDone() || start.isDone());
        if (exit.isDone()) {
            return false;
        }
        start.get();
        return true;
    }

    /** All nodes share this JVM, so a thread that would end it waits forever instead. The result completes then. */
    private static Future<Void> interceptExit() throws ReflectiveOperationException {
        Class<?> exit;
        try {
            exit = Class.forName("org.apache.kafka.common.utils.internals.Exit");
        } catch (ClassNotFoundException before44) {
            exit = Class.forName("org.apache.kafka.common.utils.Exit");
        }
        Class<?> procedure = Class.forName(exit.getName() + "$Procedure");
        CompletableFuture<Void> called = new CompletableFuture<>();
        Object handler = Proxy.newProxyInstance(exit.getClassLoader(), new Class<?>[] {procedure}, (proxy, method, arguments) -> {
            called.complete(null);
            return new CompletableFuture<Void>().join();
        });
        exit.getMethod("setExitProcedure", procedure).invoke(null, handler);
        exit.getMethod("setHaltProcedure", procedure).invoke(null, handler);
        return called;
    }

    private static int aborted(Topic topic) throws Exception {
        return Transactions.aborted(topic.readCommitted());
    }

    private static String describe(Topic topic, int aborted) throws Exception {
        return "broker %d returns %d aborted records of topic %s".formatted(topic.state().leader(), aborted, topic.name());
    }
}
