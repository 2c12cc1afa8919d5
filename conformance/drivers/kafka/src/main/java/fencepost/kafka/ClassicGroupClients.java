package fencepost.kafka;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.coordinator.group.GroupMetadataManager;
import org.apache.kafka.coordinator.group.classic.ClassicGroup;
import org.apache.kafka.coordinator.group.classic.ClassicGroupState;

/**
 * The members of a trace's classic group (docs/protocols/classic-groups.md). Commits and fetches are in {@link
 * FencingTrace}.
 */
final class ClassicGroupClients {
    private record Waiting(String name, CompletableFuture<Reply> reply) {
    }

    private final Coordinator coordinator;
    private final ClassicRequests requests;
    private final MemberIds members;
    private final List<Waiting> waiting = new ArrayList<>();
    /** The user data of each name's last join. */
    private final Map<String, Integer> userData = new HashMap<>();
    /** The ids of the members that a downgrade has taken over. */
    private final Set<String> converted = new HashSet<>();
    private int joins;
    /** The newest generation whose leader has received its members. */
    private int ledGeneration;

    ClassicGroupClients(Coordinator coordinator, ClassicRequests requests, MemberIds members) {
        this.coordinator = coordinator;
        this.requests = requests;
        this.members = members;
        group().ifPresent(group -> converted.addAll(group.allMemberIds()));
        ledGeneration = group().map(ClassicGroup::generationId).orElse(0);
    }

    /** Returns null for an operation that both group types handle alike. */
    Outcome step(String operation, JsonNode body) {
        CompletableFuture<Reply> reply = switch (operation) {
            case "join_group" -> join(body);
            case "sync_group" -> sync(body);
            case "leave_group" -> CompletableFuture.completedFuture(leave(body));
            case "classic_heartbeat" -> CompletableFuture.completedFuture(heartbeat(body));
            case "advance_ms" -> {
                coordinator.advance(body.asLong());
                yield CompletableFuture.completedFuture(null);
            }
            case "expire" -> expire(body);
            default -> null;
        };
        if (reply == null) {
            return null;
        }
        if (group().filter(group -> group.isInState(ClassicGroupState.COMPLETING_REBALANCE)
            && group.generationId() != ledGeneration).isPresent()) {
            throw new KafkaFailure("no member of the new generation has learnt that it is the leader");
        }
        Map<String, Reply> completed = new LinkedHashMap<>();
        waiting.stream().filter(request -> request.reply().isDone())
            .forEach(request -> completed.put(request.name(), request.reply().join()));
        waiting.removeIf(request -> request.reply().isDone());
        if (!reply.isDone()) {
            waiting.add(new Waiting(body.path("id").asText("unnamed"), reply));
        }
        return new Outcome(reply.getNow(null), Outcome.completed(completed).completes(), Map.of());
    }

    private CompletableFuture<Reply> join(JsonNode body) {
        String name = body.path("member").asText();
        boolean wasEmpty = group().map(group -> group.isInState(ClassicGroupState.EMPTY)).orElse(true);
        if (!body.path("options").path("unchanged").asBoolean() || !userData.containsKey(name)) {
            userData.put(name, ++joins);
        }
        var response = sendJoin(body, members.isGiven(name) || converted.contains(name) ? members.id(name) : "");
        if (response.isDone() && response.join().errorCode() == Errors.MEMBER_ID_REQUIRED.code()) {
            members.give(name, response.join().memberId());
            if (body.path("options").path("id_only").asBoolean()) {
                return CompletableFuture.completedFuture(null);
            }
            response = sendJoin(body, members.id(name));
        } else if (!members.isGiven(name) && body.hasNonNull("instance")) {
            group().map(group -> group.staticMemberId(body.get("instance").asText())).ifPresent(id -> members.give(name, id));
        }
        if (wasEmpty) {
            // A trace has no initial rebalance delay.
            coordinator.fire(Timers.classicKey("rebalance", null));
        }
        return response.thenApply(this::checked).thenApply(ClassicRequests::joined);
    }

    /** A trace does not know the leader. It assigns the partitions, so it must receive every member, and the others none. */
    private JoinGroupResponseData checked(JoinGroupResponseData response) {
        if (response.errorCode() == Errors.NONE.code()) {
            Set<String> expected = response.memberId().equals(response.leader()) ? group().orElseThrow().allMemberIds() : Set.of();
            ledGeneration = expected.isEmpty() ? ledGeneration : response.generationId();
            Set<String> listed = response.members().stream().map(member -> member.memberId()).collect(Collectors.toSet());
            if (response.leader() == null || response.protocolName() == null || !listed.equals(expected)) {
                throw new KafkaFailure("a JoinGroup response needs a leader, a protocol and the members " + expected + ": " + response);
            }
        }
        return response;
    }

    private CompletableFuture<JoinGroupResponseData> sendJoin(JsonNode body, String memberId) {
        var context = Requests.context(ApiKeys.JOIN_GROUP, body);
        var request = requests.join(body, memberId, userData.get(body.path("member").asText()));
        var response = new CompletableFuture<JoinGroupResponseData>();
        Reply thrown = coordinator.write(null, CoordinatorLog.NO_PRODUCER_ID,
            () -> KafkaRelease.join(coordinator.shard(), context, request, response), nothing -> null);
        if (thrown != null) {
            response.complete(new JoinGroupResponseData().setErrorCode(Errors.valueOf(thrown.error()).code()));
        }
        return response;
    }

    private CompletableFuture<Reply> sync(JsonNode body) {
        String memberId = memberId(body);
        // The trace chooses the leader: the sender if it has an assignment, and otherwise any other member.
        group().ifPresent(group -> group.allMemberIds().stream().sorted()
            .filter(other -> other.equals(memberId) == body.has("assignment"))
            .findFirst().ifPresent(leader -> appoint(group, leader)));
        var context = Requests.context(ApiKeys.SYNC_GROUP, body);
        var request = requests.sync(body, memberId);
        body.path("assignment").properties().forEach(share ->
            request.assignments().add(ClassicRequests.share(members.id(share.getKey()), share.getValue())));
        var response = new CompletableFuture<SyncGroupResponseData>();
        Reply thrown = coordinator.write(null, CoordinatorLog.NO_PRODUCER_ID,
            () -> coordinator.shard().classicGroupSync(context, request, response), nothing -> null);
        return thrown != null ? CompletableFuture.completedFuture(thrown) : response.thenApply(ClassicRequests::synced);
    }

    private static void appoint(ClassicGroup group, String memberId) {
        try {
            KafkaRelease.field(ClassicGroup.class, "leaderId").set(group, Optional.of(memberId));
        } catch (IllegalAccessException problem) {
            throw new IllegalStateException(problem);
        }
    }

    private Reply heartbeat(JsonNode body) {
        var context = Requests.context(ApiKeys.HEARTBEAT, body);
        var request = requests.heartbeat(body, memberId(body));
        return coordinator.write(null, CoordinatorLog.NO_PRODUCER_ID,
            () -> coordinator.shard().classicGroupHeartbeat(context, request), ClassicRequests::heard);
    }

    private Reply leave(JsonNode body) {
        var context = Requests.context(ApiKeys.LEAVE_GROUP, body);
        var member = new LeaveGroupRequestData.MemberIdentity()
            .setMemberId(memberId(body))
            .setGroupInstanceId(Requests.word(body, "instance"));
        var request = new LeaveGroupRequestData().setGroupId(Requests.GROUP).setMembers(List.of(member));
        return coordinator.write(null, CoordinatorLog.NO_PRODUCER_ID,
            () -> coordinator.shard().classicGroupLeave(context, request), response -> ClassicRequests.left(member, response));
    }

    private CompletableFuture<Reply> expire(JsonNode body) {
        coordinator.fire(Timers.classicKey(body.path("timer").asText(), memberId(body)));
        return CompletableFuture.completedFuture(null);
    }

    private String memberId(JsonNode body) {
        return members.id(body.path("member").asText());
    }

    private Optional<ClassicGroup> group() {
        var manager = (GroupMetadataManager) KafkaRelease.peek(coordinator.shard(), "groupMetadataManager");
        try {
            return Optional.of((ClassicGroup) manager.group(Requests.GROUP));
        } catch (GroupIdNotFoundException notYet) {
            return Optional.empty();
        }
    }
}
