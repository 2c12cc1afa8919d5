import groups.GroupScenario;
import harness.Wait;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatResponse;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.apache.kafka.common.requests.OffsetCommitResponse;

/** A member leaves and rejoins within the assignment interval, and gets its old epoch. Its delayed commit then overwrites the new owner's. */
public final class CommitAfterRejoin extends GroupScenario {
    @Override
    protected void run() throws Exception {
        // The default of 1 s leaves a loaded machine too little time.
        cluster.set("group.consumer.assignment.interval.ms", 4000);
        start(1);
        commit("load-the-coordinator");
        long offset = rejoin("control", false);
        control(offset == 100, "after a rejoin outside the interval, the offset is " + offset);
        offset = rejoin("rejoin", true);
        bug(offset < 100, "after a rejoin within it, the offset is " + offset + ", although the new owner committed 100");
    }

    private long rejoin(String group, boolean withinInterval) throws Exception {
        int oldEpoch = heartbeat(group, "a", 0, "u").memberEpoch();
        int[] epoch = {heartbeat(group, "b", 0, "u").memberEpoch()};
        heartbeat(group, "a", -1, null);
        if (withinInterval) {
            say("a rejoins with topic v, and gets epoch " + heartbeat(group, "a", 0, "v").memberEpoch() + "; it had " + oldEpoch);
        }
        Wait.until("the handover", () -> {
            var response = heartbeat(group, "b", epoch[0], null);
            epoch[0] = response.memberEpoch();
            return response.assignment() != null && !response.assignment().topicPartitions().isEmpty();
        });
        if (!withinInterval) {
            heartbeat(group, "a", 0, "v");
        }
        say("b commits 100: " + commit(group, "b", epoch[0], 100) + "; a's delayed commit of 50: " + commit(group, "a", oldEpoch, 50));
        return cluster.admin().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().get(U0).offset();
    }

    /** @param topic the subscription of a joining member */
    private ConsumerGroupHeartbeatResponseData heartbeat(String group, String member, int epoch, String topic) throws Exception {
        var data = new ConsumerGroupHeartbeatRequestData().setGroupId(group).setMemberId(member).setMemberEpoch(epoch);
        if (epoch == 0) {
            data.setSubscribedTopicNames(List.of(topic)).setRebalanceTimeoutMs(60_000).setTopicPartitions(List.of());
        }
        var response = cluster.send(1, new ConsumerGroupHeartbeatRequest.Builder(data).build(), ConsumerGroupHeartbeatResponse.class).data();
        Errors.forCode(response.errorCode()).maybeThrow();
        return response;
    }

    private Set<Errors> commit(String group, String member, int epoch, long offset) throws Exception {
        var topic = new OffsetCommitRequestData.OffsetCommitRequestTopic().setName(U0.topic())
                .setPartitions(List.of(new OffsetCommitRequestData.OffsetCommitRequestPartition().setCommittedOffset(offset)));
        var data = new OffsetCommitRequestData().setGroupId(group).setMemberId(member).setGenerationIdOrMemberEpoch(epoch).setTopics(List.of(topic));
        return cluster.send(1, OffsetCommitRequest.Builder.forTopicNames(data).build(), OffsetCommitResponse.class).errorCounts().keySet();
    }
}
