import groups.GroupScenario;
import harness.Wait;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The last member with the consumer protocol leaves, and the coordinator moves before the classic member's next heartbeat.
 * In the control, the member that leaves is classic too.
 */
public final class DowngradeForgetsRebalance extends GroupScenario {
    @Override
    protected void run() throws Exception {
        cluster.set("group.initial.rebalance.delay.ms", 0);
        start(1, 2);
        var survivor = leaveAndFailOver("control", CLASSIC, Map.of("session.timeout.ms", SESSION_SECONDS * 1000));
        awaitEach(2, survivor);
        control(poll(survivor) == 2, "after a classic member has left, its neighbour owns " + survivor.assignment());

        var stranded = leaveAndFailOver("mixed", CONSUMER, Map.of());
        boolean takesOver = Wait.within(3 * SESSION_SECONDS, () -> poll(stranded) == 2);
        bug(!takesOver, "after a member with the consumer protocol has left, its neighbour owns " + stranded.assignment()
                + ". The group is " + state("mixed") + (takesOver ? "" : ", but a partition has no consumer"));

        var added = member("mixed", CLASSIC, Map.of("client.id", "added"), "t");
        Wait.within(3 * SESSION_SECONDS, () -> poll(stranded) == 1 & poll(added) == 1);
        workaround(poll(stranded, added) == 2, "after another member has joined, they own " + stranded.assignment() + " and " + added.assignment());
    }

    /** Returns the classic member that stays. */
    private KafkaConsumer<String, String> leaveAndFailOver(String group, String leaversProtocol, Map<String, ?> settings) throws Exception {
        var leaver = member(group, leaversProtocol, settings, "t");
        awaitEach(2, leaver);
        String id = group + "-neighbour";
        var neighbour = member(group, CLASSIC, Map.of("client.id", id), "t");
        awaitEach(1, leaver, neighbour);
        Wait.until("a stable group", () -> poll(leaver, neighbour) == 2 && state(group).equals("Stable"));

        // This stands for the three seconds between two heartbeats.
        var pause = cluster.network.hold(message -> message.isRequest(ApiKeys.HEARTBEAT) && message.clientId().equals(id));
        pause.awaitMessage();
        leaver.close();
        Wait.until("the rebalance", () -> state(group).equals("PreparingRebalance"));
        int next = 3 - offsets.state().leader();
        Wait.until("the replication of the group's records",
                () -> offsets.log(next).orElseThrow().endOffset() == offsets.log(3 - next).orElseThrow().endOffset());
        offsets.lead(next, 3 - next);
        pause.drop();
        say("a " + leaversProtocol + " member has left, a rebalance has begun, and the coordinator has moved");
        return neighbour;
    }

    /** Before Kafka 4.0, a description has no {@code groupState}. */
    @SuppressWarnings({"deprecation", "removal"})
    private String state(String group) throws Exception {
        return describe(group).state().toString();
    }
}
