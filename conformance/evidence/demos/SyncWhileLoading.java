import groups.GroupScenario;
import harness.Wait;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.apache.kafka.common.requests.JoinGroupResponse;

/** A slow SyncGroup arrives while its coordinator loads the group again. In the control, it arrives after the load. */
public final class SyncWhileLoading extends GroupScenario {
    private static final int PARTITIONS = 100;

    @Override
    protected void run() throws Exception {
        start(1, 2);
        lengthenTheLog();
        var early = cluster.network.holdNext(message -> message.isRequest(ApiKeys.SYNC_GROUP) && message.clientId().equals("early"));
        var late = cluster.network.holdNext(message -> message.isRequest(ApiKeys.SYNC_GROUP) && message.clientId().equals("control"));
        var member = member("early", CLASSIC, Map.of(), "t");
        var suspect = Wait.inBackground(() -> pollUntilEachHas(2, member));
        var control = Wait.inBackground(() -> pollUntilEachHas(2, member("control", CLASSIC, Map.of(), "t")));
        early.awaitMessage();
        late.awaitMessage();
        offsets.lead(2, 1);
        var back = Wait.inBackground(() -> {
            offsets.lead(1, 2);
            return null;
        });
        // The load is short, so this loop does not pause.
        while (probe() != Errors.COORDINATOR_LOAD_IN_PROGRESS) {
            if (back.isDone() && probe() == Errors.UNKNOWN_MEMBER_ID) {
                throw new IllegalStateException("the load ended before it was seen");
            }
        }
        early.release();
        say("the coordinator has moved away and back, and is loading");
        Wait.until("the end of the load", () -> probe() == Errors.UNKNOWN_MEMBER_ID);
        late.release();
        bug(suspect.get().isPresent(), "during the load, " + outcome(suspect.get()));
        control(control.get().isEmpty(), "after the load, " + outcome(control.get()));
        var again = pollUntilEachHas(2, member);
        workaround(again.isEmpty(), "at the next poll, " + outcome(again));
    }

    /** Makes the load take longer than a request. */
    private void lengthenTheLog() throws Exception {
        cluster.admin().createTopics(List.of(new NewTopic("wide", PARTITIONS, (short) 1))).all().get();
        cluster.awaitMetadata();
        Map<TopicPartition, OffsetAndMetadata> all = new HashMap<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            all.put(new TopicPartition("wide", partition), new OffsetAndMetadata(0));
        }
        try (var other = consumer("other", CLASSIC, Map.of())) {
            for (int commit = 0; commit < 600; commit++) {
                other.commitSync(all);
            }
        }
    }

    /** Returns broker 1's error for a request that only a loaded coordinator can reject with UNKNOWN_MEMBER_ID. */
    private Errors probe() throws Exception {
        var protocols = new JoinGroupRequestData.JoinGroupRequestProtocolCollection();
        var data = new JoinGroupRequestData().setGroupId("probe").setMemberId("nobody").setProtocolType(CONSUMER).setProtocols(protocols)
                .setSessionTimeoutMs(SESSION_SECONDS * 1000);
        return cluster.send(1, new JoinGroupRequest.Builder(data).build(), JoinGroupResponse.class).error();
    }
}
