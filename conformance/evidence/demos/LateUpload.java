import harness.Network.Hold;
import harness.Topic;
import harness.Wait;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiKeys;
import tiering.Store;
import tiering.TieringScenario;

/**
 * A leader's COPY_SEGMENT_FINISHED record is delayed until its successor has uploaded a longer segment. In the control, the record
 * arrives before the election. In the topic `lagging`, a new leader has not yet read that record. See docs/findings/late-upload.md.
 */
public final class LateUpload extends TieringScenario {
    @Override
    protected void steps() throws Exception {
        Topic control = upload("control", false);
        Topic bug = upload("bug", true);
        judge(control, bug, uploadWithLaggingIndex());
        bug.lead(1, 2);
        say("after another election, " + read(bug).text());
    }

    private Topic upload(String name, boolean isLate) throws Exception {
        // Replicas roll their segments independently. Broker 1 gets 0-9 and 10-19, and broker 2 gets 0-19.
        Topic topic = create(name, false, 1);
        write(topic, 25);
        topic.set("segment.bytes", 2 * SEGMENT_BYTES);
        topic.reassign(1, 2);
        topic.awaitIsr(1, 2);

        Hold finished = startUpload(topic);
        if (!isLate) {
            finished.release();
            awaitUpload(topic, 1, 9);
        }
        topic.lead(2, 1);
        awaitUpload(topic, 2, 19);
        if (isLate) {
            Topic metadata = cluster.topic(METADATA_TOPIC);
            long end = metadata.log(3).orElseThrow().endOffset();
            finished.release();
            Wait.until("the late record", () -> metadata.log(3).orElseThrow().endOffset() > end);
        }
        say("both uploads have finished, and the store has " + Store.segments(name), topic);

        // A broker that knows of a later upload has applied both records.
        write(topic, 20);
        expireLocally(topic, 40, 1, 2);
        return topic;
    }

    /** Broker 1 has the segment 20-29, and becomes the leader before it has read of the upload of 20-39. */
    private Topic uploadWithLaggingIndex() throws Exception {
        Topic topic = create("lagging", false, 1);
        write(topic, 35);
        topic.set("segment.bytes", 2 * SEGMENT_BYTES);
        topic.lead(2, 1);
        topic.set(TIERING, true);
        awaitUpload(topic, 1, 19);

        Hold index = holdRemoteMetadata(1);
        write(topic, 10);
        awaitUpload(topic, 2, 39);
        Topic metadata = cluster.topic(METADATA_TOPIC);
        long end = metadata.log(3).orElseThrow().endOffset();
        topic.lead(1, 2);
        Wait.until("the start of the shorter upload", () -> metadata.log(3).orElseThrow().endOffset() > end);
        index.release();
        Wait.until("the end of the shorter upload", () -> metadata.log(3).orElseThrow().endOffset() > end + 1);

        topic.lead(2, 1);
        write(topic, 20);
        expireLocally(topic, 60, 2);
        return topic;
    }

    /** Switches tiering on, and holds the metadata records that broker 1 sends once it is copying its first segment. */
    private Hold startUpload(Topic topic) throws Exception {
        CompletableFuture<Hold> hold = new CompletableFuture<>();
        Store.inject(topic.name(), (broker, call) -> {
            if (broker == 1 && call == Store.Call.COPY && !hold.isDone()) {
                hold.complete(cluster.network.hold(message -> message.isRequest(ApiKeys.PRODUCE)
                        && message.clientId().startsWith(METADATA_TOPIC + "_client_1")));
            }
        });
        topic.set(TIERING, true);
        Wait.until("the first upload", hold::isDone);
        hold.get().awaitMessage();
        return hold.get();
    }
}
