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

/** Shrinking and attribution. {@code strength/plant.py} tests the checks themselves. */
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
                && history.steps().stream().anyMatch(step -> step.kind() == Step.Kind.CRASH && step.has(1)));
        assertEquals(new History(1, Set.of(Setup.Option.COOPERATIVE), List.of(new Step(Step.Kind.CRASH, 1, 2))), shrunk);
    }

    @Test
    void aCauseNeedsItsFailureAndItsStepsInOrder() throws IOException {
        KnownCause cause = read("cause c\nfailure ^load\nstep joins\nstep leaves\n").get(0);
        assertTrue(cause.explains("load: differs", List.of("a joins", "2 s pass", "a leaves")));
        assertFalse(cause.explains("load: differs", List.of("a leaves", "a joins")));
        assertFalse(cause.explains("member: evicted", List.of("a joins", "a leaves")));
    }

    @Test
    void aMalformedListIsAnErrorWithItsLine() {
        for (String text : List.of("cause c\nstep joins\n", "cause c\nfailure (\n", "\nstep joins\n")) {
            assertTrue(assertThrows(IllegalArgumentException.class, () -> read(text)).getMessage().contains("known.txt:2: "), text);
        }
    }

    private List<KnownCause> read(String text) throws IOException {
        return KnownCause.read(Files.writeString(folder.resolve("known.txt"), text));
    }
}
