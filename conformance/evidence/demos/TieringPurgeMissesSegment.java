import harness.Network.Hold;
import harness.Topic;
import harness.Wait;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.common.protocol.ApiKeys;
import tiering.Store;
import tiering.TieringScenario;

/**
 * A new leader has not read of the last upload when tiering is switched off, so that segment stays. After switching on, the records
 * below it are lost, also with our fixes. In the control, tiering stays on. See docs/findings/tiering-enabled-again.md.
 */
public final class TieringPurgeMissesSegment extends TieringScenario {
    @Override
    protected void steps() throws Exception {
        Topic bug = tiered("bug", 1, 2);
        Topic control = tiered("control", 1, 2);
        List<Topic> topics = List.of(bug, control);
        for (Topic topic : topics) {
            write(topic, 15);
            awaitUpload(topic, 2, 9);
        }
        Hold lag = cluster.network.hold(
                message -> message.isRequest(ApiKeys.FETCH) && message.clientId().startsWith(METADATA_TOPIC + "_client_2"));
        lag.awaitMessage();
        for (Topic topic : topics) {
            write(topic, 10);
            awaitUpload(topic, 1, 19);
        }
        // Without copying, the new leader writes no metadata record, for which it would have to catch up.
        bug.set("remote.log.copy.disable", true);
        bug.lead(2, 1);
        Topic metadata = cluster.topic(METADATA_TOPIC);
        long end = metadata.log(3).orElseThrow().endOffset();
        Future<Void> switched = Wait.inBackground(() -> {
            set(bug, Map.of(TIERING, false, "remote.log.delete.on.disable", true, "remote.log.copy.disable", false));
            return null;
        });
        Wait.until("the first deletion", () -> metadata.log(3).orElseThrow().endOffset() > end);
        lag.release();
        switched.get();
        say("tiering is off, and the store has " + Store.segments(bug.name()));
        control(read(bug));

        bug.set(TIERING, true);
        for (Topic topic : topics) {
            expireLocally(topic, 20, 1, 2);
        }
        judge(control, bug);
    }
}
