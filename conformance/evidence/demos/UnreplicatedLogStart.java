import harness.Network.Hold;
import harness.Topic;
import harness.Wait;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;
import tiering.Store;
import tiering.TieringScenario;

/**
 * The leader changes while the store fails to delete an expired segment, and before the follower has fetched the new log start
 * offset. In the control, the follower has fetched it. See docs/findings/tiered-offsets.md.
 */
public final class UnreplicatedLogStart extends TieringScenario {
    @Override
    protected void steps() throws Exception {
        Topic bug = tiered("bug", 1, 2);
        Topic control = tiered("control", 1, 2);
        List<Topic> topics = List.of(bug, control);
        for (Topic topic : topics) {
            write(topic, 35);
            expireLocally(topic, 30, 1, 2);
        }
        expireFirstSegment(control);
        Wait.until("the follower's log start offset", () -> control.log(2).orElseThrow().startOffset() == 10);
        Hold fetches = cluster.network.hold(
                message -> message.node() == 1 && message.isRequest(ApiKeys.FETCH) && message.clientId().startsWith("broker-2-"));
        fetches.awaitMessage();
        expireFirstSegment(bug);
        if (bug.log(2).orElseThrow().startOffset() > 0) {
            throw new IllegalStateException("the follower has fetched the new log start offset");
        }
        for (Topic topic : topics) {
            topic.lead(2, 1);
        }
        fetches.drop();
        for (Topic topic : topics) {
            // This record closes a segment, whose upload shows that the new leader has looked for its log start offset.
            write(topic, 1, 6 * RECORD_BYTES);
            awaitUpload(topic, 2, 34);
            Store.recover(topic.name());
            Wait.until("the deletion", () -> !Store.segments(topic.name()).contains("0-9"));
        }
        // A release that counts sizes wrongly expires more segments, and the next expiry ends the bug.
        if (control.log(2).orElseThrow().startOffset() != 10 || bug.log(2).orElseThrow().startOffset() > 10) {
            throw new IllegalStateException("the new leader has expired more than the first segment");
        }
        bug(readFirst(bug));
        control(readFirst(control));
        bug.deleteRecords(10);
        workaround(readFirst(bug));
    }
}
