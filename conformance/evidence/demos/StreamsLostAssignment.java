import groups.StreamsScenario;
import harness.Wait;
import java.util.List;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;

/** The response that gives a streams member a task is lost, and no later one repeats it. The requests are those of the Java client. */
public final class StreamsLostAssignment extends StreamsScenario {
    private int epoch;
    private List<Integer> tasks;

    @Override
    protected void run() throws Exception {
        cluster.set("group.streams.initial.rebalance.delay.ms", 0);
        start(1);
        commit("load-the-coordinator");
        takeOver("control", false);
        control(tasks.size() == 2, "the member has the tasks " + tasks);
        takeOver("lost", true);
        bug(tasks.size() < 2, "the member has the tasks " + tasks + " at epoch " + epoch);
        streamsHeartbeat("lost", "second", -1, null);
        epoch = 0;
        tasks = List.of();
        boolean hasBoth = Wait.within(SESSION_SECONDS, () -> receive(streamsHeartbeat("lost", "restarted", epoch, tasks)) == 2);
        workaround(hasBoth, "after a restart, the member has the tasks " + tasks);
    }

    /** The member takes over the tasks of one that leaves. */
    private void takeOver(String group, boolean losesResponse) throws Exception {
        streamsHeartbeat(group, "first", 0, List.of());
        epoch = 0;
        tasks = List.of();
        Wait.until("the join", () -> receive(streamsHeartbeat(group, "second", epoch, tasks)) == 0 && epoch > 0);
        streamsHeartbeat(group, "first", -1, null);
        Wait.until("a response with both tasks", () -> {
            var response = streamsHeartbeat(group, "second", epoch, tasks);
            boolean hasBoth = response.activeTasks() != null && partitions(response).size() == 2;
            if (!hasBoth || !losesResponse) {
                receive(response);
            }
            return hasBoth;
        });
        Wait.within(2 * SESSION_SECONDS, () -> receive(streamsHeartbeat(group, "second", epoch, tasks)) == 2);
    }

    private int receive(StreamsGroupHeartbeatResponseData response) {
        epoch = response.memberEpoch();
        if (response.activeTasks() != null) {
            tasks = partitions(response);
        }
        return tasks.size();
    }

    private static List<Integer> partitions(StreamsGroupHeartbeatResponseData response) {
        return response.activeTasks().stream().flatMap(ids -> ids.partitions().stream()).toList();
    }
}
