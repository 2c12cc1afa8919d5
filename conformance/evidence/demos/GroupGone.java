import groups.GroupScenario;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;

/** A member's session expires, so its group becomes a classic group. Its next heartbeat is fatal. In the control, the group keeps its type. */
public final class GroupGone extends GroupScenario {
    private KafkaConsumer<String, String> neighbour;

    @Override
    protected void run() throws Exception {
        start(1);
        var thrown = interrupt("control", CONSUMER);
        control(thrown.isEmpty(), "beside a member with the consumer protocol, " + outcome(thrown));
        thrown = interrupt("mixed", CLASSIC);
        bug(thrown.isPresent(), "beside a classic member, " + outcome(thrown));
        if (thrown.isPresent()) {
            thrown = pollUntilEachHas(1, member("mixed", CONSUMER, Map.of(), "t"), neighbour);
            workaround(thrown.isEmpty(), "with a new consumer, " + outcome(thrown));
        }
    }

    private Optional<KafkaException> interrupt(String group, String neighboursProtocol) throws Exception {
        var member = member(group, CONSUMER, Map.of(), "t");
        awaitEach(2, member);
        neighbour = member(group, neighboursProtocol, Map.of("client.id", "neighbour"), "t");
        awaitEach(1, member, neighbour);
        var outage = holdHeartbeat(group);
        awaitEach(2, neighbour);
        say("the member's session has expired, and the group's type is " + describe(group).type());
        outage.release();
        return pollUntilEachHas(1, member, neighbour);
    }
}
