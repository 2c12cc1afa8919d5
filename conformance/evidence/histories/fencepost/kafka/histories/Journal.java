package fencepost.kafka.histories;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** What happened in one run of a history, and the first check that failed. */
final class Journal {
    /**
     * A failed check.
     *
     * @param kind the same text for all failures of one sort, so it names no member, partition or epoch
     */
    record Failure(String kind, String detail) {
    }

    /** Null if nobody reads the steps, which is much faster. */
    private final List<String> lines;
    private Failure failure;

    Journal(boolean keepsLines) {
        lines = keepsLines ? new ArrayList<>() : null;
    }

    void note(Supplier<String> line) {
        if (lines != null) {
            lines.add(line.get());
        }
    }

    void fail(String kind, String detail) {
        if (failure == null) {
            failure = new Failure(kind, detail);
        }
    }

    /** The kind names the two innermost methods of the coordinator, which tells one bug from another. */
    void threw(String check, Throwable thrown) {
        Throwable cause = thrown;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        String place = Arrays.stream(cause.getStackTrace())
            .filter(frame -> frame.getClassName().startsWith("org.apache.kafka.coordinator.") && !frame.getMethodName().contains("$"))
            .map(frame -> frame.getClassName().replaceAll(".*\\.", "") + "#" + frame.getMethodName())
            .distinct()
            .limit(2)
            .collect(Collectors.joining(" from "));
        fail(check + ": " + cause.getClass().getSimpleName() + " in " + place, String.valueOf(cause.getMessage()));
    }

    /** Null if every check has passed so far. */
    Failure failure() {
        return failure;
    }

    List<String> lines() {
        return lines;
    }
}
