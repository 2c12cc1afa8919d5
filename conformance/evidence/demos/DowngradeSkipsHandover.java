import groups.GroupScenario;
import harness.Wait;
import java.util.Map;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;

/** A group becomes a classic group during a handover, and records the target assignment as if the members had it. */
public final class DowngradeSkipsHandover extends GroupScenario {
    private static final Map<String, String> STATIC = Map.of("group.instance.id", "a");

    @Override
    protected void run() throws Exception {
        start(1);
        int owned = replaceStaticMember("replaced-control", true);
        control(owned == 2, "after a finished handover, the members own " + owned + " of 2 partitions");
        owned = replaceStaticMember("replaced", false);
        bug(owned < 2, "during a handover, the members own " + owned + " of 2 partitions, and the group is " + describe("replaced").groupState());

        owned = joinBesideBusyMember("twice-control", false);
        control(owned == 2, "after one upgrade, the members own " + owned + " of 2 partitions");
        owned = joinBesideBusyMember("twice", true);
        bug(owned > 2, "after an upgrade, a downgrade and an upgrade, the members own " + owned + " of 2 partitions");
    }

    /** A classic instance replaces a static member that must give a partition to a waiting classic member. */
    private int replaceStaticMember(String group, boolean handsOver) throws Exception {
        var old = member(group, CONSUMER, STATIC, "t");
        awaitEach(2, old);
        var waiting = member(group, CLASSIC, Map.of(), "t");
        Wait.until("the new target", () -> poll(waiting) == 0 && describe(group).groupState() == GroupState.RECONCILING
                && waiting.groupMetadata().generationId() == describe(group).groupEpoch().orElseThrow());
        if (handsOver) {
            awaitEach(1, old, waiting);
        }
        var successor = member(group, CLASSIC, STATIC, "t");
        Wait.until("the downgrade", () -> poll(successor) > 0 && describe(group).type() == GroupType.CLASSIC);
        Wait.within(2 * SESSION_SECONDS, () -> poll(waiting, successor) == 2);
        return poll(waiting, successor);
    }

    /** A member with the consumer protocol joins while a classic member is processing records, and so does not poll. */
    private int joinBesideBusyMember(String group, boolean afterVisit) throws Exception {
        var busy = member(group, CLASSIC, Map.of(), "t");
        awaitEach(2, busy);
        if (afterVisit) {
            try (var visitor = member(group, CONSUMER, Map.of(), "t")) {
                Wait.until("the upgrade", () -> poll(visitor) == 0 && describe(group).members().stream().allMatch(
                        member -> member.targetAssignment().filter(target -> target.topicPartitions().size() == 1).isPresent()));
            }
            Wait.until("the downgrade", () -> describe(group).type() == GroupType.CLASSIC);
        }
        var joining = member(group, CONSUMER, Map.of(), "t");
        Wait.until("the upgrade", () -> poll(joining) >= 0 && describe(group).members().size() == 2);
        Wait.within(SESSION_SECONDS / 2, () -> poll(joining) > 0);
        return busy.assignment().size() + joining.assignment().size();
    }
}
