import harness.Network.Hold;
import harness.Topic;
import harness.Wait;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;
import tiering.Store;
import tiering.TieringScenario;

/**
 * Each topic has 55 records, and retention.bytes lets none of them expire. In two topics, the leader's uploaded offset is outdated,
 * so it counts segments in both tiers: after a clean election, and after a timeout at the end of an upload. Each has a control
 * whose leader knows that offset. See docs/findings/counted-in-both-tiers.md.
 */
public final class CountedInBothTiers extends TieringScenario {
    /** The default is 30 seconds. The last uploads and the election must fit into one interval. */
    private static final int TASK_INTERVAL_SECONDS = 20;

    @Override
    protected void steps() throws Exception {
        cluster.stop(1, 2);
        // The default is two minutes.
        cluster.node(1).set("rlmm.config.remote.log.metadata.consume.wait.ms", 8_000);
        cluster.node(2).set("remote.log.manager.task.interval.ms", TASK_INTERVAL_SECONDS * 1000);
        cluster.node(2).set("remote.log.manager.copier.thread.pool.size", 1);
        cluster.start(1, 2);
        CompletableFuture<Void> busy = occupyCopier();
        Topic informed = uploaded("informed", 55, 60, 3, 2);
        Topic elected = uploaded("elected", 5, 60, 3, 2);
        Topic timedOut = uploaded("timed-out", 45, 50, 1);
        Topic inTime = uploaded("in-time", 55, 50, 1);
        Hold metadata = delayEndOfUpload(timedOut);

        awaitUpload(informed, 2, 49);
        Wait.until("the other topic's upload", busy::isDone);
        // With this upload, the next wait ends just after a run of broker 2's follower task.
        write(elected, 10);
        awaitUpload(elected, 2, 9);
        write(elected, 40);
        awaitUpload(elected, 3, 49);
        elected.lead(2, 3);
        informed.lead(2, 3);
        say("broker 2 has won both elections, but has not seen the last four uploads of topic elected", elected, informed);

        Wait.until("the timeout of broker 1", () -> logged("Timed out in catching up").isPresent());
        metadata.release();
        say("broker 1 reads the metadata topic again");
        // The first run of the expiration task can be too early for the metadata manager.
        Wait.within(2 * TASK_INTERVAL_SECONDS,
                () -> elected.log(2).orElseThrow().startOffset() > 0 && timedOut.log(1).orElseThrow().startOffset() > 0);
        judge(informed, elected);
        judge(inTime, timedOut);
    }

    /** Creates a topic whose closed segments are uploaded. Its retention.bytes is the size of {@code limit} records. */
    private Topic uploaded(String name, int records, int limit, Integer... replicas) throws Exception {
        Topic topic = tiered(name, replicas);
        write(topic, records);
        awaitUpload(topic, replicas[0], records - 6);
        topic.set("retention.bytes", limit * RECORD_BYTES);
        return topic;
    }

    /** Keeps broker 2's only copier thread in the upload of another topic. The result completes when that begins. */
    private CompletableFuture<Void> occupyCopier() throws Exception {
        Topic other = tiered("other", 2);
        CompletableFuture<Void> started = new CompletableFuture<>();
        Store.inject(other.name(), (broker, call) -> {
            started.complete(null);
            new CompletableFuture<Void>().join();
        });
        write(other, 15);
        return started;
    }

    /** Broker 1 uploads one more segment, but does not see the record that finishes it. No retry adds an overlapping segment. */
    private Hold delayEndOfUpload(Topic topic) throws Exception {
        CompletableFuture<Hold> metadata = new CompletableFuture<>();
        Store.inject(topic.name(), (broker, call) -> {
            if (call != Store.Call.COPY) {
                return;
            }
            if (metadata.isDone()) {
                throw new RemoteStorageException("503 Service Unavailable");
            }
            try {
                metadata.complete(holdRemoteMetadata(1));
            } catch (Exception failure) {
                throw new RemoteStorageException(failure);
            }
        });
        write(topic, 10);
        Wait.until("the upload of offsets 40 to 49", () -> Store.segments(topic.name()).contains("40-49"));
        return metadata.get();
    }
}
