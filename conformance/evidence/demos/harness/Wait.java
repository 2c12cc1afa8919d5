package harness;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for events. A condition that fails with a failed request counts as false, and is tested again. */
public final class Wait {
    /** Far more than any step needs, so that a loaded machine only makes a scenario slower. */
    static final int LIMIT_SECONDS = 180;
    private static final long LONGEST_PAUSE_MS = 200;

    private Wait() {}

    /** Returns when the condition is true. If it stays false, the scenario ends without a result. */
    public static void until(String event, Callable<Boolean> condition) throws Exception {
        Exception failure = poll(LIMIT_SECONDS, condition);
        if (failure != null) {
            throw new IllegalStateException("waited " + LIMIT_SECONDS + " s for " + event, failure);
        }
    }

    /** True if the condition becomes true in time. Use it only to show that something does not happen. */
    public static boolean within(int seconds, Callable<Boolean> condition) throws Exception {
        return poll(seconds, condition) == null;
    }

    /** Runs the work in a thread of its own. */
    public static <T> Future<T> inBackground(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        thread.start();
        return task;
    }

    /** Returns null if the condition became true, and otherwise why its last test failed. */
    private static Exception poll(int seconds, Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        for (long pauseMs = 5;; pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS)) {
            Exception failure = null;
            try {
                if (condition.call()) {
                    return null;
                }
            } catch (ExecutionException | IOException requestFailed) {
                failure = requestFailed;
            }
            if (System.nanoTime() - deadline > 0) {
                return failure == null ? new TimeoutException() : failure;
            }
            Thread.sleep(pauseMs);
        }
    }
}
