import groups.StreamsScenario;
import harness.Wait;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A group with an old offset changes from the consumer protocol to streams and back. After compaction, no coordinator can load it. */
public final class CompactedGroupLog extends StreamsScenario {
    @Override
    protected void run() throws Exception {
        cluster.set("group.initial.rebalance.delay.ms", 0);
        start(1, 2);
        commit("round-trip");
        commit("bystander");
        for (String protocol : List.of(CONSUMER, CLASSIC, "streams", CLASSIC, CONSUMER)) {
            if (protocol.equals("streams")) {
                visitAsStreams("round-trip");
            } else {
                try (var member = member("round-trip", protocol, Map.of(), "t")) {
                    awaitEach(2, member);
                }
            }
            say("a " + protocol + " member has joined and left");
        }
        Optional<String> failure = moveCoordinator("bystander");
        control(failure.isEmpty(), "before compaction: " + failure.orElse("the next coordinator serves another group"));

        long end = offsets.log(1).orElseThrow().endOffset();
        offsets.set("min.cleanable.dirty.ratio", 0.01);
        offsets.set("segment.ms", 1000);
        Wait.until("the cleaner", () -> {
            commit("bystander");
            Path checkpoint = cluster.node(1).disk("a").resolve("cleaner-offset-checkpoint");
            return Files.readAllLines(checkpoint).stream().anyMatch(line -> line.startsWith(offsets.name()) && Long.parseLong(line.split(" ")[2]) >= end);
        });
        failure = moveCoordinator("bystander");
        bug(failure.isPresent(), "after compaction: " + failure.orElse("the next coordinator serves another group"));
    }
}
