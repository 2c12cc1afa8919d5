package gaps;

import harness.Topic;
import harness.Wait;
import java.util.Map;
import java.util.TreeMap;

/** What the scenarios about a log with gaps share. */
public final class Logs {
    private Logs() {}

    /** A compacted topic whose cleaner runs within a second or two, unless the lag holds it back. */
    public static Map<String, ?> compacted(int minIsr, long minCompactionLagMs) {
        return Map.of("cleanup.policy", "compact", "segment.ms", 100, "min.cleanable.dirty.ratio", 0.01,
                "min.insync.replicas", minIsr, "min.compaction.lag.ms", minCompactionLagMs);
    }

    /** Writes the key to all topics until the first one's cleaner has removed the record at this offset. */
    public static void writeUntilCleaned(long offset, String key, Topic... topics) throws Exception {
        Wait.until("the cleaner", () -> {
            for (Topic topic : topics) {
                topic.write(key, "new");
            }
            return topics[0].read().stream().noneMatch(record -> record.offset() == offset);
        });
    }

    /** The latest value of each key that the leader serves. A tombstone removes its key. */
    public static Map<String, String> values(Topic topic) throws Exception {
        Map<String, String> values = new TreeMap<>();
        topic.read().forEach(record -> values.compute(record.key(), (key, old) -> record.value()));
        return values;
    }
}
