package fencepost.kafka.replication;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * One of {@code RemoteLogManager}'s periodic tasks, which runs only when a step says so.
 *
 * <p>Each run has a thread of its own. The store and the metadata manager pause it inside their calls. Either that thread or
 * the driver's runs, never both.
 */
public final class RemoteTask extends CompletableFuture<Void> implements ScheduledFuture<Void> {
    private static final int PATIENCE_SECONDS = 20;
    private static final ThreadLocal<RemoteTask> CURRENT = new ThreadLocal<>();

    /** How the call ends in which the task waits. After a fault, the run does not wait again. */
    public enum Fault { NONE, TIMES_OUT, REJECTED, RECORD_DELAYED }

    private final Runnable task;
    private final Semaphore taskMayRun = new Semaphore(0);
    private final Semaphore driverMayRun = new Semaphore(0);
    private boolean isWaiting;
    private boolean mayUpload;
    private Fault fault = Fault.NONE;
    private Throwable failure;

    RemoteTask(Runnable task) {
        this.task = task;
    }

    /** The task that the calling thread runs, or null. */
    public static RemoteTask current() {
        return CURRENT.get();
    }

    /** Starts a run, unless one is waiting. It may upload at most one segment. */
    void start(boolean uploads) {
        if (isWaiting || isCancelled()) {
            return;
        }
        mayUpload = uploads;
        fault = Fault.NONE;
        Thread thread = new Thread(() -> {
            CURRENT.set(this);
            try {
                task.run();
            } catch (Throwable thrown) {
                failure = thrown;
            }
            driverMayRun.release();
        }, "remote task");
        thread.setDaemon(true);
        thread.start();
        awaitTask();
    }

    /** Ends the call in which the run waits, if it does. */
    void resume(Fault outcome) {
        if (isWaiting) {
            isWaiting = false;
            fault = outcome;
            taskMayRun.release();
            awaitTask();
        }
    }

    boolean isWaiting() {
        return isWaiting;
    }

    private void awaitTask() {
        try {
            if (!driverMayRun.tryAcquire(PATIENCE_SECONDS, TimeUnit.SECONDS) || failure != null) {
                throw new IllegalStateException("a task of the remote log manager hangs or has failed", failure);
            }
        } catch (InterruptedException unexpected) {
            throw new IllegalStateException(unexpected);
        }
    }

    /** Waits for the step that ends the current call. Returns true if the call fails. */
    public boolean awaitFailure() {
        if (fault == Fault.NONE) {
            isWaiting = true;
            driverMayRun.release();
            taskMayRun.acquireUninterruptibly();
        }
        return fault == Fault.TIMES_OUT || fault == Fault.REJECTED;
    }

    /** The fault of this run so far. */
    public Fault fault() {
        return fault;
    }

    /** Returns true at most once per run. */
    public boolean takeUpload() {
        boolean isAllowed = mayUpload;
        mayUpload = false;
        return isAllowed;
    }

    /** Kafka interrupts the task, but a record that it has sent can still be committed. */
    @Override
    public boolean cancel(boolean interrupts) {
        resume(Fault.RECORD_DELAYED);
        return super.cancel(interrupts);
    }

    @Override
    public long getDelay(TimeUnit unit) {
        return 0;
    }

    @Override
    public int compareTo(Delayed other) {
        return 0;
    }
}
