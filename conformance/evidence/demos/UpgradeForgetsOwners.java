import groups.GroupScenario;
import harness.Wait;
import java.util.Map;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.protocol.ApiKeys;

/** A cooperative classic group is upgraded after an interrupted rebalance, and forgets its owners. In the control, the group is stable. */
public final class UpgradeForgetsOwners extends GroupScenario {
    @Override
    protected void run() throws Exception {
        cluster.set("group.initial.rebalance.delay.ms", 0);
        start(1);
        int owned = upgrade("control", false);
        control(owned == 2, "the members own " + owned + " of the 2 partitions of t");
        workaround(owned == 2, "the control, whose group is stable");
        owned = upgrade("interrupted", true);
        bug(owned > 2, "the members own " + owned + " of the 2 partitions of t");
    }

    private int upgrade(String group, boolean interrupts) throws Exception {
        String assignor = CooperativeStickyAssignor.class.getName();
        var owner = member(group, CLASSIC, Map.of("partition.assignment.strategy", assignor, "client.id", "owner"), "t");
        awaitEach(2, owner);
        if (interrupts) {
            var sync = cluster.network.holdNext(message -> message.isRequest(ApiKeys.SYNC_GROUP) && message.clientId().equals("owner"));
            var second = member(group, CLASSIC, Map.of("partition.assignment.strategy", assignor), "u");
            Wait.until("the leader's SyncGroup", () -> poll(owner, second) == 2 && sync.count() > 0);
            var third = member(group, CLASSIC, Map.of("partition.assignment.strategy", assignor), "v");
            Wait.until("the next rebalance", () -> poll(third) == 0 && describe(group).groupState() == GroupState.PREPARING_REBALANCE);
            say("a third member has joined before the leader's SyncGroup arrived");
        }
        var joining = member(group, CONSUMER, Map.of(), "t");
        Wait.until("the upgrade", () -> poll(joining) >= 0 && describe(group).type() == GroupType.CONSUMER);
        Wait.within(SESSION_SECONDS, () -> poll(joining) > 0);
        return owner.assignment().size() + joining.assignment().size();
    }
}
