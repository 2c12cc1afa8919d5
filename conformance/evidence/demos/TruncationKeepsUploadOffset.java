import harness.Topic;
import harness.Wait;
import java.util.List;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;
import tiering.Store;
import tiering.TieringScenario;

/**
 * After an unclean election, the former leader truncates uploaded records without a restart, and the new leader's uploads fail.
 * In the control, they succeed. See docs/findings/tiered-offsets.md.
 */
public final class TruncationKeepsUploadOffset extends TieringScenario {
    @Override
    protected void steps() throws Exception {
        Topic bug = tiered("bug", 1, 2);
        Topic control = tiered("control", 1, 2);
        List<Topic> topics = List.of(bug, control);
        for (Topic topic : topics) {
            write(topic, 20);
        }
        cluster.stop(2);
        for (Topic topic : topics) {
            write(topic, 25);
            awaitUpload(topic, 1, 39);
        }
        Store.inject(bug.name(), (broker, call) -> {
            if (call == Store.Call.COPY) {
                throw new RemoteStorageException("503 Service Unavailable");
            }
        });
        deposeRunningLeader(topics);
        for (Topic topic : topics) {
            excuseFrom(topic, 20);
            topic.awaitIsr(1, 2);
            write(topic, 25);
        }
        awaitUpload(control, 2, 39);
        expireLocally(control, 40, 1);
        expireLocally(bug, 20, 1);
        Wait.within(15, () -> cluster.node(1).broker().replicaManager().localLog(bug.partition()).get().localLogStartOffset() >= 40);
        say("local retention has passed, while broker 2 could not upload", bug, control);
        for (Topic topic : topics) {
            topic.lead(1, 2);
        }
        Store.recover(bug.name());
        judge(control, bug);
    }
}
