import harness.Network.Hold;
import harness.Topic;
import harness.Wait;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The second copy of a request that proposes broker 2 is rejected. The first arrives later, and nothing was written meanwhile.
 */
public final class OnlyCopyJoinsLate extends OnlyCopy {
    @Override
    protected void run() throws Exception {
        Topic topic = start(1);
        Hold proposal = holdRejoin();
        Hold rejection = cluster.network.holdNext(message -> message.isResponse(ApiKeys.ALTER_PARTITION));
        Hold fetches = cluster.holdFetches(2);
        Hold heartbeats = cluster.holdHeartbeats(2);
        cluster.awaitFencing(2);
        rejection.awaitMessage();
        rejection.release();
        heartbeats.drop();
        Wait.until("the unfencing of broker 2", () -> !cluster.metadata().cluster().broker(2).fenced());
        deliverLast(proposal, topic);
        fetches.drop();
        replaceFirstDisk(topic);
        report(topic);
    }
}
