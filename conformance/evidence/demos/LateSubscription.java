import groups.GroupScenario;
import harness.Wait;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** A heartbeat with a former subscription arrives late, while its member is revoking a partition. In the control, it is lost. */
public final class LateSubscription extends GroupScenario {
    private static final int REBALANCE_SECONDS = 30;

    @Override
    protected void run() throws Exception {
        start(1);
        var control = changeSubscription("control", false);
        control(control.assignment().contains(U0), report(control));
        var member = changeSubscription("late", true);
        bug(!member.assignment().contains(U0), report(member) + "; the group is " + describe("late").groupState());
        member.close();
        var restarted = member("late", CONSUMER, Map.of(), "t", "u");
        workaround(Wait.within(2 * SESSION_SECONDS, () -> poll(restarted) == 3), "after a restart, " + report(restarted));
    }

    private KafkaConsumer<String, String> changeSubscription(String group, boolean arrivesLate) throws Exception {
        var member = member(group, CONSUMER, Map.of("request.timeout.ms", 3000, "max.poll.interval.ms", REBALANCE_SECONDS * 1000), "t", "v");
        awaitEach(3, member);
        subscribeAndListen(member, "t");
        Wait.until("the revocation of v", () -> describe(group).groupState() == GroupState.RECONCILING);
        var old = cluster.network.holdNext(message -> message.isRequest(ApiKeys.CONSUMER_GROUP_HEARTBEAT)
                && String.valueOf(((ConsumerGroupHeartbeatRequestData) message.request()).subscribedTopicNames()).contains("w"));
        subscribeAndListen(member, "t", "w");
        old.awaitMessage();
        subscribeAndListen(member, "t", "u");
        awaitTarget(group, U0);
        say("the heartbeat with [t, w] has timed out, and the coordinator has [t, u]");
        if (arrivesLate) {
            old.release();
            Wait.within(SESSION_SECONDS / 2, () -> targetHas(group, new TopicPartition("w", 0)));
        }
        Wait.within(REBALANCE_SECONDS + SESSION_SECONDS, () -> poll(member) > 0 && member.assignment().contains(U0));
        return member;
    }

    private void awaitTarget(String group, TopicPartition partition) throws Exception {
        Wait.until("a target with " + partition, () -> targetHas(group, partition));
    }

    private boolean targetHas(String group, TopicPartition partition) throws Exception {
        return describe(group).members().stream().anyMatch(member -> member.targetAssignment().orElseThrow().topicPartitions().contains(partition));
    }

    private static String report(KafkaConsumer<String, String> member) {
        return "the member subscribes to " + member.subscription() + ", and owns " + member.assignment();
    }
}
