package fencepost.kafka.histories;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** A shrunk history that fails, as text. */
record Report(History history, Journal.Failure failure, List<String> steps) {
    /** The journal's line for one round of time. */
    static final String ROUND = "a round passes";

    static Report shrinking(History history, String kind) {
        History shrunk = history.shrink(candidate -> {
            Journal.Failure failure = Simulation.run(candidate, false).journal.failure();
            return failure != null && failure.kind().equals(kind);
        });
        Journal journal = Simulation.run(shrunk, true).journal;
        if (journal.failure() == null) {
            throw new IllegalStateException("history " + history.seed() + " does not repeat its failure: " + kind);
        }
        List<String> steps = new ArrayList<>();
        if (!shrunk.options().isEmpty()) {
            steps.add("settings: " + shrunk.options().stream()
                .map(option -> option.name().toLowerCase(Locale.ROOT).replace('_', ' ')).collect(Collectors.joining(", ")));
        }
        int rounds = 0;
        for (String line : journal.lines()) {
            rounds = line.equals(ROUND) ? rounds + 1 : 0;
            if (rounds > 1) {
                steps.remove(steps.size() - 1);
            }
            steps.add(rounds == 0 ? line : rounds * Setup.ROUND_MS / 1000 + " s pass");
        }
        return new Report(shrunk, journal.failure(), steps);
    }

    void print(String heading, PrintStream out) {
        out.println(heading + ": " + failure.kind());
        for (int at = 0; at < steps.size(); at++) {
            out.printf("  %3d. %s%n", at + 1, steps.get(at));
        }
        out.printf("  => %s%n  Repeat it with --seed %d --count 1 --verbose%n%n", failure.detail(), history.seed());
    }
}
