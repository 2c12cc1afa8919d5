import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;

/** DeleteRecords removes the epoch that shows a divergence. See docs/findings/log-start-hides-divergence.md. */
public final class LogStartHidesDivergence extends Scenario {
    private static final int REJOIN_SECONDS = 15;

    @Override
    protected void run() throws Exception {
        cluster.start(1, 2, 3);
        // The coordinator must work while broker 1 is cut off.
        cluster.createTopic("__transaction_state", Map.of("cleanup.policy", "compact"), 2, 3);
        Topic open = create("open");
        Topic openControl = create("open-control");
        Topic stuck = create("stuck");
        Topic stuckControl = create("stuck-control");
        List<Topic> transactional = List.of(open, openControl);

        cluster.network.cutOff(1);
        for (Topic topic : transactional) {
            var producer = cluster.producer(Map.of("transactional.id", topic.name()));
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic.name(), "b", "aborted"));
            Wait.until("the append", () -> topic.log(1).orElseThrow().endOffset() == 2);
            producer.close(Duration.ZERO);
        }
        stuck.writeToLeader("b", "unreplicated");
        stuckControl.writeToLeader("b", "unreplicated");
        cluster.stop(1);
        say("broker 1 has stopped with an unreplicated record at offset 1 of each topic", open);

        for (Topic topic : transactional) {
            try (var successor = cluster.producer(Map.of("transactional.id", topic.name()))) {
                successor.initTransactions();
            }
            Wait.until("the marker", () -> topic.log(2).orElseThrow().highWatermark() == 2);
        }
        stuck.write(2);
        stuckControl.write(2);
        say("broker 2 has an ABORT marker at offset 1 of open, and a batch at offsets 1 and 2 of stuck");
        open.deleteRecords(2);
        stuck.deleteRecords(2);
        say("DeleteRecords has moved the log start to 2, except in the controls");

        cluster.start(1);
        for (Topic topic : transactional) {
            topic.lead(1, 2, 3);
            topic.write("c", "committed");
        }
        say("broker 1 is back, and has won a preferred election", open, stuck);
        bug(!readsLastRecord(open), describe(open));
        control(readsLastRecord(openControl), describe(openControl));
        boolean rejoins = Wait.within(REJOIN_SECONDS, () -> stuck.state().isr().contains(1));
        bug(!rejoins, "topic stuck has " + stuck.state());
        control(stuckControl.state().isr().contains(1), "topic stuck-control has " + stuckControl.state());
        despite(open);

        List<Path> folders = List.of(open.log(1).orElseThrow().folder(), stuck.log(1).orElseThrow().folder());
        cluster.stop(1);
        for (Path folder : folders) {
            Files.move(folder, cluster.node(1).disk("moved-" + folder.getFileName()));
        }
        cluster.start(1);
        open.lead(1, 2, 3);
        rejoins = Wait.within(REJOIN_SECONDS, () -> stuck.state().isr().contains(1));
        workaround(readsLastRecord(open) && rejoins, "broker 1 has copied both logs again; " + describe(open));
    }

    private Topic create(String name) throws Exception {
        Topic topic = cluster.createTopic(name, Map.of("min.insync.replicas", 2), 1, 2, 3);
        topic.write("a", "committed");
        return topic;
    }

    private static boolean readsLastRecord(Topic topic) throws Exception {
        return topic.readCommitted().stream().anyMatch(record -> record.key().equals("c"));
    }

    private String describe(Topic topic) throws Exception {
        var transaction = cluster.admin().describeTransactions(List.of(topic.name())).description(topic.name()).get();
        return "in topic %s, read_committed returns %d of %d records; the coordinator's transaction is %s"
                .formatted(topic.name(), topic.readCommitted().size(), topic.read().size(), transaction.state());
    }
}
