package dev.fencepost.broker;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Starts two unmodified brokers, runs a command with {@code BOOTSTRAP} set, and exits with the command's code. It exits
 * with 1 if the command leaves one of fencepost's topics, groups, group settings or open transactions behind.
 *
 * <p>If {@code CERTIFICATES} names a directory with {@code broker.pem} and {@code ca.pem}, the brokers also have a
 * SASL_SSL listener at {@code SECURE_BOOTSTRAP}. It requires a client certificate and the user {@code tester} with the
 * password in {@code SASL_PASSWORD}.
 */
public final class WithCluster {
    private static final String USER = "tester";
    private static final int SCRAM_ITERATIONS = 4096;

    /** These settings only shorten waits. */
    private static final Map<String, String> SETTINGS = Map.of(
            "log.cleaner.backoff.ms", "100",
            "group.consumer.min.session.timeout.ms", "20000",
            "group.consumer.session.timeout.ms", "20000",
            "group.initial.rebalance.delay.ms", "0",
            "replica.fetch.backoff.ms", "50",
            "replica.fetch.wait.max.ms", "100");

    private WithCluster() {}

    public static void main(String[] command) throws Exception {
        if (command.length == 0) {
            System.err.println("usage: with-cluster COMMAND [ARGUMENT...]");
            System.exit(2);
        }
        System.exit(run(new ProcessBuilder(command).inheritIO()));
    }

    private static int run(ProcessBuilder command) throws Exception {
        String certificates = System.getenv("CERTIFICATES");
        String password = System.getenv("SASL_PASSWORD");
        Map<String, String> settings = new HashMap<>(SETTINGS);
        // A busy machine must not fence a broker, because that would change leader epochs.
        settings.put("broker.session.timeout.ms", "120000");
        settings.put("controlled.shutdown.enable", "false");
        if (certificates != null) {
            settings.putAll(secureListener(certificates, password));
        }
        try (SingleNodeBroker first = SingleNodeBroker.start(settings);
                SingleNodeBroker second = first.addBroker(2);
                Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", first.bootstrapServers()))) {
            command.environment().put("BOOTSTRAP", first.bootstrapServers());
            if (certificates != null) {
                addScramUser(admin, password);
                command.environment().put("SECURE_BOOTSTRAP", SingleNodeBroker.HOST + ":" + first.proxiedPort());
            }
            first.awaitMetadata();
            second.awaitMetadataOf(first);
            int exit = command.start().waitFor();
            first.awaitMetadata();
            second.awaitMetadataOf(first);
            Set<String> left = leftovers(admin);
            if (!left.isEmpty()) {
                System.err.println("left on the cluster: " + left);
                return 1;
            }
            return exit;
        }
    }

    private static Map<String, String> secureListener(String certificates, String password) {
        String prefix = "listener.name.secure.";
        String scram = "org.apache.kafka.common.security.scram.ScramLoginModule required;";
        String plain = "org.apache.kafka.common.security.plain.PlainLoginModule required user_%s=\"%s\";";
        return Map.of(
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,SECURE:SASL_SSL,CONTROLLER:PLAINTEXT",
                "sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512",
                "ssl.keystore.type", "PEM",
                "ssl.keystore.location", certificates + "/broker.pem",
                "ssl.truststore.type", "PEM",
                "ssl.truststore.location", certificates + "/ca.pem",
                prefix + "ssl.client.auth", "required",
                prefix + "plain.sasl.jaas.config", plain.formatted(USER, password),
                prefix + "scram-sha-256.sasl.jaas.config", scram,
                prefix + "scram-sha-512.sasl.jaas.config", scram);
    }

    private static void addScramUser(Admin admin, String password) throws Exception {
        for (ScramMechanism mechanism : List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512)) {
            var info = new ScramCredentialInfo(mechanism, SCRAM_ITERATIONS);
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(USER, info, password))).all().get();
        }
    }

    private static Set<String> leftovers(Admin admin) throws Exception {
        Set<String> names = new TreeSet<>(admin.listTopics().names().get());
        admin.listGroups().all().get().forEach(group -> names.add(group.groupId() + " (group)"));
        admin.listTransactions().all().get().stream()
                .filter(transaction -> transaction.state() == TransactionState.ONGOING)
                .forEach(transaction -> names.add(transaction.transactionalId() + " (transaction)"));
        var groups = admin.listConfigResources(Set.of(ConfigResource.Type.GROUP), new ListConfigResourcesOptions());
        admin.describeConfigs(groups.all().get()).all().get().forEach((group, config) -> {
            if (config.entries().stream().anyMatch(entry -> entry.source() == ConfigSource.DYNAMIC_GROUP_CONFIG)) {
                names.add(group.name() + " (settings)");
            }
        });
        names.removeIf(name -> !name.startsWith("fencepost-"));
        return names;
    }
}
