import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** An example consumer on Apache Kafka's Java client. It assigns itself the partition, or with --subscribe joins the group. */
final class Consume {
    private Consume() {}

    public static void main(String[] args) {
        Properties config = new Properties();
        config.put("bootstrap.servers", System.getenv("BOOTSTRAP"));
        config.put("group.id", System.getenv("GROUP"));
        config.put("auto.offset.reset", System.getenv("RESET"));
        config.put("isolation.level", System.getenv("ISOLATION"));
        config.put("enable.auto.commit", "false");
        String topic = System.getenv("TOPIC");

        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            if (List.of(args).contains("--subscribe")) {
                consumer.subscribe(List.of(topic));
            } else {
                consumer.assign(List.of(new TopicPartition(topic, 0)));
            }
            while (true) {
                ConsumerRecords<String, String> batch = consumer.poll(Duration.ofMillis(200));
                for (ConsumerRecord<String, String> record : batch) {
                    System.out.println("read " + record.offset() + " " + record.value());
                }
                consumer.commitSync(batch.nextOffsets());
            }
        } catch (KafkaException error) {
            System.out.println("error " + error);
        }
    }
}
