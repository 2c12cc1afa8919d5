import harness.Network.Hold;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import kafka.server.AbstractFetcherThread;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A follower's fetcher thread pauses before a truncation, while the leadership leaves and returns. It then removes acknowledged
 * records. The demo pauses that thread itself, except in the control. See docs/findings/late-truncation.md.
 */
public final class LateTruncation extends Scenario {
    private static final int SHARED_RECORDS = 100;

    @Override
    protected void run() throws Exception {
        cluster.start(1, 2, 3);
        // A fetcher thread without a partition would be shut down.
        Topic other = cluster.createTopic("other", Map.of(), 2, 3);
        other.write(1);
        Topic control = electThreeTimes("control", new CompletableFuture<>(), new CompletableFuture<>());
        var fetcher = (AbstractFetcherThread) cluster.node(3).broker().replicaManager().replicaFetcherManager().getFetcher(other.partition()).get();
        PausingLock lock = new PausingLock(fetcher);
        say("from now on, the demo pauses broker 3's fetcher thread for broker 2 when it enters truncateOnFetchResponse");
        reportLosses(electThreeTimes("bug", lock.paused, lock.resumed), control);
    }

    private Topic electThreeTimes(String name, CompletableFuture<Void> paused, CompletableFuture<Void> resumed) throws Exception {
        Topic topic = cluster.createTopic(name, Map.of("min.insync.replicas", 2), 1, 2, 3);
        topic.write(SHARED_RECORDS);
        Hold lag = holdFetches(2, 1);
        lag.awaitMessage();
        topic.writeToLeader("unacknowledged", "v");
        Wait.until("the record on broker 3", () -> end(topic) > SHARED_RECORDS);
        topic.lead(2, 1, 3);
        lag.drop();
        Wait.until("broker 3's truncation", () -> paused.isDone() || end(topic) == SHARED_RECORDS);
        say("broker 2 has told broker 3 to truncate to offset " + SHARED_RECORDS, topic);

        topic.lead(1, 2, 3);
        topic.write(1000);
        topic.lead(2, 1, 3);
        say("broker 1 has led and acknowledged 1000 records, and broker 3's log ends at " + end(topic), topic);

        Hold next = holdFetches(3, 2);
        resumed.complete(null);
        next.awaitMessage();
        say("before its next fetch, broker 3's log ends at " + end(topic), topic);
        topic.lead(3, 1, 2);
        next.drop();
        return topic;
    }

    private Hold holdFetches(int follower, int leader) {
        return cluster.network.hold(message -> message.isRequest(ApiKeys.FETCH) && message.node() == leader
                && message.clientId().startsWith("broker-" + follower + "-"));
    }

    private static long end(Topic topic) {
        return topic.log(3).orElseThrow().endOffset();
    }

    /** Passes every call on to the fetcher's own lock. It only adds a wait, at a point where the thread does not hold that lock. */
    private static final class PausingLock extends ReentrantLock {
        private static final long serialVersionUID = 1;

        private final transient CompletableFuture<Void> paused = new CompletableFuture<>();
        private final transient CompletableFuture<Void> resumed = new CompletableFuture<>();
        private final ReentrantLock original;

        PausingLock(AbstractFetcherThread fetcher) throws ReflectiveOperationException {
            Field field = AbstractFetcherThread.class.getDeclaredField("partitionMapLock");
            field.setAccessible(true);
            original = (ReentrantLock) field.get(fetcher);
            field.set(fetcher, this);
        }

        @Override
        public void lock() {
            boolean truncates = StackWalker.getInstance()
                    .walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals("truncateOnFetchResponse")));
            if (truncates && !original.isHeldByCurrentThread()) {
                paused.complete(null);
                resumed.join();
            }
            original.lock();
        }

        @Override
        public void lockInterruptibly() throws InterruptedException {
            original.lockInterruptibly();
        }

        @Override
        public void unlock() {
            original.unlock();
        }
    }
}
