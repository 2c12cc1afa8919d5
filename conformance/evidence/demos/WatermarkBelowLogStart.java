import harness.Network.Hold;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.DeleteRecordsRequest;
import org.apache.kafka.common.requests.DeleteRecordsResponse;

/** A leader's high watermark falls below its log start offset. See docs/findings/watermark-below-log-start.md. */
public final class WatermarkBelowLogStart extends Scenario {
    private static final int REPLICATION_SECONDS = 15;

    @Override
    protected void run() throws Exception {
        cluster.start(1, 2, 3);
        Topic control = regainLeadership("control", 2);
        control(replicates(control), describe(control));
        Topic bug = regainLeadership("bug", 1);
        bug(!replicates(bug), describe(bug));
        logged("Cannot increment the log start offset").ifPresent(System.out::println);

        // An election of a stopped follower would lose this record. One follower crashes instead of shutting down.
        bug.writeToLeader("during the stall", "");
        cluster.crash(3);
        cluster.start(3);
        cluster.stop(2);
        cluster.start(2);
        bug.awaitIsr(1, 2, 3);
        workaround(replicates(bug), "after the followers' restarts, " + describe(bug));
        bug.lead(2, 1, 3);
        boolean isKept = bug.read().stream().anyMatch(record -> record.key().equals("during the stall"));
        workaround(isKept, "broker 2 leads, and " + (isKept ? "has" : "lacks") + " the record that was written during the stall");
    }

    private Topic regainLeadership(String name, long logStart) throws Exception {
        Topic topic = cluster.createTopic(name, Map.of("min.insync.replicas", 2), 1, 2, 3);
        Hold responses = cluster.network.hold(message -> message.node() == 1 && message.isResponse(ApiKeys.FETCH)
                && (hasBatch(topic, 2, message.clientId()) || hasBatch(topic, 3, message.clientId())));
        topic.write(2);
        startDeletion(topic, logStart);
        say("a batch at offsets 0 and 1 is committed, and the log starts at " + logStart + "; the followers know neither", topic);

        Hold slowFollower = cluster.holdFetches(3);
        topic.lead(2, 1, 3);
        responses.drop();
        topic.writeToLeader("uncommitted", "");
        Wait.until("broker 1's fetch", () -> topic.log(1).orElseThrow().endOffset() == 3);
        topic.lead(1, 2, 3);
        say("broker 2 has led briefly; broker 1 leads again, with the high watermark " + topic.log(1).orElseThrow().highWatermark());
        topic.writeToLeader("uncommitted", "");
        Wait.until("broker 2's fetch", () -> topic.log(2).orElseThrow().startOffset() == logStart
                || logged(topic.partition() + " marked as failed").isPresent());
        slowFollower.drop();
        Wait.until("broker 3's fetch", () -> topic.log(3).orElseThrow().endOffset() > 2);
        return topic;
    }

    /** The request moves the leader's log start offset, and then times out while it waits for the followers. */
    private void startDeletion(Topic topic, long offset) throws Exception {
        var partition = new DeleteRecordsRequestData.DeleteRecordsPartition().setPartitionIndex(0).setOffset(offset);
        var deleted = new DeleteRecordsRequestData.DeleteRecordsTopic().setName(topic.name()).setPartitions(List.of(partition));
        var request = new DeleteRecordsRequestData().setTimeoutMs(1).setTopics(List.of(deleted));
        cluster.send(1, new DeleteRecordsRequest.Builder(request).build(), DeleteRecordsResponse.class);
    }

    private static boolean hasBatch(Topic topic, int follower, String clientId) {
        return clientId.startsWith("broker-" + follower + "-") && topic.log(follower).filter(log -> log.endOffset() == 2).isPresent();
    }

    private static boolean replicates(Topic topic) throws Exception {
        long offset = topic.writeToLeader("new", "");
        return Wait.within(REPLICATION_SECONDS, () -> topic.log(topic.state().leader()).orElseThrow().highWatermark() > offset);
    }

    private static String describe(Topic topic) throws Exception {
        StringBuilder text = new StringBuilder("the logs of topic " + topic.name() + " end at");
        for (int broker = 1; broker <= 3; broker++) {
            text.append(' ').append(topic.log(broker).orElseThrow().endOffset());
        }
        return text + ", and the high watermark is " + topic.log(topic.state().leader()).orElseThrow().highWatermark();
    }
}
