import groups.GroupScenario;
import harness.Wait;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ShareGroupHeartbeatRequest;
import org.apache.kafka.common.requests.ShareGroupHeartbeatResponse;

/**
 * A classic member's JoinGroup arrives after a member with the consumer protocol has come and gone, and removes the empty group from
 * memory only. In the control, that visitor is classic too.
 */
public final class StaleJoin extends GroupScenario {
    private static final long COMMITTED = 42;

    @Override
    protected void run() throws Exception {
        cluster.set("group.initial.rebalance.delay.ms", 0);
        start(1, 2);
        boolean hasShareGroups = cluster.metadata().features().finalizedVersions().getOrDefault("share.version", (short) 0) > 0;

        joinLate("control", CLASSIC);
        control(hasOffset("control"), "after a classic visitor, " + offsetOf("control"));
        joinLate("reloaded", CONSUMER);
        moveCoordinator("bystander");
        workaround(hasOffset("reloaded"), "after the coordinator has moved, " + offsetOf("reloaded"));
        if (hasShareGroups) {
            Errors response = joinAsShareMember("control");
            Optional<String> failure = moveCoordinator("bystander");
            control(failure.isEmpty(), "after a share member's join (error " + response + "), " + load(failure));
        }

        joinLate("stale", CONSUMER);
        bug(!hasOffset("stale"), "after a visitor with the consumer protocol, " + offsetOf("stale"));
        if (hasShareGroups) {
            Errors response = joinAsShareMember("stale");
            Optional<String> failure = moveCoordinator("bystander");
            bug(failure.isPresent(), "after a share member's join (error " + response + "), " + load(failure));
        }
    }

    /** Delays the JoinGroup that carries the new member id, until a visitor has joined, committed an offset and left. */
    private void joinLate(String group, String visitorsProtocol) throws Exception {
        String id = group + "-late";
        var request = cluster.network.holdNext(message -> message.isRequest(ApiKeys.JOIN_GROUP) && message.clientId().equals(id)
                && !((JoinGroupRequestData) message.request()).memberId().isEmpty());
        var late = member(group, CLASSIC, Map.of("client.id", id, "session.timeout.ms", SESSION_SECONDS * 1000), "t");
        Wait.until("the second JoinGroup", () -> poll(late) == 0 && request.count() > 0);
        try (var visitor = member(group, visitorsProtocol, Map.of(), "t")) {
            awaitEach(2, visitor);
            visitor.commitSync(Map.of(T0, new OffsetAndMetadata(COMMITTED)));
        }
        Wait.until("an empty group with its offset", () -> describe(group).members().isEmpty() && hasOffset(group));

        var response = cluster.network.holdNext(message -> message.isResponse(ApiKeys.JOIN_GROUP) && message.clientId().equals(id));
        request.release();
        response.awaitMessage();
        response.release();
        // Reads see the coordinator's state as of its last write.
        commit("bystander");
        say("the late JoinGroup has reached the empty group " + group);
    }

    /** A group of another type must refuse it. The topic does not exist, so that no share coordinator is needed. */
    private Errors joinAsShareMember(String group) throws Exception {
        var data = new ShareGroupHeartbeatRequestData().setGroupId(group).setMemberId(Uuid.randomUuid().toString())
                .setSubscribedTopicNames(List.of("absent"));
        var request = new ShareGroupHeartbeatRequest.Builder(data).build();
        return Errors.forCode(cluster.send(offsets.state().leader(), request, ShareGroupHeartbeatResponse.class).data().errorCode());
    }

    private boolean hasOffset(String group) throws Exception {
        var offset = cluster.admin().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().get(T0);
        return offset != null && offset.offset() == COMMITTED;
    }

    private String offsetOf(String group) throws Exception {
        return hasOffset(group) ? "the group has its offset" : "the committed offsets of an empty group are missing";
    }

    private String load(Optional<String> failure) throws Exception {
        Optional<String> reason = logged("is not a share group").map(line -> ": the group is not a share group");
        return failure.map(text -> text + reason.orElse("")).orElse("the next coordinator serves another group");
    }
}
