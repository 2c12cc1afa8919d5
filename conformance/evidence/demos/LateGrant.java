import groups.GroupScenario;
import harness.Wait;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.protocol.ApiKeys;

/** A late heartbeat receives the partition that its member waits for. Nobody reads that response. In the control, the heartbeat is lost. */
public final class LateGrant extends GroupScenario {
    private static final int REBALANCE_SECONDS = 30;

    @Override
    protected void run() throws Exception {
        start(1);
        int owned = handOver("control", false);
        control(owned == 2, "the members own " + owned + " of 2 partitions");
        owned = handOver("late", true);
        bug(owned < 2, "the members own " + owned + " of 2 partitions, and the group is " + describe("late").groupState());
    }

    private int handOver(String group, boolean arrivesLate) throws Exception {
        var owner = consumer(group, CONSUMER, Map.of("client.id", "owner"));
        subscribeAndListen(owner, "t");
        awaitEach(2, owner);
        var waiting = member(group, CONSUMER, Map.of("request.timeout.ms", 5000, "max.poll.interval.ms", REBALANCE_SECONDS * 1000), "t");
        Wait.until("the new target", () -> poll(waiting) == 0 && describe(group).groupState() == GroupState.RECONCILING
                && waiting.groupMetadata().generationId() == describe(group).groupEpoch().orElseThrow());
        Optional<Integer> epoch = describe(group).groupEpoch();
        var old = holdHeartbeat(group);
        old.awaitMessage();
        // The client retries after its timeout. The heartbeat after the retry is an ordinary one again.
        var retries = new AtomicInteger();
        var next = cluster.network.holdNext(message -> message.isRequest(ApiKeys.CONSUMER_GROUP_HEARTBEAT) && message.clientId().equals(group)
                && retries.incrementAndGet() == 2);
        Wait.until("the retry", () -> poll(waiting) == 0 && next.count() > 0);
        Wait.until("the release", () -> poll(owner) == 1 && describe(group).members().stream().allMatch(member -> member.memberEpoch().equals(epoch)));
        if (arrivesLate) {
            old.release();
            Wait.until("the late heartbeat", () -> describe(group).groupState() == GroupState.STABLE);
        }
        next.release();
        Wait.within(REBALANCE_SECONDS + SESSION_SECONDS, () -> poll(owner, waiting) == 2);
        return poll(owner, waiting);
    }
}
