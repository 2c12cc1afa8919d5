import harness.Network.Hold;
import harness.Topic;
import harness.Wait;
import org.apache.kafka.common.protocol.ApiKeys;
import tiering.Store;
import tiering.TieringScenario;

/**
 * Four harms of unclean elections that the fixed variant of the model `tiering` keeps. Each topic is also read just before the
 * step that does the harm, as its control. See docs/findings/known-limits.md.
 */
public final class UncleanTieringLimits extends TieringScenario {
    @Override
    protected void steps() throws Exception {
        cluster.start(4);
        winnerLacksSegment();
        followerLacksSegments();
        lateDeletion();
        droppedLogStart();
    }

    /** The leader is deleting an expired segment, and the winner has never heard of the new log start offset. */
    private void winnerLacksSegment() throws Exception {
        Topic topic = tiered("winner", 1, 2);
        write(topic, 35);
        expireLocally(topic, 30, 1, 2);
        cluster.stop(2);
        expireFirstSegment(topic);
        control(readFirst(topic));
        handOver(topic, 1, 2);
        bug(readFirst(topic));
        cluster.start(1);
    }

    /** An empty winner deletes the remote segments. The next one has their records on its disk, but its follower has not. */
    private void followerLacksSegments() throws Exception {
        Topic topic = tiered("follower", 1, 2, 4);
        cluster.stop(4);
        write(topic, 25);
        cluster.stop(2);
        expireLocally(topic, 20, 1);
        topic.set("local.retention.bytes", -2);
        handOver(topic, 1, 4);
        Wait.until("the deletion of the remote segments", () -> Store.segments(topic.name()).isEmpty());
        handOver(topic, 4, 2);
        control(read(topic));
        cluster.start(1);
        topic.lead(1, 2);
        bug(read(topic));
        cluster.start(4);
    }

    /** An empty winner starts to delete the remote segments, and its record arrives when the first leader is back. */
    private void lateDeletion() throws Exception {
        Topic topic = tiered("late", 1, 4);
        cluster.stop(4);
        write(topic, 25);
        expireLocally(topic, 20, 1);
        Hold deletion = cluster.network.hold(
                message -> message.isRequest(ApiKeys.PRODUCE) && message.clientId().startsWith(METADATA_TOPIC + "_client_4"));
        handOver(topic, 1, 4);
        deletion.awaitMessage();
        Hold heartbeats = cluster.holdHeartbeats(4);
        cluster.awaitFencing(4);
        cluster.start(1);
        topic.electUncleanly();
        control(read(topic));
        deletion.release();
        heartbeats.drop();
        Wait.until("the deletion", () -> !Store.segments(topic.name()).contains("0-9"));
        bug(read(topic));
    }

    /** DeleteRecords moves the log start offset of a history that the next unclean election drops. */
    private void droppedLogStart() throws Exception {
        Topic topic = tiered("start", 1, 2);
        cluster.stop(2);
        write(topic, 5);
        handOver(topic, 1, 2);
        topic.write(5);
        topic.deleteRecords(5);
        handOver(topic, 2, 1);
        write(topic, 1);
        control(read(topic));
        cluster.start(2);
        topic.lead(2, 1);
        bug(read(topic));
    }
}
