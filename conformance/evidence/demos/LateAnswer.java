import consumers.Reader;
import harness.Scenario;
import harness.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Consumers are paused during an unclean election, and validate their positions before they resume. Some have read ten records, and
 * have the old leader's other records in their buffers. The controls have read them all. No message is delayed. See
 * docs/findings/late-answer.md.
 */
public final class LateAnswer extends Scenario {
    @Override
    protected void run() throws Exception {
        cluster.start(1, 2);
        Topic topic = cluster.createTopic("t", Map.of(), 1, 2);
        topic.write(Reader.SHARED);
        cluster.stop(2);
        topic.write(Reader.REMOVED);
        cluster.network.cutOff(1);
        cluster.start(2);
        List<Reader> buffering = paused(topic, "buffering", 10);
        List<Reader> drained = paused(topic, "drained", Reader.SHARED + Reader.REMOVED);

        Set<String> validated = ConcurrentHashMap.newKeySet();
        // This only observes.
        cluster.network.hold(message -> {
            if (message.node() == 2 && message.isResponse(ApiKeys.OFFSET_FOR_LEADER_EPOCH)) {
                validated.add(message.clientId());
            }
            return false;
        });
        cluster.stop(1);
        topic.electUncleanly();
        topic.write(Reader.NEW);
        say("broker 2 has won an unclean election, and has replaced the records from offset " + Reader.SHARED + " on", topic);
        for (Reader reader : buffering) {
            reader.pollUntil("the validation", () -> validated.contains(reader.name));
            // This waits until the consumer has handled the response.
            reader.consumer.position(topic.partition());
            reader.consumer.resume(List.of(topic.partition()));
            reader.readToEnd();
            bug(!reader.isRight(), reader.toString());
        }
        for (Reader reader : drained) {
            reader.pollUntil("the validation", () -> validated.contains(reader.name));
            reader.consumer.resume(List.of(topic.partition()));
            reader.readToEnd();
            control(reader.isRight(), reader.toString());
        }
    }

    private List<Reader> paused(Topic topic, String name, int count) throws Exception {
        List<Reader> readers = new ArrayList<>();
        for (String protocol : Reader.protocols()) {
            // A paused consumer sends no fetch, so it learns of the election from its periodic metadata request.
            var settings = Map.of("max.poll.records", count, "metadata.max.age.ms", 1000);
            Reader reader = new Reader(cluster, topic, name, protocol, settings, count);
            reader.consumer.pause(List.of(topic.partition()));
            readers.add(reader);
        }
        return readers;
    }
}
