import groups.GroupScenario;
import harness.Wait;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.consumer.RoundRobinAssignor;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A group is upgraded between a classic member's JoinGroup and its SyncGroup, and that member prefers another assignor than the group has
 * chosen. In the control, the member that joins in between is classic.
 */
public final class ConversionFailsSync extends GroupScenario {
    private static final String ASSIGNORS = "partition.assignment.strategy";
    private static final List<Class<?>> RANGE = List.of(RangeAssignor.class);
    private static final List<Class<?>> ROUND_ROBIN_FIRST = List.of(RoundRobinAssignor.class, RangeAssignor.class);

    @Override
    protected void run() throws Exception {
        cluster.set("group.initial.rebalance.delay.ms", 0);
        start(1);
        var thrown = pollUntilEachHas(1, joinBeforeSync("control", CLASSIC, ROUND_ROBIN_FIRST));
        control(thrown.isEmpty(), "after a classic member has joined, " + outcome(thrown));
        thrown = pollUntilEachHas(1, joinBeforeSync("same", CONSUMER, RANGE));
        workaround(thrown.isEmpty(), "with the same assignors in all classic members, " + outcome(thrown));
        thrown = pollUntilEachHas(1, joinBeforeSync("mixed", CONSUMER, ROUND_ROBIN_FIRST));
        bug(thrown.isPresent(), "after a member with the consumer protocol has joined, " + outcome(thrown));
    }

    /** Delays the second member's SyncGroup until a third has joined. Each has a topic of its own. Returns all three. */
    private KafkaConsumer<?, ?>[] joinBeforeSync(String group, String thirdsProtocol, List<Class<?>> secondsAssignors) throws Exception {
        var first = member(group, CLASSIC, Map.of(ASSIGNORS, RANGE), "u");
        awaitEach(1, first);
        String id = group + "-second";
        var sync = cluster.network.holdNext(message -> message.isRequest(ApiKeys.SYNC_GROUP) && message.clientId().equals(id));
        var second = member(group, CLASSIC, Map.of("client.id", id, ASSIGNORS, secondsAssignors), "v");
        Wait.until("the SyncGroup", () -> poll(first, second) == 1 && sync.count() > 0);
        var third = member(group, thirdsProtocol, Map.of("client.id", group + "-third"), "w");
        Wait.until("the third member", () -> poll(third) >= 0 && describe(group).members().size() == 3);
        sync.release();
        return new KafkaConsumer<?, ?>[] {first, second, third};
    }
}
