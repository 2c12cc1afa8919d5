import harness.Topic;
import harness.Wait;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;
import tiering.Store;
import tiering.TieringScenario;

/**
 * The store fails to delete a segment, and the next leader takes its base for the log start offset. In the controls, all
 * deletions succeed. See docs/findings/tiered-offsets.md.
 */
public final class LeftoverMovesLogStart extends TieringScenario {
    @Override
    protected void steps() throws Exception {
        afterSwitches();
        afterUncleanElection();
    }

    /** The deletions fail when tiering is switched off, and only the first succeeds when it is on again. All records are local. */
    private void afterSwitches() throws Exception {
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

    /** The dropped history's segment 20-29 stays. A new replica downloads its epoch, although that ends at the log start offset. */
    private void afterUncleanElection() throws Exception {
        Topic bug = tiered("unclean", 1, 2);
        Topic control = tiered("unclean-control", 1, 2);
        List<Topic> topics = List.of(bug, control);
        for (Topic topic : topics) {
            write(topic, 10);
        }
        cluster.stop(2);
        for (Topic topic : topics) {
            write(topic, 25);
            awaitUpload(topic, 1, 29);
        }
        handOver(bug, 1, 2);
        control.electUncleanly();
        AtomicInteger deletions = new AtomicInteger();
        Store.inject(bug.name(), (broker, call) -> {
            if (call == Store.Call.DELETE && deletions.incrementAndGet() > 2) {
                throw new RemoteStorageException("503 Service Unavailable");
            }
        });
        for (Topic topic : topics) {
            excuseFrom(topic, 0);
            write(topic, 15);
            expireLocally(topic, 20, 2);
            topic.deleteRecords(10);
        }
        Wait.until("the deletions", () -> deletions.get() > 2 && Store.segments(control.name()).size() == 1);
        for (Topic topic : topics) {
            topic.lead(3, 2);
        }
        Wait.within(15, () -> bug.log(3).orElseThrow().startOffset() > 10);
        judge(control, bug);
    }
}
