package fencepost.kafka.histories;

import fencepost.kafka.ClusterMetadata;
import fencepost.kafka.Requests;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.consumer.RoundRobinAssignor;
import org.apache.kafka.clients.consumer.internals.AbstractPartitionAssignor;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;

/** A consumer with {@code group.protocol=classic}. It follows {@code AbstractCoordinator} and {@code ConsumerCoordinator}. */
final class ClassicClient extends Client {
    private static final String PROTOCOL_TYPE = "consumer";

    private final boolean cooperative;
    private final List<String> assignors;
    private Set<TopicPartition> owned = Set.of();
    private boolean mustJoin = true;
    private boolean prepared;
    private List<String> joinedTopics;
    /** The response to JoinGroup, until the client sends SyncGroup. */
    private JoinGroupResponseData joined;
    /** The partition counts from which this client, as the leader, computed the assignment. Null for a follower. */
    private Map<String, Integer> assignedFrom;

    ClassicClient(String name, String instanceId, List<String> topics, ClusterMetadata cluster, boolean cooperative, boolean prefersRoundRobin) {
        super(name, instanceId, topics, cluster);
        this.cooperative = cooperative;
        assignors = cooperative ? List.of("cooperative-sticky") : prefersRoundRobin ? List.of("roundrobin", "range") : List.of("range", "roundrobin");
        memberId = "";
    }

    @Override
    String protocol() {
        return "classic";
    }

    @Override
    Set<TopicPartition> owned() {
        return owned;
    }

    @Override
    void poll() {
        if (pending != null || joined != null) {
            return;
        }
        mustJoin |= !topics.equals(joinedTopics) || assignedFrom != null && !assignedFrom.equals(partitionCounts(assignedFrom.keySet()));
        if (mustJoin) {
            boolean keeps = cooperative && epoch > 0;
            owned = owned.stream().filter(partition -> keeps && topics.contains(partition.topic())).collect(Collectors.toSet());
            prepared = true;
        }
    }

    @Override
    Request next() {
        if (joined != null) {
            return sync();
        }
        if (prepared) {
            return join();
        }
        return epoch > 0 ? heartbeat() : null;
    }

    private Request join() {
        prepared = false;
        joinedTopics = topics;
        var subscription = new ConsumerPartitionAssignor.Subscription(topics, null, List.copyOf(owned), generation(), Optional.empty());
        byte[] metadata = Utils.toArray(ConsumerProtocol.serializeSubscription(subscription));
        var data = new JoinGroupRequestData().setGroupId(Requests.GROUP).setMemberId(memberId).setGroupInstanceId(instanceId)
            .setProtocolType(PROTOCOL_TYPE).setSessionTimeoutMs(Setup.SESSION_TIMEOUT_MS).setRebalanceTimeoutMs(Setup.REBALANCE_TIMEOUT_MS);
        assignors.forEach(assignor -> data.protocols().add(new JoinGroupRequestData.JoinGroupRequestProtocol().setName(assignor).setMetadata(metadata)));
        return new Request(
            () -> "JoinGroup(" + (data.memberId().isEmpty() ? "no member id, " : "") + "topics " + subscription.topics()
                + (cooperative ? ", owns " + sorted(subscription.ownedPartitions()) : "") + ")",
            service -> service.joinGroup(context(ApiKeys.JOIN_GROUP), data, null).thenApply(response -> new Response(
                Errors.forCode(response.errorCode()),
                () -> "generation " + response.generationId() + (isLeader(response) ? ", leader" : "") + (response.skipAssignment() ? ", skip assignment" : ""),
                false, () -> receive(response))));
    }

    private static boolean isLeader(JoinGroupResponseData response) {
        return response.memberId().equals(response.leader());
    }

    private void receive(JoinGroupResponseData response) {
        Errors error = Errors.forCode(response.errorCode());
        if (error == Errors.NONE) {
            joined = response;
            memberId = response.memberId();
            epoch = response.generationId();
        } else if (error == Errors.MEMBER_ID_REQUIRED) {
            memberId = response.memberId();
            epoch = 0;
        } else if (error != Errors.COORDINATOR_LOAD_IN_PROGRESS) {
            receive(error);
        }
    }

    private Request sync() {
        var data = new SyncGroupRequestData().setGroupId(Requests.GROUP).setMemberId(memberId).setGroupInstanceId(instanceId)
            .setGenerationId(joined.generationId()).setProtocolType(PROTOCOL_TYPE).setProtocolName(joined.protocolName());
        assignedFrom = null;
        if (isLeader(joined)) {
            assign(data);
        }
        joined = null;
        return new Request(
            () -> "SyncGroup(generation " + data.generationId() + ")",
            service -> service.syncGroup(context(ApiKeys.SYNC_GROUP), data, null).thenApply(response -> new Response(
                Errors.forCode(response.errorCode()),
                () -> response.assignment().length == 0 ? "no bytes" : "assigned " + sorted(partitions(response)),
                false, () -> receive(response))));
    }

    private void assign(SyncGroupRequestData data) {
        Map<String, ConsumerPartitionAssignor.Subscription> subscriptions = new TreeMap<>();
        Set<String> allTopics = new TreeSet<>();
        for (var member : joined.members()) {
            var subscription = ConsumerProtocol.deserializeSubscription(ByteBuffer.wrap(member.metadata()));
            subscription.setGroupInstanceId(Optional.ofNullable(member.groupInstanceId()));
            subscriptions.put(member.memberId(), subscription);
            allTopics.addAll(subscription.topics());
        }
        assignedFrom = partitionCounts(allTopics);
        if (joined.skipAssignment()) {
            return;
        }
        Map<String, Integer> existing = new TreeMap<>(assignedFrom);
        existing.values().removeIf(count -> count == 0);
        AbstractPartitionAssignor assignor =
            cooperative ? new CooperativeStickyAssignor() : joined.protocolName().equals("range") ? new RangeAssignor() : new RoundRobinAssignor();
        assignor.assign(existing, subscriptions).forEach((member, partitions) -> data.assignments().add(
            new SyncGroupRequestData.SyncGroupRequestAssignment().setMemberId(member)
                .setAssignment(Utils.toArray(ConsumerProtocol.serializeAssignment(new ConsumerPartitionAssignor.Assignment(partitions))))));
    }

    private Map<String, Integer> partitionCounts(Set<String> names) {
        Map<String, Integer> counts = new TreeMap<>();
        names.forEach(topic -> counts.put(topic, cluster.topic(topic) == null ? 0 : cluster.topic(topic).partitions()));
        return counts;
    }

    private static Set<TopicPartition> partitions(SyncGroupResponseData response) {
        return new HashSet<>(ConsumerProtocol.deserializeAssignment(ByteBuffer.wrap(response.assignment())).partitions());
    }

    private void receive(SyncGroupResponseData response) {
        if (response.errorCode() != Errors.NONE.code()) {
            receive(Errors.forCode(response.errorCode()));
        } else if (response.assignment().length == 0) {
            // The Java client throws, because it cannot parse the assignment.
            fatal = Errors.CORRUPT_MESSAGE;
        } else if (partitions(response).stream().allMatch(partition -> topics.contains(partition.topic()))) {
            mustJoin = !partitions(response).containsAll(owned);
            owned = partitions(response);
        }
    }

    private Request heartbeat() {
        var data = new HeartbeatRequestData().setGroupId(Requests.GROUP).setMemberId(memberId).setGroupInstanceId(instanceId).setGenerationId(epoch);
        return new Request(
            () -> "Heartbeat(generation " + data.generationId() + ")",
            service -> service.heartbeat(context(ApiKeys.HEARTBEAT), data).thenApply(response -> {
                Errors error = Errors.forCode(response.errorCode());
                return new Response(error, () -> "accepted", error == Errors.NONE, () -> receive(error));
            }));
    }

    private void receive(Errors error) {
        switch (error) {
            case NONE, NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE -> { }
            case REBALANCE_IN_PROGRESS -> mustJoin = true;
            case UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION -> {
                evictions++;
                mustJoin = true;
                epoch = 0;
                memberId = error == Errors.UNKNOWN_MEMBER_ID ? "" : memberId;
            }
            default -> fatal = error;
        }
    }

    private int generation() {
        return epoch == 0 ? -1 : epoch;
    }

    @Override
    Request leave() {
        var data = new LeaveGroupRequestData().setGroupId(Requests.GROUP).setMembers(List.of(new LeaveGroupRequestData.MemberIdentity().setMemberId(memberId)));
        boolean sends = instanceId == null && !memberId.isEmpty();
        owned = Set.of();
        memberId = "";
        epoch = 0;
        joined = null;
        prepared = false;
        mustJoin = true;
        return !sends ? null : new Request(() -> "LeaveGroup", service -> service.leaveGroup(context(ApiKeys.LEAVE_GROUP), data)
            .thenApply(response -> new Response(Errors.forCode(response.errorCode()), () -> "accepted", false, () -> { })));
    }
}
