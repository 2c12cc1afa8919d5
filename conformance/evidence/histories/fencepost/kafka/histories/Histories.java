package fencepost.kafka.histories;

import fencepost.kafka.KafkaRelease;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Runs random histories on Kafka's group coordinator. Exit codes: 0 all failures are known, 1 one is new, 2 no result. */
public final class Histories {
    private static final String USAGE = "usage: histories [KAFKA_VERSION] [--seed N] [--count N] [--known FILE] [--first] [--verbose]";
    /** A coordinator with a shallow bug fails most histories, and shrinking them all would take long. */
    private static final int MAX_NEW_PER_KIND = 3;

    private long seed = new SplittableRandom().nextLong(1_000_000_000_000L);
    private long count = 2_000;
    private boolean stopsAtFirst;
    private boolean verbose;
    private List<KnownCause> causes = List.of();
    private final Map<String, Integer> knownFailures = new TreeMap<>();
    private final Map<String, Integer> newFailures = new TreeMap<>();

    private Histories(String[] arguments) throws IOException {
        for (Iterator<String> words = List.of(arguments).iterator(); words.hasNext();) {
            String option = words.next();
            switch (option) {
                case "--seed" -> seed = number(option, words, 0);
                case "--count" -> count = number(option, words, 1);
                case "--known" -> causes = KnownCause.read(Path.of(value(option, words)));
                case "--first" -> stopsAtFirst = true;
                case "--verbose" -> verbose = true;
                default -> throw new IllegalArgumentException("unknown option " + option + "\n" + USAGE);
            }
        }
    }

    public static void main(String[] arguments) {
        SeededIds.install();
        int status = 2;
        try {
            status = new Histories(arguments).run();
        } catch (IllegalArgumentException problem) {
            System.err.println("histories: " + problem.getMessage());
        } catch (IOException problem) {
            System.err.println("histories: cannot read the known causes: " + problem);
        } catch (RuntimeException | LinkageError problem) {
            problem.printStackTrace();
        }
        // Kafka's metrics keep threads alive.
        System.exit(status);
    }

    private static String value(String option, Iterator<String> words) {
        if (!words.hasNext()) {
            throw new IllegalArgumentException(option + " needs a value");
        }
        return words.next();
    }

    private static long number(String option, Iterator<String> words, long minimum) {
        String word = value(option, words);
        if (!word.matches("\\d{1,18}") || Long.parseLong(word) < minimum) {
            throw new IllegalArgumentException(option + " needs a whole number of at least " + minimum + ", not " + word);
        }
        return Long.parseLong(word);
    }

    private int run() {
        System.out.printf("Kafka %s, --seed %d --count %d%n%n", KafkaRelease.version(), seed, count);
        long responses = 0;
        long settled = 0;
        long done = 0;
        while (done < count && (!stopsAtFirst || newFailures.isEmpty())) {
            History history = History.draw(seed + done++);
            Simulation simulation = Simulation.run(history, false);
            responses += simulation.responses();
            if (simulation.journal.failure() != null) {
                attribute(history, simulation.journal.failure().kind());
            } else if (simulation.endedWithConsumers()) {
                settled++;
            }
        }
        knownFailures.forEach((cause, failures) -> System.out.printf("known %6d  %s%n", failures, cause));
        newFailures.forEach((kind, failures) -> System.out.printf("NEW   %6d  %s%n", failures, kind));
        System.out.printf("%d histories, %d responses. %d passed with consumers at their end. New kinds of failure: %d%n",
            done, responses, settled, newFailures.size());
        if (newFailures.isEmpty() && settled == 0 && count >= 100) {
            System.err.println("histories: no result, because no history ended with a consumer");
            return 2;
        }
        return newFailures.isEmpty() ? 0 : 1;
    }

    private void attribute(History history, String kind) {
        // An entry without steps needs no shrinking.
        KnownCause cause = find(kind, List.of());
        Report report = null;
        if (cause == null && newFailures.getOrDefault(kind, 0) < MAX_NEW_PER_KIND) {
            report = Report.shrinking(history, kind);
            cause = find(kind, report.steps());
        }
        if (cause == null) {
            newFailures.merge(kind, 1, Integer::sum);
            if (report != null) {
                report.print("NEW", System.out);
            }
        } else if (knownFailures.merge(cause.name(), 1, Integer::sum) == 1 && verbose) {
            (report == null ? Report.shrinking(history, kind) : report).print(cause.name(), System.out);
        }
    }

    private KnownCause find(String kind, List<String> steps) {
        return causes.stream().filter(cause -> cause.explains(kind, steps)).findFirst().orElse(null);
    }
}
