package consumers;

import harness.Cluster;
import harness.Topic;
import harness.Wait;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.LogTruncationException;

/**
 * A consumer without a reset policy, of a partition in which an unclean election replaces records. Both histories share the first
 * {@link #SHARED} records. The first leader adds {@link #REMOVED} more, and the winner {@link #NEW}.
 */
public final class Reader {
    public static final int SHARED = 20;
    public static final int REMOVED = 80;
    public static final int NEW = 100;

    /** It is also the client id. */
    public final String name;
    public final KafkaConsumer<String, String> consumer;
    /** By offset, the leader epoch of each record that it has received. */
    public final NavigableMap<Long, Integer> epochs = new TreeMap<>();
    private boolean wasTold;

    /** Reads from offset 0 until it has that many records. */
    public Reader(Cluster cluster, Topic topic, String name, String protocol, Map<String, ?> settings, int count) throws Exception {
        this.name = name + "-" + protocol;
        Map<String, Object> all = new HashMap<>(settings);
        all.putAll(Map.of("client.id", this.name, "group.protocol", protocol, "auto.offset.reset", "none"));
        consumer = cluster.consumer(all);
        consumer.assign(List.of(topic.partition()));
        consumer.seek(topic.partition(), 0);
        pollUntil("the first records", () -> epochs.size() >= count);
    }

    /** The values of group.protocol, each of which selects its own implementation of the consumer. */
    public static List<String> protocols() throws IOException {
        return Cluster.isKafka4() ? List.of("classic", "consumer") : List.of("classic");
    }

    public void poll() {
        try {
            if (!wasTold) {
                consumer.poll(Duration.ofMillis(50)).forEach(record -> epochs.put(record.offset(), record.leaderEpoch().orElseThrow()));
            }
        } catch (LogTruncationException truncation) {
            wasTold = true;
        }
    }

    /** Polls until the condition is true, or the consumer has reported the truncation. */
    public void pollUntil(String event, BooleanSupplier condition) throws Exception {
        Wait.until(event + " of " + name, () -> {
            poll();
            return wasTold || condition.getAsBoolean();
        });
    }

    public void readToEnd() throws Exception {
        pollUntil("the last record", () -> epochs.containsKey(SHARED + NEW - 1L));
    }

    /** True if it has received all new records, or a LogTruncationException. */
    public boolean isRight() {
        return wasTold || fresh() == NEW;
    }

    private long fresh() {
        return epochs.values().stream().filter(epoch -> epoch > 0).count();
    }

    @Override
    public String toString() {
        return wasTold ? name + " throws LogTruncationException"
                : "%s has %d of %d new records and %d removed ones".formatted(name, fresh(), NEW, epochs.size() - SHARED - fresh());
    }
}
