package dev.fencepost.broker.demo;

import dev.fencepost.broker.BrokerJars;
import dev.fencepost.broker.SingleNodeBroker;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Shows that the Java consumer auto-commits records before the application has processed them
 * (docs/findings/early-auto-commit.md). The control is the same application with the classic protocol.
 *
 * <p>Exits with 0 if the bug appeared and the control was clean, with 1 if not, and with 4 at the time limit.
 */
public final class DemoEarlyAutoCommit {
    private static final String TOPIC = "inputs";

    private DemoEarlyAutoCommit() {}

    public static void main(String[] arguments) throws Exception {
        TimeLimit.set(TimeLimit.DEMO_MS);
        int early;
        int control;
        try (SingleNodeBroker broker = SingleNodeBroker.start(Map.of())) {
            System.out.println("Apache Kafka " + BrokerJars.version() + ": one broker, and a consumer of the same release"
                    + " that waits before it processes each batch.");
            fill(broker.bootstrapServers());
            early = earlyCommits(broker.bootstrapServers(), "consumer", true);
            control = earlyCommits(broker.bootstrapServers(), "classic", true);
            int manual = earlyCommits(broker.bootstrapServers(), "consumer", false);
            Observed.workaround(manual == 0, manual + " early commits with a commit after each batch");
            Observed.ruledOut("enable.auto.commit is false", manual == 0, "the same run");
        }
        System.out.println();
        System.exit(explain(early, control, ExpectFixed.isIn(arguments)) ? 0 : 1);
    }

    private static void fill(String servers) throws Exception {
        try (Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", servers));
                Producer<String, String> producer = Clients.plainProducer(servers)) {
            admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1))).all().get();
            // The first write waits for the leader, so that no later one can overtake a retry.
            producer.send(new ProducerRecord<>(TOPIC, "first")).get();
            for (int count = 1; count < SlowConsumer.BATCHES * SlowConsumer.BATCH_RECORDS; count++) {
                producer.send(new ProducerRecord<>(TOPIC, "next"));
            }
        }
    }

    /** Returns the number of batches that were committed before the application had processed their first record. */
    private static int earlyCommits(String servers, String protocol, boolean autoCommits) throws IOException, InterruptedException {
        System.out.println("\ngroup.protocol=" + protocol + ", enable.auto.commit=" + autoCommits);
        Process application = new ProcessBuilder(BrokerJars.client(SlowConsumer.class, servers, TOPIC, protocol, String.valueOf(autoCommits)))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(application::destroyForcibly));
        List<String[]> batches = application.inputReader().lines().map(line -> line.split(" ")).toList();
        if (application.waitFor() != 0 || batches.stream().allMatch(batch -> batch[1].equals("0"))) {
            throw new IllegalStateException("the consumer failed, or it never committed");
        }
        List<String[]> early = batches.stream().filter(batch -> Long.parseLong(batch[1]) > Long.parseLong(batch[0])).toList();
        early.stream().limit(3).forEach(batch ->
                System.out.println("  offset " + batch[0] + " is not processed yet, but the committed offset is " + batch[1]));
        System.out.println("  => " + early.size() + " of " + batches.size() + " batches were committed early");
        return early.size();
    }

    private static boolean explain(int early, int control, boolean expectsFixed) {
        Observed.bug(early > 0, early == 0, early + " batches were committed before they were processed");
        Observed.control(control == 0, control + " batches with the classic protocol");
        Observed.workaround(control == 0, "the control");
        Observed.ruledOut("group.protocol is classic", control == 0, "the control");
        if (expectsFixed) {
            return ExpectFixed.report(early + control == 0, "no batch is committed early");
        }
        if (control > 0) {
            System.out.println("NOT as described: the classic protocol also committed early.");
        } else if (early == 0) {
            System.out.println("NOT as described: no batch was committed early. This is a race, so the bug may still be there.");
        } else {
            System.out.println("Both as described. If the application crashes during such a batch, the group never reads the"
                    + " batch again.");
        }
        return early > 0 && control == 0;
    }
}
