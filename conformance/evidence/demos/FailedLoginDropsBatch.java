import harness.Cluster;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.errors.AuthenticationException;

/**
 * Consumers read a busy partition from broker 1, and an idle one from broker 2. For a moment, broker 2 rejects their
 * password. The applications catch the exception and poll again. They must receive every record.
 */
public final class FailedLoginDropsBatch extends Scenario {
    private static final int RECORDS = 10_000;
    private static final int FAILURES = 20;
    private static final String MODULE = "org.apache.kafka.common.security.scram.ScramLoginModule required";

    private final List<String> addresses = new ArrayList<>();
    private Topic busy;
    private Topic idle;
    private volatile boolean isOutageOver;

    /** An application in a thread of its own. If it seeks, it returns to its next record after each exception. */
    private final class Reader {
        private final AtomicInteger received = new AtomicInteger();
        private final AtomicInteger failures = new AtomicInteger();
        private final Future<Integer> skipped;

        Reader(String user, String protocol, boolean seeks) {
            skipped = Wait.inBackground(() -> read(user, protocol, seeks));
        }

        private int read(String user, String protocol, boolean seeks) throws Exception {
            BitSet offsets = new BitSet();
            try (var consumer = cluster.consumer(Map.of("bootstrap.servers", String.join(",", addresses), "group.id", user,
                    "group.protocol", protocol, "enable.auto.commit", false, "max.poll.records", 10,
                    "security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "SCRAM-SHA-256",
                    "sasl.jaas.config", MODULE + " username=\"" + user + "\" password=\"right\";"))) {
                consumer.assign(List.of(busy.partition(), idle.partition()));
                consumer.assignment().forEach(partition -> consumer.seek(partition, 0));
                while (!offsets.get(RECORDS - 1)) {
                    try {
                        consumer.poll(Duration.ofMillis(100)).forEach(record -> offsets.set((int) record.offset()));
                    } catch (AuthenticationException rejected) {
                        failures.incrementAndGet();
                        if (seeks) {
                            consumer.seek(busy.partition(), offsets.length());
                        }
                    }
                    received.set(offsets.cardinality());
                    // The backlog must outlast the outage.
                    Thread.sleep(isOutageOver ? 0 : 100);
                }
            }
            return RECORDS - offsets.cardinality();
        }

        boolean isComplete() throws Exception {
            return skipped.get() == 0;
        }

        String result() throws Exception {
            return "after " + failures + " exceptions, " + skipped.get() + " of " + RECORDS + " records are skipped";
        }
    }

    @Override
    protected void run() throws Exception {
        startWithSasl();
        setPassword("steady", "right");
        setPassword("rejected", "right");
        busy = cluster.createTopic("busy", Map.of(), 1);
        idle = cluster.createTopic("idle", Map.of(), 2);
        busy.write(1);

        Reader steady = new Reader("steady", "classic", false);
        Reader retrying = new Reader("rejected", "classic", false);
        Reader seeking = new Reader("rejected", "classic", true);
        List<Reader> rejected = new ArrayList<>(List.of(retrying, seeking));
        if (Cluster.isKafka4()) {
            rejected.add(new Reader("rejected", "consumer", false));
        }
        Wait.until("the first records", () -> rejected.stream().allMatch(reader -> reader.received.get() > 0));
        setPassword("rejected", "other");
        Wait.until("the failed logins", () -> retrying.failures.get() > 0 && seeking.failures.get() > 0);
        busy.write(RECORDS - 1);
        Wait.until("the new records", () -> retrying.received.get() > 1);
        int failures = retrying.failures.get() + FAILURES;
        Wait.until("more failed logins", () -> retrying.failures.get() >= failures);
        setPassword("rejected", "right");
        isOutageOver = true;

        bug(!retrying.isComplete(), "if the application polls again, " + retrying.result());
        control(steady.isComplete(), "if the password stays valid, " + steady.result());
        workaround(seeking.isComplete(), "if the application seeks back, " + seeking.result());
        if (Cluster.isKafka4()) {
            ruledOut("group.protocol is consumer", rejected.get(2).isComplete(), rejected.get(2).result());
        }
    }

    /** Restarts brokers 1 and 2 with one more listener. Broker 2 makes its clients log in again every two seconds. */
    private void startWithSasl() throws Exception {
        cluster.start(1, 2);
        for (int id = 1; id <= 2; id++) {
            var node = cluster.node(id);
            String address;
            try (var free = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
                address = "127.0.0.1:" + free.getLocalPort();
            }
            addresses.add(address);
            var settings = node.broker().config().originals();
            for (String key : List.of("listeners", "advertised.listeners")) {
                node.set(key, settings.get(key) + ",SASL://" + address);
            }
            node.set("listener.security.protocol.map", settings.get("listener.security.protocol.map") + ",SASL:SASL_PLAINTEXT");
            node.set("sasl.enabled.mechanisms", "SCRAM-SHA-256");
            node.set("listener.name.sasl.scram-sha-256.sasl.jaas.config", MODULE + ";");
            node.set("connections.max.reauth.ms", id == 2 ? 2000 : 0);
            cluster.stop(id);
            cluster.start(id);
        }
    }

    private void setPassword(String user, String password) throws Exception {
        var mechanism = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
        cluster.admin().alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(user, mechanism, password))).all().get();
        cluster.awaitMetadata();
    }
}
