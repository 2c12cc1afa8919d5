import groups.GroupScenario;
import harness.Wait;
import java.util.Map;

/** A member with the consumer protocol joins during a new classic group's first rebalance. In the control, it joins after it. */
public final class EarlyUpgrade extends GroupScenario {
    @Override
    protected void run() throws Exception {
        // The default of 3 s leaves a loaded machine too little time.
        cluster.set("group.initial.rebalance.delay.ms", 8000);
        start(1);
        var settled = member("control", CLASSIC, Map.of(), "t");
        awaitEach(2, settled);
        var thrown = pollUntilEachHas(1, settled, member("control", CONSUMER, Map.of(), "t"));
        control(thrown.isEmpty(), "after the first rebalance, " + outcome(thrown));

        var joining = member("early", CLASSIC, Map.of(), "t");
        Wait.until("the classic member", () -> poll(joining) == 0 && describe("early").members().size() == 1);
        thrown = pollUntilEachHas(1, joining, member("early", CONSUMER, Map.of(), "t"));
        bug(thrown.isPresent(), "during it, " + outcome(thrown));
        if (thrown.isPresent()) {
            awaitEach(2, joining);
            thrown = pollUntilEachHas(1, joining, member("early", CONSUMER, Map.of(), "t"));
            workaround(thrown.isEmpty(), "with a new consumer after the first rebalance, " + outcome(thrown));
        }
    }
}
