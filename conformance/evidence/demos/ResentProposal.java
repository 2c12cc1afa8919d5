import harness.Network.Hold;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A leader resends an AlterPartition request after a timeout. The second copy is rejected, so the leader stops waiting for the
 * proposed follower. The first copy then arrives, and is accepted. In the control, the first copy is lost. See
 * docs/findings/resent-proposal.md.
 */
public final class ResentProposal extends Scenario {
    private static final String MINIMUM = "min.insync.replicas";

    @Override
    protected void run() throws Exception {
        cluster.start(1, 2, 3, 4);
        Topic bug = cluster.createTopic("bug", Map.of(MINIMUM, 2), 1, 2, 4);
        Topic control = cluster.createTopic("control", Map.of(MINIMUM, 2), 3, 2, 4);
        cluster.stop(2);

        Hold late = holdProposalOf("1");
        Hold lost = holdProposalOf("3");
        cluster.start(2);
        late.awaitMessage();
        lost.awaitMessage();
        AtomicInteger answers = new AtomicInteger();
        // This hold only counts.
        cluster.network.hold(message -> message.isResponse(ApiKeys.ALTER_PARTITION) && answers.incrementAndGet() < 0);
        Hold fetches = cluster.holdFetches(2);
        Hold heartbeats = cluster.holdHeartbeats(2);
        cluster.awaitFencing(2);
        say("both leaders have proposed broker 2, their requests are late, and broker 2 is fenced", bug, control);

        // The leaders resend after controller.socket.timeout.ms, which is 30 seconds.
        Wait.until("the rejection of both second copies", () -> answers.get() >= 2);
        bug.write(1000);
        control.write(1000);
        say("the second copies were rejected, and 1000 records are acknowledged without broker 2", bug, control);

        heartbeats.drop();
        Wait.until("the unfencing of broker 2", () -> !cluster.metadata().cluster().broker(2).fenced());
        lost.drop();
        late.release();
        Wait.within(5, () -> bug.state().isr().contains(2));
        say("broker 2 is unfenced, and the first copy has arrived, except in the control", bug, control);

        cluster.stop(1, 3);
        fetches.drop();
        bug.awaitIsr(2, 4);
        control.awaitIsr(2, 4);
        say("the leaders have shut down cleanly", bug, control);
        reportLosses(bug, control);
    }

    private Hold holdProposalOf(String leader) {
        return cluster.network.holdNext(message -> message.isRequest(ApiKeys.ALTER_PARTITION) && message.clientId().equals(leader));
    }
}
