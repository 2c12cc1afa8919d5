package dev.fencepost.broker.demo;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** A running consumer program of the kind that {@code fencepost-conformance serve} tests. It is killed when the JVM exits. */
final class ConsumerProgram {
    private final Process process;
    private final List<String> lines = new CopyOnWriteArrayList<>();

    ConsumerProgram(String executable, Map<String, String> environment) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(executable).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().putAll(environment);
        process = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(this::kill));
        Thread reader = new Thread(() -> process.inputReader().lines()
                .filter(line -> line.startsWith("read ") || line.startsWith("error "))
                .forEach(lines::add));
        reader.setDaemon(true);
        reader.start();
    }

    /** The {@code read} and {@code error} lines so far. */
    List<String> lines() {
        return List.copyOf(lines);
    }

    boolean isAlive() {
        return process.isAlive();
    }

    void signal(String name) throws IOException, InterruptedException {
        if (new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start().waitFor() != 0) {
            throw new IOException("cannot send SIG" + name + " to a consumer that printed " + lines);
        }
    }

    void kill() {
        process.toHandle().destroyForcibly();
    }
}
