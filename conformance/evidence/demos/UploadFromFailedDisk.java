import harness.Topic;
import harness.Wait;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import tiering.RemoteAbortScenario;
import tiering.Store;

/**
 * A leader's disk refuses a write while several segments wait for their upload. The broker still uploads them, and records that
 * they have no aborted transaction. The control has the same slow upload and a new leader, but is on the other disk. See
 * docs/findings/upload-from-failed-disk.md.
 */
public final class UploadFromFailedDisk extends RemoteAbortScenario {
    @Override
    protected void steps() throws Exception {
        cluster.stop(1);
        cluster.node(1).useDisks("a", "b");
        cluster.start(1);
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        Topic bug = withBacklog("bug", "b", resumed);
        Topic control = withBacklog("control", "a", resumed);
        say("broker 1 uploads the first of three segments, and the second has an aborted transaction", bug, control);

        // The next checkpoint fails as on a full disk, and the segments stay readable.
        Path checkpoint = cluster.node(1).disk("b").resolve("replication-offset-checkpoint.tmp");
        Wait.until("a folder in place of the checkpoint", () -> Files.isDirectory(Files.createDirectory(checkpoint)));
        bug.await("the new leader", state -> state.leader() == 2);
        control.lead(2, 1);
        for (Topic topic : List.of(bug, control)) {
            awaitUpload(topic, 2, LAST_CLOSED);
        }
        say("disk b has failed, and broker 2 has uploaded the segments", bug, control);
        control(read(bug));

        resumed.complete(null);
        Wait.within(20, () -> Collections.frequency(Store.segments("bug"), "21-" + LAST_CLOSED) > 1);
        say("broker 1's slow upload has ended, and the store has " + Store.segments("bug"));
        for (Topic topic : List.of(bug, control)) {
            expireLocally(topic, LAST_CLOSED + 1, 2);
        }
        judge(control, bug);
    }

    /** Returns while broker 1 uploads the first segment. That call ends when {@code resumed} completes. */
    private Topic withBacklog(String name, String disk, CompletableFuture<Void> resumed) throws Exception {
        Topic topic = create(name, false, 1, 2);
        topic.moveToDisk(1, disk);
        writeWithAbort(topic);
        CompletableFuture<Void> started = new CompletableFuture<>();
        Store.inject(name, (broker, call) -> {
            if (broker == 1 && call == Store.Call.COPY) {
                started.complete(null);
                resumed.join();
            }
        });
        topic.set(TIERING, true);
        Wait.until("the first upload", started::isDone);
        return topic;
    }
}
