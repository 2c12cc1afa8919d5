import gaps.Logs;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.errors.InvalidConfigurationException;

/**
 * The leader checks max.decompressed.message.bytes only if the producer has compressed the batch, but the cleaner checks it if the
 * stored batch is compressed. So a record that the broker itself compresses is accepted, and then stops the partition's cleaner. The
 * control stores the batch as the producer sent it. See docs/findings/record-stops-cleaner.md.
 */
public final class RecordStopsCleaner extends Scenario {
    private static final String LIMIT = "max.decompressed.message.bytes";
    private static final int LIMIT_BYTES = 100_000;
    private static final int PATIENT_SECONDS = 60;
    private static final String FAILURE = "exceeds the configured maximum";

    @Override
    protected void run() throws Exception {
        cluster.start(1);
        Topic suspect = create("recompressed", "gzip");
        Topic control = create("unchanged", "producer");
        if (limit(suspect)) {
            limit(control);
        }
        long deleted = writeLargeAndDelete(suspect);
        long ofControl = writeLargeAndDelete(control);
        control(isCleaned(control, ofControl, PATIENT_SECONDS), describe(control, ofControl));
        Wait.until("the cleaner", () -> logged(FAILURE).isPresent() || isCleaned(suspect, deleted, 0));
        boolean isStuck = !isCleaned(suspect, deleted, 5);
        bug(isStuck, describe(suspect, deleted) + logged(FAILURE).map(line -> "; Kafka logs: " + line).orElse(""));
        if (!isStuck) {
            return;
        }

        suspect.set(LIMIT, suspect.setting("max.message.bytes"));
        say("with a higher limit but no restart, the cleaner " + (isCleaned(suspect, deleted, 5) ? "continues" : "does not continue"));
        cluster.stop(1);
        cluster.node(1).forgetCleanShutdown();
        // The topic's value must win over the broker's.
        cluster.node(1).set(LIMIT, LIMIT_BYTES);
        cluster.start(1);
        long later = writeLargeAndDelete(suspect);
        workaround(isCleaned(suspect, later, PATIENT_SECONDS) && !serves(suspect, deleted),
                "after a restart and another large record, " + describe(suspect, later));
    }

    private Topic create(String name, String compression) throws Exception {
        Map<String, Object> settings = new HashMap<>(Logs.compacted(1, 0));
        // Beside the large record, the small ones would not reach any other ratio.
        settings.putAll(Map.of("compression.type", compression, "min.cleanable.dirty.ratio", 0));
        return cluster.createTopic(name, settings, 1);
    }

    /** False if the release lacks the setting. The same steps then run without it. */
    private boolean limit(Topic topic) throws Exception {
        try {
            topic.set(LIMIT, LIMIT_BYTES);
            return true;
        } catch (ExecutionException refusal) {
            if (!(refusal.getCause() instanceof InvalidConfigurationException) || !refusal.getMessage().contains("Unknown topic config")) {
                throw refusal;
            }
            say("this release lacks " + LIMIT);
            return false;
        }
    }

    /** Writes an uncompressed record above the limit, and a value with its tombstone. Returns the value's offset. */
    private static long writeLargeAndDelete(Topic topic) throws Exception {
        topic.write("large", "v".repeat(2 * LIMIT_BYTES));
        long offset = topic.write("deleted", "value");
        topic.write("deleted", null);
        return offset;
    }

    private static boolean isCleaned(Topic topic, long offset, int seconds) throws Exception {
        return Wait.within(seconds, () -> {
            topic.write("other", "new");
            return !serves(topic, offset);
        });
    }

    private static boolean serves(Topic topic, long offset) throws Exception {
        return topic.read().stream().anyMatch(record -> record.offset() == offset);
    }

    private static String describe(Topic topic, long offset) throws Exception {
        return "topic %s %s the deleted value".formatted(topic.name(), serves(topic, offset) ? "still serves" : "has removed");
    }
}
