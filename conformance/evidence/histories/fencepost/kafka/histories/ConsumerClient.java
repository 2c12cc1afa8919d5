package fencepost.kafka.histories;

import fencepost.kafka.ClusterMetadata;
import fencepost.kafka.Requests;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** A consumer with {@code group.protocol=consumer}. It follows {@code ConsumerHeartbeatRequestManager}. */
final class ConsumerClient extends HeartbeatClient<ConsumerClient.Partition> {
    record Partition(Uuid topicId, String topic, int index) {
        @Override
        public String toString() {
            return topic + "-" + index;
        }
    }

    private final boolean usesPattern;
    private final String assignor;
    private List<String> sentTopics;

    ConsumerClient(String name, String instanceId, List<String> topics, ClusterMetadata cluster, boolean usesPattern, String assignor) {
        super(name, instanceId, topics, cluster);
        this.usesPattern = usesPattern;
        this.assignor = assignor;
    }

    @Override
    String protocol() {
        return "consumer";
    }

    @Override
    Set<TopicPartition> owned() {
        Set<TopicPartition> owned = new HashSet<>();
        for (Partition partition : held) {
            ClusterMetadata.Topic topic = cluster.topic(partition.topic());
            if (topic != null && topic.id().equals(partition.topicId())) {
                owned.add(new TopicPartition(partition.topic(), partition.index()));
            }
        }
        return owned;
    }

    @Override
    Request heartbeat(int sentEpoch) {
        var data = new ConsumerGroupHeartbeatRequestData()
            .setGroupId(Requests.GROUP).setMemberId(memberId).setInstanceId(instanceId).setMemberEpoch(sentEpoch);
        boolean full = sentEpoch == 0 || sentEpoch > 0 && failed;
        boolean subscribes = full || sentEpoch > 0 && !topics.equals(sentTopics);
        Set<Partition> reported = full || sentEpoch > 0 && unreported ? held : null;
        if (full) {
            data.setRebalanceTimeoutMs(Setup.REBALANCE_TIMEOUT_MS).setServerAssignor(assignor).setSubscribedTopicNames(List.of());
        }
        if (subscribes) {
            sentTopics = topics;
            if (usesPattern) {
                data.setSubscribedTopicRegex(String.join("|", topics));
            } else {
                data.setSubscribedTopicNames(topics);
            }
        }
        if (reported != null) {
            Map<Uuid, List<Integer>> byTopic = new TreeMap<>();
            reported.forEach(partition -> byTopic.computeIfAbsent(partition.topicId(), id -> new ArrayList<>()).add(partition.index()));
            data.setTopicPartitions(byTopic.entrySet().stream().map(topic ->
                new ConsumerGroupHeartbeatRequestData.TopicPartitions().setTopicId(topic.getKey()).setPartitions(topic.getValue())).toList());
        }
        return new Request(
            () -> "ConsumerGroupHeartbeat(epoch " + sentEpoch
                + (!subscribes ? "" : usesPattern ? ", pattern " + data.subscribedTopicRegex() : ", topics " + data.subscribedTopicNames())
                + (full && assignor != null ? ", assignor " + assignor : "") + (reported == null ? "" : ", owns " + sorted(reported)) + ")",
            service -> service.consumerGroupHeartbeat(context(ApiKeys.CONSUMER_GROUP_HEARTBEAT), data).thenApply(response ->
                response(sentEpoch, subscribes || reported != null, response.errorCode(), response.memberEpoch(), partitions(response.assignment()))));
    }

    private Set<Partition> partitions(ConsumerGroupHeartbeatResponseData.Assignment assignment) {
        if (assignment == null) {
            return null;
        }
        Set<Partition> partitions = new HashSet<>();
        for (var topic : assignment.topicPartitions()) {
            topic.partitions().forEach(index -> partitions.add(new Partition(topic.topicId(), cluster.name(topic.topicId()), index)));
        }
        return partitions;
    }
}
