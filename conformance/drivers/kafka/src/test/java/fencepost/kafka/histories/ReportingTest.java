package fencepost.kafka.histories;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shrinking and attribution. {@code evidence/mutation/plant.py} tests the checks themselves. */
final class ReportingTest {
    @TempDir
    Path folder;

    @Test
    void shrinkingKeepsOnlyWhatTheFailureNeeds() {
        List<Step> steps = new ArrayList<>(History.draw(1).steps());
        steps.removeIf(step -> step.kind() == Step.Kind.CRASH);
        steps.add(steps.size() / 2, new Step(Step.Kind.CRASH, 1, 7));
        History shrunk = new History(1, Set.of(Setup.Option.values()), steps).shrink(history ->
            history.options().contains(Setup.Option.COOPERATIVE)
                && history.steps().stream().anyMatch(step -> step.kind() == Step.Kind.CRASH && step.has(Step.Chance.APPLICATION_IS_BUSY)));
        assertEquals(new History(1, Set.of(Setup.Option.COOPERATIVE), List.of(new Step(Step.Kind.CRASH, 1, 4))), shrunk);
    }

    @Test
    void aCauseNeedsItsFailureAndItsStepsInOrder() throws IOException {
        KnownCause cause = read("cause c\nfailure ^load\nstep joins\nstep leaves\n").get(0);
        assertTrue(cause.explains("load: differs", List.of("a joins", "2 s pass", "a leaves")));
        assertFalse(cause.explains("load: differs", List.of("a leaves", "a joins")));
        assertFalse(cause.explains("member: evicted", List.of("a joins", "a leaves")));
    }

    @Test
    void aCauseDoesNotClaimAHistoryWithAnExcludedStep() throws IOException {
        KnownCause cause = read("cause c\nfailure ^load\nstep joins\nunless fails over\n").get(0);
        assertTrue(cause.explains("load: differs", List.of("a joins")));
        assertFalse(cause.explains("load: differs", List.of("a joins", "the coordinator fails over")));
        assertFalse(cause.explains("load: differs", List.of("the coordinator fails over", "a joins")));
        assertThrows(IllegalArgumentException.class, () -> read("cause c\nfailure ^load\nunless fails over\n"));
    }

    /** Each of these shrunk histories has the steps of two causes. */
    @Test
    void theListTellsSimilarCausesApart() throws IOException {
        assertEquals("downgrade-forgets-rebalance", causeOf("convergence: a partition has no consumer (classic group)",
            "the consumer group becomes a classic group", "the coordinator fails over"));
        assertEquals("stale-join", causeOf("load: IllegalStateException in GroupMetadataManager#getOrMaybeCreatePersistedConsumerGroup",
            "the log rejects a write", "a3 sends JoinGroup(topics [t]) -> UNKNOWN_MEMBER_ID", "the streams group is removed"));
        assertEquals("late-commit-after-smaller-subscription", causeOf("offsets: a former owner's commit is accepted (consumer member)",
            "b1 subscribes to [u]", "b1 sends ConsumerGroupHeartbeat(epoch 2, topics [u], owns [t-0]) -> epoch 2, assigned []"));
        assertEquals("a rejected write leaves a member without a session timer", causeOf("convergence: a partition has no consumer (streams group)",
            "the log rejects a write", "a1 sends StreamsGroupHeartbeat(epoch -1) -> COORDINATOR_NOT_AVAILABLE"));
    }

    @Test
    void aMalformedListIsAnErrorWithItsLine() {
        for (String text : List.of("cause c\nstep joins\n", "cause c\nfailure (\n", "\nstep joins\n")) {
            assertTrue(assertThrows(IllegalArgumentException.class, () -> read(text)).getMessage().contains("known.txt:2: "), text);
        }
    }

    private static String causeOf(String kind, String... steps) throws IOException {
        return KnownCause.read(Path.of("histories-known.txt")).stream()
            .filter(cause -> cause.explains(kind, List.of(steps))).map(KnownCause::name).findFirst().orElse("none");
    }

    private List<KnownCause> read(String text) throws IOException {
        return KnownCause.read(Files.writeString(folder.resolve("known.txt"), text));
    }
}
