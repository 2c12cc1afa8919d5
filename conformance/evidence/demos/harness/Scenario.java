package harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A demo on a {@link Cluster}. A subclass performs the steps, and reports what it observed through {@link #bug},
 * {@link #control} and {@link #workaround}. The script {@code demo} compiles it against the chosen Kafka release and runs it.
 *
 * <p>The exit code is 0 if the result is the expected one, 1 if it is not, 3 if a step failed, and 4 at the time limit.
 */
public abstract class Scenario {
    private static final int LIMIT_SECONDS = 900;

    protected Cluster cluster;
    private final long started = System.nanoTime();
    private final List<Boolean> bugs = new ArrayList<>();
    private final List<Boolean> controls = new ArrayList<>();
    private final List<Boolean> workarounds = new ArrayList<>();

    protected abstract void run() throws Exception;

    /** Prints a step, and the controller's record of each of these topics. */
    protected final void say(String step, Topic... topics) throws Exception {
        System.out.printf("%5.1f s  %s%n", (System.nanoTime() - started) / 1e9, step);
        for (Topic topic : topics) {
            System.out.printf("           %-12s %s%n", topic.name(), topic.state());
        }
    }

    /** Reports whether the bug appeared. With several reports, all must show it, or none with {@code --expect-fixed}. */
    protected final void bug(boolean appeared, String observation) {
        report(bugs, appeared, appeared ? "bug" : "no bug", observation);
        if (appeared) {
            Metrics.alarms().forEach(alarm -> System.out.println("metric: " + alarm));
        }
    }

    /** Reports a run without the step that triggers the bug. A scenario needs at least one. */
    protected final void control(boolean isClean, String observation) {
        report(controls, isClean, isClean ? "control" : "control FAILED", observation);
    }

    /** Reports a run with the trigger and the workaround. */
    protected final void workaround(boolean isClean, String observation) {
        report(workarounds, isClean, isClean ? "workaround" : "workaround FAILED", observation);
    }

    /** Reports a run with the trigger, and with a setting that the finding lists under {@code ruled_out_by}. */
    protected final void ruledOut(String condition, boolean isClean, String observation) {
        report(workarounds, isClean, (isClean ? "ruled out if " : "NOT ruled out if ") + condition, observation);
    }

    /** Reports the safe settings of a topic that has shown the bug, as the cluster describes them. */
    protected final void despite(Topic topic) throws Exception {
        for (String key : List.of("min.insync.replicas", "unclean.leader.election.enable")) {
            System.out.println("despite: " + key + " is " + topic.setting(key));
        }
    }

    /** Reports that this topic has lost records, which {@link Topic#write(int)} wrote with acks=all. */
    protected final void lostDespite(Topic topic) throws Exception {
        System.out.println("despite: acks is all");
        despite(topic);
    }

    /** Reads the topics back, and reports their lost records as the bug, the control and the workarounds. */
    protected final void reportLosses(Topic bug, Topic control, Topic... withWorkaround) throws Exception {
        int lost = bug.lost();
        bug(lost > 0, losses(bug, lost));
        if (lost > 0) {
            lostDespite(bug);
        }
        lost = control.lost();
        control(lost == 0, losses(control, lost));
        for (Topic topic : withWorkaround) {
            reportWorkaround(topic);
        }
    }

    /** Reads the topic back. The workaround is clean if no record is lost. */
    protected final void reportWorkaround(Topic topic) throws Exception {
        int lost = topic.lost();
        workaround(lost == 0, losses(topic, lost));
    }

    /** Reports whether the topics get a leader. Call it when all their replicas run, because unfencing triggers the election. */
    protected final void reportLeaders(Topic bug, Topic control) throws Exception {
        bug(!Wait.within(5, () -> bug.state().leader() >= 0), "topic " + bug.name() + " has " + bug.state());
        control(control.state().leader() >= 0, "topic " + control.name() + " has " + control.state());
    }

    /** The first warning or error in Kafka's log that contains this text. */
    protected final Optional<String> logged(String text) throws IOException {
        try (var lines = Files.lines(Path.of(System.getProperty("org.slf4j.simpleLogger.logFile")))) {
            return lines.filter(line -> line.contains(text)).findFirst();
        }
    }

    private static String losses(Topic topic, int lost) throws Exception {
        if (topic.acknowledged() == 0) {
            throw new IllegalStateException("no record of " + topic.name() + " was acknowledged, so none could be lost");
        }
        return "topic %s has lost %d of %d acknowledged records; broker %d leads"
                .formatted(topic.name(), lost, topic.acknowledged(), topic.state().leader());
    }

    private static void report(List<Boolean> results, boolean result, String label, String observation) {
        results.add(result);
        System.out.println(label + ": " + observation);
    }

    private int verdict(boolean expectsFixed) {
        if (bugs.isEmpty() || controls.isEmpty()) {
            System.out.println("No result: a scenario must report both bug(...) and control(...).");
            return 3;
        }
        if (controls.contains(false) || workarounds.contains(false)) {
            System.out.println("No result: a control or a workaround failed.");
            return 1;
        }
        if (!bugs.contains(true) && !cluster.overridden.isEmpty()) {
            System.out.println("No result: the bug did not appear with " + String.join(" and ", cluster.overridden)
                    + ", but the demo needs its own settings. Run it without FENCEPOST_KAFKA_SETTINGS.");
            return 1;
        }
        if (!bugs.contains(true)) {
            System.out.println("The bug is absent, and the control is clean.");
            return expectsFixed ? 0 : 1;
        }
        if (bugs.contains(false)) {
            System.out.println("The bug appeared in only some of its forms.");
            return 1;
        }
        System.out.println("The bug appeared, and the control is clean.");
        return expectsFixed ? 1 : 0;
    }

    /** The arguments are the scenario's class, a folder for the cluster, and optionally {@code --expect-fixed}. */
    public static void main(String[] arguments) {
        int status = 3;
        try {
            status = Wait.inBackground(() -> {
                Scenario scenario = Class.forName(arguments[0]).asSubclass(Scenario.class).getConstructor().newInstance();
                System.out.println("Apache Kafka " + Cluster.version());
                scenario.cluster = new Cluster(Path.of(arguments[1]));
                scenario.run();
                return scenario.verdict(List.of(arguments).contains("--expect-fixed"));
            }).get(LIMIT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException late) {
            System.out.println("No result: not finished within " + LIMIT_SECONDS + " s.");
            status = 4;
        } catch (ExecutionException | InterruptedException failure) {
            Throwable cause = failure.getCause() == null ? failure : failure.getCause();
            cause.printStackTrace();
            System.out.println("No result: " + cause);
        }
        // Stopping the nodes would only cost time. The script removes their folder.
        Runtime.getRuntime().halt(status);
    }
}
