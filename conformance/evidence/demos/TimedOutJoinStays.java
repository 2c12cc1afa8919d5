import groups.GroupScenario;
import harness.Network.Hold;
import harness.Wait;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A classic member joins a consumer group while the offsets partition is slow to replicate, and its process ends before it retries.
 * In the control, the partition replicates in time.
 */
public final class TimedOutJoinStays extends GroupScenario {
    @Override
    protected void run() throws Exception {
        start(1, 2);
        var neighbour = joinAndDie("control", false);
        awaitEach(2, neighbour);
        control(describe("control").members().size() == 1, "after a join that succeeds, the neighbour owns " + neighbour.assignment());

        var stranded = joinAndDie("slow", true);
        boolean takesOver = Wait.within(3 * SESSION_SECONDS, () -> poll(stranded) == 2);
        bug(!takesOver, "after a join that times out, the neighbour owns " + stranded.assignment()
                + (takesOver ? "" : ": a dead member stays in the group after its session timeout"));

        offsets.lead(2, 1);
        workaround(Wait.within(6 * SESSION_SECONDS, () -> poll(stranded) == 2), "after the coordinator has moved, it owns " + stranded.assignment());
    }

    /** Returns a member with the consumer protocol, once it has given up a partition to the dead member. */
    private KafkaConsumer<String, String> joinAndDie(String group, boolean timesOut) throws Exception {
        var neighbour = member(group, CONSUMER, Map.of(), "t");
        awaitEach(2, neighbour);
        String id = group + "-dying";
        Hold response = cluster.network.holdNext(message -> message.isResponse(ApiKeys.JOIN_GROUP) && message.clientId().equals(id)
                && !((JoinGroupRequestData) message.request()).memberId().isEmpty());
        Hold replication = cluster.holdFetches(2);
        replication.awaitMessage();
        if (!timesOut) {
            replication.release();
        }
        var dying = member(group, CLASSIC, Map.of("client.id", id, "session.timeout.ms", SESSION_SECONDS * 1000), "t");
        // It never polls again, and never gets the response.
        Wait.until("the response to JoinGroup", () -> poll(dying) == 0 && response.count() > 0);
        replication.release();
        awaitEach(1, neighbour);
        say("a classic member has joined group " + group + ", and has stopped");
        return neighbour;
    }
}
