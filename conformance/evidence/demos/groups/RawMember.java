package groups;

import harness.Cluster;
import harness.Wait;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatResponse;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.apache.kafka.common.requests.OffsetCommitResponse;

/** A member with the consumer protocol that sends each request to broker 1 when it is told to, so that a race needs no luck. */
public final class RawMember {
    private static final short HEARTBEAT_VERSION = 1;
    private static final short COMMIT_VERSION = 9;

    private final Cluster cluster;
    private final String group;
    private final String id;
    private String instance;
    private int epoch;
    private List<TopicPartitions> owned = List.of();

    public RawMember(Cluster cluster, String group, String id) {
        this.cluster = cluster;
        this.group = group;
        this.id = id;
    }

    public RawMember asStatic() {
        instance = id;
        return this;
    }

    public int epoch() {
        return epoch;
    }

    /** The number of partitions in the last assignment that it has received. */
    public int partitions() {
        return owned.stream().mapToInt(topic -> topic.partitions().size()).sum();
    }

    /** Joins if it is no member, and otherwise confirms its last assignment. Any topics replace its subscription. */
    public RawMember heartbeat(String... topics) throws Exception {
        var data = request(epoch).setTopicPartitions(owned).setSubscribedTopicNames(topics.length == 0 ? null : List.of(topics));
        send(epoch == 0 ? data.setRebalanceTimeoutMs(60_000) : data);
        return this;
    }

    /** Sends heartbeats until it is assigned that many partitions. Its next heartbeat confirms them. */
    public RawMember await(int partitions) throws Exception {
        Wait.until("the assignment of " + id, () -> partitions() == partitions || heartbeat().partitions() == partitions);
        return this;
    }

    public void leave() throws Exception {
        send(request(instance == null ? -1 : -2));
        epoch = 0;
        owned = List.of();
    }

    public Set<Errors> commit(int memberEpoch, TopicPartition partition, long offset) throws Exception {
        var entry = new OffsetCommitRequestData.OffsetCommitRequestPartition().setPartitionIndex(partition.partition()).setCommittedOffset(offset);
        var topic = new OffsetCommitRequestData.OffsetCommitRequestTopic().setName(partition.topic()).setPartitions(List.of(entry));
        var data = new OffsetCommitRequestData().setGroupId(group).setMemberId(id).setGroupInstanceId(instance)
                .setGenerationIdOrMemberEpoch(memberEpoch).setTopics(List.of(topic));
        return cluster.send(1, new OffsetCommitRequest(data, COMMIT_VERSION), OffsetCommitResponse.class).errorCounts().keySet();
    }

    private ConsumerGroupHeartbeatRequestData request(int memberEpoch) {
        return new ConsumerGroupHeartbeatRequestData().setGroupId(group).setMemberId(id).setInstanceId(instance).setMemberEpoch(memberEpoch);
    }

    private void send(ConsumerGroupHeartbeatRequestData data) throws Exception {
        var response = cluster.send(1, new ConsumerGroupHeartbeatRequest(data, HEARTBEAT_VERSION), ConsumerGroupHeartbeatResponse.class).data();
        Errors.forCode(response.errorCode()).maybeThrow();
        epoch = response.memberEpoch();
        if (response.assignment() != null) {
            owned = response.assignment().topicPartitions().stream()
                    .map(topic -> new TopicPartitions().setTopicId(topic.topicId()).setPartitions(topic.partitions())).toList();
        }
    }
}
