package groups;

import java.util.List;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatRequest;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse;

/** A scenario with members of the streams protocol, as raw requests. Only releases with that protocol can compile it. */
public abstract class StreamsScenario extends GroupScenario {
    /** A heartbeat of a streams member whose topology reads t. Like the Java client, it reports its tasks if they are given. */
    protected final StreamsGroupHeartbeatResponseData streamsHeartbeat(String group, String member, int epoch, List<Integer> tasks) throws Exception {
        var data = new StreamsGroupHeartbeatRequestData().setGroupId(group).setMemberId(member).setMemberEpoch(epoch);
        if (tasks != null) {
            var ids = new StreamsGroupHeartbeatRequestData.TaskIds().setSubtopologyId("0").setPartitions(tasks);
            data.setActiveTasks(tasks.isEmpty() ? List.of() : List.of(ids)).setStandbyTasks(List.of()).setWarmupTasks(List.of());
        }
        if (epoch == 0) {
            var subtopology = new StreamsGroupHeartbeatRequestData.Subtopology().setSubtopologyId("0").setSourceTopics(List.of("t"));
            data.setProcessId(member).setRebalanceTimeoutMs(60_000)
                    .setTopology(new StreamsGroupHeartbeatRequestData.Topology().setSubtopologies(List.of(subtopology)));
        }
        var request = new StreamsGroupHeartbeatRequest.Builder(data).build();
        var response = cluster.send(offsets.state().leader(), request, StreamsGroupHeartbeatResponse.class).data();
        Errors.forCode(response.errorCode()).maybeThrow();
        return response;
    }

    /** Turns an empty group into an empty streams group. */
    protected final void visitAsStreams(String group) throws Exception {
        streamsHeartbeat(group, "visitor", 0, List.of());
        streamsHeartbeat(group, "visitor", -1, null);
    }
}
