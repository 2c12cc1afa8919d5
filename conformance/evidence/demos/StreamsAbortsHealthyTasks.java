import groups.GroupScenario;
import harness.Topic;
import harness.Wait;
import java.nio.file.Files;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.Stores;

/**
 * A Kafka Streams thread has a task that copies a topic, and a task that restores a store. During a rebalance, the start of the
 * store's changelog is deleted. Streams closes that task, which aborts the transaction with the first task's output.
 */
public final class StreamsAbortsHealthyTasks extends GroupScenario {
    private static final int BATCH = 10;
    /** One record comes before the batch, and one after it. */
    private static final int INPUTS = BATCH + 2;

    @Override
    protected void run() throws Exception {
        cluster.set("transaction.state.log.replication.factor", 1);
        cluster.set("transaction.state.log.min.isr", 1);
        cluster.set("group.initial.rebalance.delay.ms", 0);
        start(1);
        String text = "the offsets of all " + INPUTS + " inputs are committed, and this number of them has a read_committed output: ";
        long outputs = outputs("both", StreamsConfig.EXACTLY_ONCE_V2, true, true);
        bug(outputs < INPUTS, "with a corrupted task during a rebalance, " + text + outputs);
        outputs = outputs("corrupted", StreamsConfig.EXACTLY_ONCE_V2, false, true);
        control(outputs == INPUTS, "with only the corrupted task, " + text + outputs);
        outputs = outputs("rebalanced", StreamsConfig.EXACTLY_ONCE_V2, true, false);
        control(outputs == INPUTS, "with only the rebalance, " + text + outputs);
        outputs = outputs("at-least-once", StreamsConfig.AT_LEAST_ONCE, true, true);
        workaround(outputs == INPUTS, "with at_least_once, " + text + outputs);
    }

    /** Returns the number of inputs that have an output. */
    private long outputs(String application, String guarantee, boolean rebalances, boolean corrupts) throws Exception {
        Topic input = cluster.createTopic(application + "-input", Map.of(), 1);
        Topic output = cluster.createTopic(application + "-output", Map.of(), 1);
        Topic changelog = cluster.createTopic(application + "-store-changelog", Map.of("cleanup.policy", "compact,delete"), 1);
        changelog.write(BATCH);
        input.write(1);
        String client = application + "-first";
        var restoration = cluster.network.hold(message -> message.isRequest(ApiKeys.FETCH)
                && message.clientId().startsWith(client) && message.clientId().endsWith("restore-consumer"));
        try (var first = instance(application, client, guarantee); var second = instance(application, application + "-second", guarantee)) {
            first.start();
            restoration.awaitMessage();
            awaitCommit(application, input, 1);

            var join = cluster.network.hold(message -> message.isRequest(ApiKeys.JOIN_GROUP) && message.clientId().startsWith(client));
            if (rebalances) {
                second.start();
                join.awaitMessage();
            }
            long end = output.log(1).orElseThrow().endOffset() + BATCH;
            input.write(BATCH);
            Wait.until("the batch's output", () -> output.log(1).orElseThrow().endOffset() >= end);
            if (corrupts) {
                changelog.deleteRecords(BATCH / 2);
            }
            restoration.release();
            if (corrupts) {
                Wait.until("the corrupted task", () -> logged("[" + client + "-StreamThread-1] Detected the states of tasks").isPresent());
            }
            join.release();

            input.write(1);
            awaitCommit(application, input, INPUTS);
            return output.readCommitted().stream().map(ConsumerRecord::key).distinct().count();
        }
    }

    private KafkaStreams instance(String application, String client, String guarantee) throws Exception {
        var builder = new StreamsBuilder();
        builder.stream(application + "-input").to(application + "-output");
        builder.stream("u").groupByKey().reduce((older, newer) -> newer, Materialized.as(Stores.inMemoryKeyValueStore("store")));
        var settings = new Properties();
        settings.putAll(Map.of("bootstrap.servers", cluster.bootstrapServers(), "application.id", application, "client.id", client,
                "processing.guarantee", guarantee, "commit.interval.ms", 100, "consumer.heartbeat.interval.ms", 500,
                "default.key.serde", Serdes.StringSerde.class, "default.value.serde", Serdes.StringSerde.class,
                "state.dir", Files.createTempDirectory(cluster.node(1).disk("a").getParent(), client).toString()));
        if (guarantee.equals(StreamsConfig.EXACTLY_ONCE_V2)) {
            // On a slow machine, the rebalance could outlast the default of 10 s.
            settings.put("producer.transaction.timeout.ms", 120_000);
        }
        return new KafkaStreams(builder.build(), settings);
    }

    /** Waits until the application has committed this offset, and the output of that transaction is visible. */
    private void awaitCommit(String application, Topic input, long offset) throws Exception {
        Wait.until("the commit of offset " + offset, () -> {
            var offsets = cluster.admin().listConsumerGroupOffsets(application).partitionsToOffsetAndMetadata().get();
            var output = cluster.node(1).broker().replicaManager().localLog(cluster.topic(application + "-output").partition()).get();
            return offsets.get(input.partition()) != null && offsets.get(input.partition()).offset() == offset
                    && output.lastStableOffset() == output.logEndOffset();
        });
    }
}
