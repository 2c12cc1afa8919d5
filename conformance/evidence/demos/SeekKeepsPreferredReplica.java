import consumers.Reader;
import harness.Network.Hold;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/**
 * Consumers read from follower 2, which knows of an unclean election but has not truncated yet. Some learn of the election outside a
 * poll, and then seek back. The controls poll without that seek, or seek after the truncation. Only broker 1 has a replica selector. See
 * docs/findings/seek-keeps-preferred-replica.md.
 */
public final class SeekKeepsPreferredReplica extends Scenario {
    private static final long REWIND_TO = 10;

    @Override
    protected void run() throws Exception {
        cluster.node(1).set("replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector");
        for (int id = 1; id <= 4; id++) {
            cluster.node(id).set("broker.rack", "rack-" + id);
        }
        cluster.start(1, 2, 3, 4);
        Topic topic = cluster.createTopic("selector", Map.of(), 1, 3, 2);
        Topic plain = cluster.createTopic("no-selector", Map.of(), 4, 3, 2);
        List<Topic> topics = List.of(topic, plain);
        write(topics, Reader.SHARED);
        cluster.stop(3);
        write(topics, Reader.REMOVED);
        cluster.holdFetches(3);
        cluster.start(3);
        // A leader names a preferred replica only while that replica is in the ISR.
        List<Reader> early = readers(topic, "early-seek");
        List<Reader> late = readers(topic, "late-seek");
        List<Reader> polling = readers(topic, "no-seek");
        List<Reader> unselected = readers(plain, "no-selector");

        Hold heartbeats = cluster.holdHeartbeats(2);
        cluster.awaitFencing(2);
        Hold fetches = cluster.holdFetches(2);
        cluster.stop(1, 4);
        heartbeats.release();
        Wait.until("the return of broker 2", () -> !cluster.metadata().cluster().broker(2).fenced());
        for (Topic each : topics) {
            each.electUncleanly();
        }
        write(topics, Reader.NEW);
        say("broker 3 has won unclean elections, and broker 2 has not truncated", topic, plain);
        rewind(topic, early);
        rewind(plain, unselected);
        for (Reader reader : polling) {
            reader.readToEnd();
        }
        fetches.release();
        topic.awaitIsr(2, 3);
        rewind(topic, late);

        for (Reader reader : early) {
            reader.readToEnd();
            bug(!reader.isRight(), reader.toString());
            if (!reader.isRight()) {
                System.out.println("despite: auto.offset.reset is none");
            }
        }
        for (List<Reader> readers : List.of(polling, late)) {
            for (Reader reader : readers) {
                reader.readToEnd();
                control(reader.isRight(), reader.toString());
            }
        }
        for (Reader reader : unselected) {
            reader.readToEnd();
            ruledOut("replica.selector.class is unset", reader.isRight(), reader.toString());
        }
    }

    private static void write(List<Topic> topics, int count) throws Exception {
        for (Topic topic : topics) {
            topic.write(count);
        }
    }

    private List<Reader> readers(Topic topic, String name) throws Exception {
        List<Reader> readers = new ArrayList<>();
        for (String protocol : Reader.protocols()) {
            readers.add(new Reader(cluster, topic, name, protocol, Map.of("client.rack", "rack-2"), Reader.SHARED + Reader.REMOVED));
        }
        return readers;
    }

    /** Each reader refreshes its metadata without a poll, seeks to a record that both histories share, and reads the next ones. */
    private static void rewind(Topic topic, List<Reader> readers) throws Exception {
        for (Reader reader : readers) {
            reader.consumer.endOffsets(List.of(topic.partition()));
            reader.consumer.seek(topic.partition(), new OffsetAndMetadata(REWIND_TO, Optional.of(0), ""));
            reader.epochs.tailMap(REWIND_TO).clear();
            reader.pollUntil("the records after the seek", () -> reader.epochs.size() > Reader.SHARED);
        }
    }
}
