import harness.Network.Hold;
import harness.Topic;
import harness.Wait;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Broker 2 has copied the whole log to a new disk, but the controller still sees it in the old, offline directory.
 */
public final class OnlyCopyJoinsOffline extends OnlyCopy {
    @Override
    protected void run() throws Exception {
        Topic topic = start(1);
        cluster.stop(2);
        cluster.node(2).replaceDisk("b");
        Hold directory = cluster.network.lose(message -> message.isRequest(ApiKeys.ASSIGN_REPLICAS_TO_DIRS));
        cluster.start(2);
        Wait.until("the copy", () -> topic.log(2).map(Topic.Log::endOffset).orElse(0L) == topic.acknowledged());
        Wait.within(10, () -> topic.state().isr().contains(2));
        say("broker 2 has all records, and the report of its directory is late", topic);
        cluster.stop(1);
        directory.drop();
        topic.awaitDisk(2, topic.log(2).orElseThrow().folder().startsWith(cluster.node(2).disk("a")) ? "a" : "b");
        replaceFirstDisk(topic);
        report(topic);
    }
}
