package fencepost.kafka.routes;

import fencepost.kafka.KafkaRelease;
import fencepost.kafka.LogDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Checks that a log gives clients the same responses by whichever route it got its records. It uses no model, so it shares no
 * model's omissions. Exit codes: 0 all differences are known, 1 one is new, 2 no result, 3 a known one is gone.
 */
public final class Routes {
    private static final String USAGE = "usage: routes [KAFKA_VERSION] [--seed N] [--count N] [--known FILE]";

    /** A line of the list. Every run plays its seed, which must still show a difference that the pattern matches. */
    private record Known(String cause, long seed, Pattern kind) {
        boolean explains(String difference) {
            return kind.matcher(difference).matches();
        }
    }

    private long firstSeed = new SplittableRandom().nextLong(1_000_000_000_000L);
    private long count = 150;
    private List<Known> known = List.of();

    private Routes(String[] arguments) throws IOException {
        for (Iterator<String> words = List.of(arguments).iterator(); words.hasNext();) {
            String option = words.next();
            String value = words.hasNext() ? words.next() : "";
            switch (option) {
                case "--seed" -> firstSeed = number(option, value);
                case "--count" -> count = number(option, value);
                case "--known" -> known = read(Path.of(value));
                default -> throw new IllegalArgumentException("unknown option " + option + "\n" + USAGE);
            }
        }
    }

    public static void main(String[] arguments) {
        int status = 2;
        try {
            status = new Routes(arguments).run();
        } catch (IllegalArgumentException | IOException problem) {
            System.err.println("routes: " + (problem instanceof IOException ? problem : problem.getMessage()));
        } catch (GeneralSecurityException | RuntimeException | LinkageError problem) {
            problem.printStackTrace();
        }
        // Kafka's metrics keep threads alive.
        System.exit(status);
    }

    private static long number(String name, String word) {
        if (!word.matches("\\d{1,18}")) {
            throw new IllegalArgumentException(name + " needs a whole number, not `" + word + "`");
        }
        return Long.parseLong(word);
    }

    private static List<Known> read(Path file) throws IOException {
        List<Known> entries = new ArrayList<>();
        for (String line : Files.readAllLines(file)) {
            String[] words = line.strip().split("\\s+", 3);
            if (line.isBlank() || words[0].startsWith("#")) {
                continue;
            }
            if (words.length < 3) {
                throw new IllegalArgumentException(file + ": expected `CAUSE SEED PATTERN`, not `" + line + "`");
            }
            entries.add(new Known(words[0], number(file + ": " + words[0], words[1]), Pattern.compile(words[2])));
        }
        return entries;
    }

    private int run() throws IOException, GeneralSecurityException {
        System.out.printf("Kafka %s, --seed %d --count %d%n%n", KafkaRelease.version(), firstSeed, count);
        Set<Long> seeds = new TreeSet<>(known.stream().map(Known::seed).toList());
        for (long done = 0; done < count; done++) {
            seeds.add(firstSeed + done);
        }
        Path root = LogDirectory.create(null);
        List<Known> stale = new ArrayList<>(known);
        Map<String, Set<Long>> explained = new TreeMap<>();
        Map<String, List<String>> unexplained = new TreeMap<>();
        long compared = 0;
        for (long seed : seeds) {
            Comparison comparison = Comparison.run(seed, root);
            compared += comparison.compared();
            comparison.differences().forEach((kind, example) -> {
                stale.removeIf(entry -> entry.seed == seed && entry.explains(kind));
                known.stream().filter(entry -> entry.explains(kind)).findFirst().ifPresentOrElse(
                    entry -> explained.computeIfAbsent(entry.cause, key -> new TreeSet<>()).add(seed),
                    () -> unexplained.computeIfAbsent(kind, key -> new ArrayList<>()).add("--seed " + seed + ": " + example));
            });
        }
        explained.forEach((cause, all) -> System.out.printf("known %6d  %s%n", all.size(), cause));
        unexplained.forEach((kind, all) -> System.out.printf("NEW   %6d  %s%n              %s%n", all.size(), kind, all.get(0)));
        stale.forEach(entry -> System.out.printf("STALE         %s: seed %d no longer shows %s%n", entry.cause, entry.seed, entry.kind));
        System.out.printf("%d histories, %d logs compared. New kinds of difference: %d%n", seeds.size(), compared, unexplained.size());
        return compared == 0 ? 2 : !stale.isEmpty() ? 3 : unexplained.isEmpty() ? 0 : 1;
    }
}
