import harness.Topic;
import harness.Wait;
import java.util.concurrent.CompletableFuture;
import tiering.Store;
import tiering.TieringScenario;

/**
 * Each topic must keep 34 records by retention.bytes. In one, DeleteRecords has just passed two remote segments, and in the
 * other, two leaders have uploaded the same records. In the control, the expiration task has already deleted those segments. See
 * docs/findings/tiered-offsets.md.
 */
public final class SizeCountedTwice extends TieringScenario {
    @Override
    protected void steps() throws Exception {
        Topic overlap = withUnevenSegments("overlap");
        overlap.set(TIERING, true);
        awaitUpload(overlap, 1, 9);
        overlap.lead(2, 1);
        write(overlap, 30);
        awaitUpload(overlap, 2, 39);
        overlap.set("retention.bytes", 34 * RECORD_BYTES);

        Topic control = uploaded("control", 55);
        control.deleteRecords(20);
        Wait.until("the deletion of two segments", () -> !Store.segments(control.name()).contains("10-19"));
        control.set("retention.bytes", 34 * RECORD_BYTES);

        Topic deleted = uploaded("deleted", 55);
        CompletableFuture<Void> resumed = pauseExpiration();
        deleted.deleteRecords(20);
        deleted.set("retention.bytes", 34 * RECORD_BYTES);
        resumed.complete(null);

        excuseBelow(control, 20);
        excuseBelow(deleted, 20);
        Wait.within(15, () -> deleted.log(1).orElseThrow().startOffset() > 20 && overlap.log(2).orElseThrow().startOffset() > 0);
        judge(control, deleted, overlap);
    }

    private Topic uploaded(String name, int records) throws Exception {
        Topic topic = tiered(name, 1, 2);
        write(topic, records);
        awaitUpload(topic, 1, records - 6);
        return topic;
    }

    /** Keeps broker 1's only expiration thread in another topic's deletion. By default, the task runs every 30 seconds. */
    private CompletableFuture<Void> pauseExpiration() throws Exception {
        Topic other = uploaded("other", 15);
        CompletableFuture<Void> paused = new CompletableFuture<>();
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        Store.inject(other.name(), (broker, call) -> {
            paused.complete(null);
            resumed.join();
        });
        other.deleteRecords(10);
        Wait.until("the other topic's deletion", paused::isDone);
        return resumed;
    }
}
