import harness.Topic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tiering.RemoteAbortScenario;

/**
 * A broker loses power soon after it has downloaded a remote segment's indexes. The demo empties those files itself, because Kafka
 * has not flushed them. The control's files keep their contents. See docs/findings/unflushed-index-cache.md.
 */
public final class UnflushedIndexCache extends RemoteAbortScenario {
    @Override
    protected void steps() throws Exception {
        Topic bug = tiered("bug", 1);
        Topic control = tiered("control", 1);
        for (Topic topic : List.of(bug, control)) {
            writeWithAbort(topic);
            expireLocally(topic, LAST_CLOSED + 1, 1);
        }
        control(read(control));
        List<Path> older = cachedIndexes();
        control(read(bug));

        cluster.crash(1);
        List<Path> unflushed = new ArrayList<>(cachedIndexes());
        unflushed.removeAll(older);
        for (Path file : unflushed) {
            Files.write(file, new byte[0]);
        }
        say("broker 1 has crashed, and the demo has emptied the " + unflushed.size() + " index files that it downloaded last");
        restart(bug, control);
        judge(control, bug);

        cluster.stop(1);
        for (Path file : cachedIndexes()) {
            Files.delete(file);
        }
        say("broker 1 is down, and the operator has emptied remote-log-index-cache");
        restart(bug);
        workaround(read(bug));
    }

    private List<Path> cachedIndexes() throws IOException {
        try (var files = Files.list(cluster.node(1).disk("a").resolve("remote-log-index-cache"))) {
            return files.toList();
        }
    }

    /** Returns when broker 1 knows the remote segments of these topics again. */
    private void restart(Topic... topics) throws Exception {
        cluster.start(1);
        for (Topic topic : topics) {
            topic.await("the leader", state -> state.leader() == 1);
            awaitUpload(topic, 1, LAST_CLOSED);
        }
    }
}
