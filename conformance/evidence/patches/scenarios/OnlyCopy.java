import harness.Cluster;
import harness.Network.Hold;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A cluster on which a patch's premise is false: broker 2, which the patch distrusts, has the only complete log after broker 1
 * loses its disk. Kafka keeps the records. In the control, the second replica is broker 3, to which nothing happens.
 */
abstract class OnlyCopy extends Scenario {
    private Topic control;

    /** Returns a topic on brokers 1 and 2 with 1,000 acknowledged records. Broker 2 has them on its disk "b". */
    protected final Topic start(int minimum) throws Exception {
        cluster.set("replica.high.watermark.checkpoint.interval.ms", 500);
        cluster.set("log.dir.failure.timeout.ms", 600_000);
        cluster.node(2).useDisks("a", "b");
        cluster.start(1, 2, 3);
        cluster.setFeature(Cluster.ELR, 1);
        control = cluster.createTopic("control", Map.of("min.insync.replicas", minimum), 1, 3);
        control.write(1000);
        Topic topic = cluster.createTopic("suspect", Map.of("min.insync.replicas", minimum), 1, 2);
        topic.moveToDisk(2, "b");
        topic.write(1000);
        return topic;
    }

    /** Restarts broker 2, and holds the request that would add it to the ISR again. */
    protected final Hold holdRejoin() throws Exception {
        cluster.stop(2);
        Hold proposal = cluster.network.holdNext(message -> message.isRequest(ApiKeys.ALTER_PARTITION));
        cluster.start(2);
        proposal.awaitMessage();
        return proposal;
    }

    /** Delivers that request. Broker 1 then fails before it can send another. */
    protected final void deliverLast(Hold proposal, Topic topic) throws Exception {
        Hold later = cluster.network.lose(message -> message.isRequest(ApiKeys.ALTER_PARTITION));
        proposal.release();
        Wait.within(5, () -> topic.state().isr().contains(2));
        say("the request has arrived", topic);
        cluster.stop(1);
        later.drop();
    }

    protected final void replaceFirstDisk(Topic topic) throws Exception {
        if (cluster.node(1).isRunning()) {
            cluster.stop(1);
        }
        cluster.node(1).replaceDisk("a");
        cluster.start(1);
        topic.awaitDisk(1, "a");
        say("broker 1 is back with a new disk", topic);
    }

    /** Lets both replicas converge, and reports the records that are lost. */
    protected final void report(Topic topic) throws Exception {
        say("broker 2 is up with its log", topic);
        topic.awaitIsr(1, 2);
        reportLosses(topic, control);
    }
}
