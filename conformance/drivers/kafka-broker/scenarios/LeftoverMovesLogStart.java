import harness.Topic;
import harness.Wait;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;
import tiering.Store;
import tiering.TieringScenario;

/**
 * The store fails to delete the segments when tiering is switched off, and deletes only the first one when it is on again. Both
 * brokers have all records on their disks. In the control, all deletions succeed. See docs/findings/tiered-offsets.md.
 */
public final class LeftoverMovesLogStart extends TieringScenario {
    @Override
    protected void steps() throws Exception {
        Topic bug = tiered("bug", 1, 2);
        Topic control = tiered("control", 1, 2);
        List<Topic> topics = List.of(bug, control);
        for (Topic topic : topics) {
            write(topic, 35);
            awaitUpload(topic, 1, 29);
        }
        AtomicInteger deletions = new AtomicInteger();
        Store.inject(bug.name(), (broker, call) -> {
            if (call == Store.Call.DELETE && deletions.incrementAndGet() != 2) {
                throw new RemoteStorageException("503 Service Unavailable");
            }
        });
        for (Topic topic : topics) {
            set(topic, Map.of(TIERING, false, "remote.log.delete.on.disable", true));
        }
        Wait.until("the first deletions", () -> deletions.get() > 0 && Store.segments(control.name()).isEmpty());
        for (Topic topic : topics) {
            topic.set(TIERING, true);
        }
        Wait.until("the repeated deletions", () -> deletions.get() > 2);
        say("tiering is on again, and the store has " + Store.segments(bug.name()));
        for (Topic topic : topics) {
            topic.lead(2, 1);
        }
        Wait.within(15, () -> bug.log(2).orElseThrow().startOffset() > 0);
        judge(control, bug);
    }
}
