import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A group member for {@code serve --group}. Usage: {@code Member consumer|cooperative|eager [manual|default]}. */
final class Member {
    private Member() {}

    /** Without a listener, a KIP-848 consumer releases partitions while the application still holds their records. */
    private static final class Listener implements ConsumerRebalanceListener {
        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}
    }

    private static Properties configure(String protocol, boolean manual) {
        Properties config = new Properties();
        config.put("bootstrap.servers", System.getenv("BOOTSTRAP"));
        config.put("group.id", System.getenv("GROUP"));
        config.put("auto.offset.reset", "latest");
        config.put("isolation.level", "read_committed");
        config.put("enable.auto.commit", !manual);
        config.put("auto.commit.interval.ms", 200);
        config.put("enable.metrics.push", false);
        Optional.ofNullable(System.getenv("INSTANCE")).ifPresent(id -> config.put("group.instance.id", id));
        Optional.ofNullable(System.getenv("MAX_POLL_MS")).ifPresent(ms -> config.put("max.poll.interval.ms", ms));
        switch (protocol) {
            case "consumer" -> config.put("group.protocol", "consumer");
            case "cooperative" -> config.put("partition.assignment.strategy", CooperativeStickyAssignor.class.getName());
            case "eager" -> config.put("partition.assignment.strategy", RangeAssignor.class.getName());
            default -> throw new IllegalArgumentException("choose consumer, cooperative or eager, not " + protocol);
        }
        if (!protocol.equals("consumer")) {
            config.put("heartbeat.interval.ms", 200);
        }
        return config;
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        boolean manual = List.of(args).contains("manual");
        Properties config = configure(args.length > 0 ? args[0] : "consumer", manual);
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            List<String> topics = List.of(System.getenv("TOPIC"));
            if (List.of(args).contains("default")) {
                consumer.subscribe(topics);
            } else {
                consumer.subscribe(topics, new Listener());
            }
            boolean closing = false;
            while (!closing) {
                try {
                    ConsumerRecords<String, String> batch = consumer.poll(Duration.ofMillis(200));
                    for (ConsumerRecord<String, String> record : batch) {
                        System.out.println("read " + record.partition() + " " + record.offset());
                        closing |= !"".equals(input.readLine());
                    }
                    if (manual && !batch.isEmpty()) {
                        consumer.commitSync();
                    }
                } catch (KafkaException error) {
                    System.out.println("error " + error);
                    Thread.sleep(100);
                }
            }
        }
    }
}
