package fencepost.kafka.histories;

import fencepost.kafka.ClusterMetadata;
import fencepost.kafka.Requests;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** A thread of Kafka Streams with {@code group.protocol=streams}. It follows {@code StreamsGroupHeartbeatRequestManager}. */
final class StreamsClient extends HeartbeatClient<StreamsClient.Task> {
    private static final String TOPIC = "t";
    private static final String SUBTOPOLOGY = "0";
    private static final String STORE = "store";

    enum Role { ACTIVE, STANDBY, WARMUP }

    record Task(Role role, int partition) {
        @Override
        public String toString() {
            return (role == Role.ACTIVE ? "" : role.name().toLowerCase(Locale.ROOT) + " ") + TOPIC + "-" + partition;
        }
    }

    private final boolean stateful;
    private Set<Task> sent = Set.of();

    /** @param stateful true if the topology has a store, whose changelog is the topic {@code store} */
    StreamsClient(String name, String instanceId, ClusterMetadata cluster, boolean stateful) {
        super(name, instanceId, List.of(TOPIC), cluster);
        this.stateful = stateful;
    }

    @Override
    String protocol() {
        return "streams";
    }

    /** The topology fixes the topics. */
    @Override
    void subscribe(List<String> newTopics) {
        topics = newTopics.isEmpty() ? newTopics : List.of(TOPIC);
    }

    @Override
    Set<TopicPartition> owned() {
        return held.stream().filter(task -> task.role() == Role.ACTIVE)
            .map(task -> new TopicPartition(TOPIC, task.partition())).collect(Collectors.toSet());
    }

    @Override
    Request heartbeat(int sentEpoch) {
        var data = new StreamsGroupHeartbeatRequestData()
            .setGroupId(Requests.GROUP).setMemberId(memberId).setInstanceId(instanceId).setMemberEpoch(sentEpoch);
        if (sentEpoch == 0) {
            var subtopology = new StreamsGroupHeartbeatRequestData.Subtopology().setSubtopologyId(SUBTOPOLOGY).setSourceTopics(List.of(TOPIC));
            if (stateful) {
                subtopology.setStateChangelogTopics(List.of(new StreamsGroupHeartbeatRequestData.TopicInfo().setName(STORE)));
            }
            data.setRebalanceTimeoutMs(Setup.REBALANCE_TIMEOUT_MS).setProcessId(name).setClientTags(List.of())
                .setTopology(new StreamsGroupHeartbeatRequestData.Topology().setSubtopologies(List.of(subtopology)));
        }
        Set<Task> reported = sentEpoch == 0 || sentEpoch > 0 && (failed || !held.equals(sent)) ? held : null;
        if (reported != null) {
            sent = reported;
            data.setActiveTasks(ids(Role.ACTIVE)).setStandbyTasks(ids(Role.STANDBY)).setWarmupTasks(ids(Role.WARMUP));
        }
        return new Request(
            () -> "StreamsGroupHeartbeat(epoch " + sentEpoch + (reported == null ? "" : ", owns " + sorted(reported)) + ")",
            service -> service.streamsGroupHeartbeat(context(ApiKeys.STREAMS_GROUP_HEARTBEAT), data).thenApply(result ->
                response(sentEpoch, reported != null, result.data().errorCode(), result.data().memberEpoch(), tasks(result.data()))));
    }

    private List<StreamsGroupHeartbeatRequestData.TaskIds> ids(Role role) {
        List<Integer> partitions = held.stream().filter(task -> task.role() == role).map(Task::partition).sorted().toList();
        return partitions.isEmpty() ? List.of()
            : List.of(new StreamsGroupHeartbeatRequestData.TaskIds().setSubtopologyId(SUBTOPOLOGY).setPartitions(partitions));
    }

    private static Set<Task> tasks(StreamsGroupHeartbeatResponseData response) {
        if (response.activeTasks() == null) {
            return null;
        }
        Set<Task> tasks = new HashSet<>();
        Map.of(Role.ACTIVE, response.activeTasks(), Role.STANDBY, response.standbyTasks(), Role.WARMUP, response.warmupTasks())
            .forEach((role, ids) -> ids.forEach(id -> id.partitions().forEach(partition -> tasks.add(new Task(role, partition)))));
        return tasks;
    }
}
