import harness.Network.Hold;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;

/** A follower joins the ISR before it has learned the log start offset. See docs/findings/deleted-records-rejoin.md. */
public final class DeletedRecordsRejoin extends Scenario {
    private static final String MINIMUM = "min.insync.replicas";

    @Override
    protected void run() throws Exception {
        cluster.start(1, 2, 3);
        Topic bug = cluster.createTopic("bug", Map.of(MINIMUM, 2), 1, 2, 3);
        Topic control = cluster.createTopic("control", Map.of(MINIMUM, 2), 3, 2, 1);
        bug.write(1000);
        control.write(1000);
        cluster.stop(2);
        bug.deleteRecords(1000);
        control.deleteRecords(1000);
        say("DeleteRecords has succeeded while broker 2 is down", bug, control);

        // Its first fetch arrives once it is unfenced. The response of the control's leader is not late.
        Hold requests = cluster.holdFetches(2);
        Hold response = cluster.network.hold(message -> message.node() == 1 && message.isResponse(ApiKeys.FETCH)
                && message.clientId().startsWith("broker-2-"));
        cluster.start(2);
        requests.release();
        response.awaitMessage();
        if (!Wait.within(10, () -> bug.state().isr().contains(2))) {
            response.release();
        }
        Wait.until("the control's response", () -> control.log(2).orElseThrow().startOffset() == 1000);
        bug.lead(2, 1, 3);
        control.lead(2, 1, 3);
        response.release();
        say("broker 2 is back, and has won a preferred election", bug, control);

        int served = bug.read().size();
        bug(served > 0, "a consumer reads " + served + " deleted records");
        served = control.read().size();
        control(served == 0, "a consumer reads " + served + " deleted records");
        bug.deleteRecords(1000);
        served = bug.read().size();
        workaround(served == 0, "after a second DeleteRecords, a consumer reads " + served + " records");
    }
}
