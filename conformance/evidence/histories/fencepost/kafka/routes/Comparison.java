package fencepost.kafka.routes;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/** One history: a leader writes a random log, each route builds a copy of it, and then all of them are cleaned. */
final class Comparison {
    static final int MOST_STEPS = 90;

    private interface Route {
        UnifiedLog build() throws IOException;
    }

    private final Random dice;
    private final Replicas replicas;
    private final Map<String, String> differences = new LinkedHashMap<>();
    private int compared;

    private Comparison(Random dice, Replicas replicas) {
        this.dice = dice;
        this.replicas = replicas;
    }

    static Comparison run(long seed, Path parent) throws IOException, GeneralSecurityException {
        // `Random` starts alike for neighbouring seeds.
        Random dice = new Random(new SplittableRandom(seed).nextLong());
        LogConfig config = new LogConfig(Map.of(
            "cleanup.policy", "compact,delete",
            "delete.retention.ms", Replicas.DELETE_RETENTION_MS,
            "internal.segment.bytes", pick(dice, 300, 1_500, 4_000, 100_000),
            "index.interval.bytes", pick(dice, 0, 150, 600, 4_096),
            "segment.index.bytes", dice.nextInt(5) == 0 ? 120 : 4_096,
            "message.timestamp.type", dice.nextInt(5) == 0 ? "LogAppendTime" : "CreateTime"));
        try (Replicas replicas = new Replicas(parent, config, dice)) {
            Comparison comparison = new Comparison(dice, replicas);
            comparison.play();
            return comparison;
        }
    }

    private static int pick(Random dice, int... values) {
        return values[dice.nextInt(values.length)];
    }

    /** The first example of each kind of difference. A kind is {@code ROUTE: QUESTION}, and perhaps a suspect state. */
    Map<String, String> differences() {
        return differences;
    }

    int compared() {
        return compared;
    }

    private void play() throws IOException, GeneralSecurityException {
        int steps = dice.nextInt(MOST_STEPS / 3, MOST_STEPS);
        int sharedSteps = dice.nextInt(steps);
        long sharedSeed = dice.nextLong();
        UnifiedLog deposed = replicas.empty();
        Writer former = new Writer(deposed, replicas.clock);
        former.write(sharedSeed, sharedSteps, true);
        long divergence = deposed.logEndOffset();
        former.write(dice.nextLong(), steps - sharedSteps, false);
        UnifiedLog leader = replicas.empty();
        Writer writer = new Writer(leader, replicas.clock);
        writer.write(sharedSeed, sharedSteps, true);
        writer.elect();
        writer.write(dice.nextLong(), steps - sharedSteps, true);
        leader.updateHighWatermark(leader.logEndOffset());

        // No replica can derive an open transaction whose records are deleted. The model `gaps` covers that.
        long start = dice.nextInt(4) == 0 ? dice.nextLong(leader.lastStableOffset() + 1) : 0;
        Map<String, UnifiedLog> logs = build(fetchRoutes(leader, deposed, divergence));
        for (UnifiedLog log : logs.values()) {
            replicas.commit(log, start);
        }
        replicas.commit(leader, start);
        logs.putAll(build(lateRoutes(leader, "")));
        compare(leader, logs);

        long nowMs = replicas.clock.milliseconds();
        int rounds = 1 + dice.nextInt(4);
        for (var entry : logs.entrySet()) {
            clean(entry.getKey(), entry.getValue(), rounds, nowMs);
        }
        if (clean("leader", leader, rounds, nowMs)) {
            compare(leader, build(lateRoutes(leader, " of a cleaned log")));
        }
    }

    private Map<String, Route> fetchRoutes(UnifiedLog leader, UnifiedLog deposed, long divergence) {
        Map<String, Route> routes = new LinkedHashMap<>();
        routes.put("single batches", () -> replicas.fetch(replicas.empty(), leader, leader.logEndOffset(), 1));
        routes.put("follower", () -> replicas.catchUp(replicas.empty(), leader));
        routes.put("future replica", () -> replicas.catchUp(replicas.empty(), replicas.catchUp(replicas.empty(), leader)));
        routes.put("restart", () -> {
            UnifiedLog behind = replicas.fetch(replicas.empty(), leader, dice.nextLong(leader.logEndOffset()), 1);
            return replicas.restart(replicas.catchUp(replicas.restart(behind), leader));
        });
        boolean restarts = dice.nextBoolean();
        routes.put(restarts ? "truncation after a restart" : "truncation", () -> {
            UnifiedLog copy = replicas.catchUp(replicas.empty(), deposed);
            UnifiedLog log = restarts ? replicas.restart(copy) : copy;
            log.updateHighWatermark(divergence);
            log.truncateTo(divergence);
            return replicas.catchUp(log, leader);
        });
        return routes;
    }

    /** The routes that start from the leader's log as it is now. */
    private Map<String, Route> lateRoutes(UnifiedLog leader, String suffix) {
        Map<String, Route> routes = new LinkedHashMap<>();
        routes.put("new replica" + suffix, () -> replicas.join(leader));
        routes.put("recovery" + suffix, () -> replicas.recover(leader));
        return routes;
    }

    private Map<String, UnifiedLog> build(Map<String, Route> routes) throws IOException {
        Map<String, UnifiedLog> logs = new LinkedHashMap<>();
        for (var route : routes.entrySet()) {
            try {
                logs.put(route.getKey(), route.getValue().build());
            } catch (RuntimeException problem) {
                threw(route.getKey(), problem);
            }
        }
        return logs;
    }

    private void compare(UnifiedLog leader, Map<String, UnifiedLog> logs) throws IOException {
        Map<Question, Map<String, Object>> expected = new EnumMap<>(Question.class);
        for (Question question : Question.values()) {
            expected.put(question, question.ask(leader, leader));
        }
        for (var entry : logs.entrySet()) {
            compared++;
            for (Question question : Question.values()) {
                Map<String, Object> got = question.ask(entry.getValue(), leader);
                Optional<String> example = expected.get(question).entrySet().stream()
                    .filter(one -> !Objects.equals(one.getValue(), got.get(one.getKey())))
                    .map(one -> one.getKey() + ": the leader has " + one.getValue() + ", and the copy " + got.get(one.getKey()))
                    .findFirst();
                if (example.isPresent()) {
                    Optional<String> ofLeader = question.suspect(leader);
                    String suspect = question.suspect(entry.getValue()).or(() -> ofLeader).map(state -> ", and " + state).orElse("");
                    differences.put(entry.getKey() + ": " + question.text + suspect, example.get());
                }
            }
        }
    }

    /** The cleaner must keep the latest values, reveal no record, and let a consumer get as far. Returns false if it threw. */
    private boolean clean(String route, UnifiedLog log, int rounds, long nowMs) throws IOException, GeneralSecurityException {
        String name = "cleaner of " + route;
        Reader before = Reader.ofAll(log);
        try {
            replicas.clean(log, rounds, nowMs);
        } catch (RuntimeException problem) {
            threw(name, problem);
            return false;
        }
        compared++;
        Reader after = Reader.ofAll(log);
        if (!before.table().equals(after.table()) || !before.offsets().containsAll(after.offsets())) {
            differences.put(name + ": the latest values", before.table() + " became " + after.table());
        }
        if (after.position() < before.position()) {
            String suspect = log.lastStableOffset() < log.highWatermark() ? ", and a transaction is open" : "";
            differences.put(name + ": the consumer's last position" + suspect, before.position() + " became " + after.position());
        }
        return true;
    }

    private void threw(String route, RuntimeException problem) {
        String message = String.valueOf(problem.getMessage()).replaceAll("/\\S+|\\d+", "N");
        differences.put(route + ": " + problem.getClass().getSimpleName() + ": " + message, problem.toString());
    }
}
