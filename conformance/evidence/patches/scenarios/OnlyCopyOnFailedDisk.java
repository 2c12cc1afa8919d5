import harness.Network.Hold;
import harness.Topic;
import harness.Wait;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The heartbeat that ends the fencing of broker 2 reports a failed disk, which later returns with its data.
 */
public final class OnlyCopyOnFailedDisk extends OnlyCopy {
    @Override
    protected void run() throws Exception {
        Topic topic = start(2);
        Hold heartbeats = cluster.network.lose(message -> message.isRequest(ApiKeys.BROKER_HEARTBEAT)
                && message.request() instanceof BrokerHeartbeatRequestData heartbeat
                && heartbeat.brokerId() == 2 && heartbeat.offlineLogDirs().isEmpty());
        cluster.awaitFencing(2);
        cluster.stop(1);
        cluster.node(2).failDisk("b");
        Wait.until("the unfencing of broker 2", () -> !cluster.metadata().cluster().broker(2).fenced());
        heartbeats.drop();
        say("broker 1 is down, and broker 2 is unfenced without its disk", topic);
        replaceFirstDisk(topic);
        cluster.stop(2);
        cluster.node(2).repairDisk("b");
        cluster.start(2);
        report(topic);
    }
}
