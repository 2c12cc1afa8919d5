package fencepost.kafka;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A whole broker on classes that {@link Mutator} rewrote.
 *
 * <p>Takes the broker's properties and the path of a switch file. Whenever that file appears, the broker plants the mutants in its
 * lines instead of the earlier ones, and deletes it.
 */
public final class MutantBroker {
    private static final int POLL_MS = 100;

    private MutantBroker() {
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        new Thread(() -> kafka.Kafka.main(new String[] {arguments[0]}), "broker").start();
        Path switchFile = Path.of(arguments[1]);
        while (true) {
            if (Files.exists(switchFile)) {
                List<String> mutants = Files.readAllLines(switchFile);
                MutantDriver.plant(mutants);
                Files.delete(switchFile);
            }
            MutantDriver.startStep();
            Thread.sleep(POLL_MS);
        }
    }
}
