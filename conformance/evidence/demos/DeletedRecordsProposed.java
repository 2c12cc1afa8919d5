import harness.Network.Hold;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.common.protocol.ApiKeys;

/** DeleteRecords succeeds without a follower that is about to join the ISR. See docs/findings/deleted-records-proposed.md. */
public final class DeletedRecordsProposed extends Scenario {
    private static final String MINIMUM = "min.insync.replicas";

    @Override
    protected void run() throws Exception {
        cluster.start(1, 2, 3);
        Topic bug = cluster.createTopic("bug", Map.of(MINIMUM, 2), 1, 2, 3);
        Topic control = cluster.createTopic("control", Map.of(MINIMUM, 2), 3, 2, 1);
        bug.write(1000);
        control.write(1000);
        cluster.stop(2);

        // Only the proposal of broker 1 is late.
        Hold proposal = cluster.network.hold(message -> message.isRequest(ApiKeys.ALTER_PARTITION) && message.clientId().equals("1"));
        cluster.start(2);
        proposal.awaitMessage();
        control.awaitIsr(1, 2, 3);
        Hold heartbeats = cluster.holdHeartbeats(2);
        Hold responses = cluster.network.hold(message -> message.isResponse(ApiKeys.FETCH) && message.clientId().startsWith("broker-2-"));
        cluster.awaitFencing(2);
        control.deleteRecords(1000);
        Future<Long> deletion = Wait.inBackground(() -> bug.deleteRecords(1000));
        Wait.until("the deletion on the leader", () -> bug.log(1).orElseThrow().startOffset() == 1000);
        boolean isConfirmed = Wait.within(5, deletion::isDone) && deletion.get() == 1000;
        say("broker 2 is fenced while its leader proposes it, and DeleteRecords " + (isConfirmed ? "has succeeded" : "waits"), bug, control);

        heartbeats.drop();
        Wait.until("the unfencing of broker 2", () -> !cluster.metadata().cluster().broker(2).fenced());
        proposal.release();
        bug.lead(2, 1, 3);
        responses.release();
        // The control's follower must fetch to rejoin. An election before that fetch is answered shows deleted-records-rejoin.
        Wait.until("the deletion on broker 2", () -> control.log(2).orElseThrow().startOffset() == 1000);
        control.lead(2, 1, 3);
        say("the proposal has arrived, and broker 2 has won a preferred election", bug, control);

        int served = bug.read().size();
        bug(isConfirmed && served > 0, "a consumer reads " + served + " records, whose deletion was "
                + (isConfirmed ? "confirmed" : "not confirmed"));
        served = control.read().size();
        control(served == 0, "a consumer reads " + served + " records");
        bug.deleteRecords(1000);
        served = bug.read().size();
        workaround(served == 0, "after a second DeleteRecords, a consumer reads " + served + " records");
    }
}
