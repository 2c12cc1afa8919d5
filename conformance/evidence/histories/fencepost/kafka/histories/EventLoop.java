package fencepost.kafka.histories;

import fencepost.kafka.KafkaRelease;
import fencepost.kafka.ManualClock;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.coordinator.common.runtime.CoordinatorEvent;
import org.apache.kafka.coordinator.common.runtime.CoordinatorEventProcessor;
import org.apache.kafka.server.util.timer.Timer;
import org.apache.kafka.server.util.timer.TimerTask;
import org.apache.kafka.server.util.timer.TimerTaskEntry;

/** Replaces the coordinator's threads and its timer wheel, so that a history runs on one thread and repeats exactly. */
// The interfaces inherit a close() that may throw InterruptedException.
@SuppressWarnings("try")
final class EventLoop extends AbstractExecutorService {
    private record Alarm(long dueMs, long order, TimerTaskEntry entry) {
    }

    /** The wall clock. It can jump ahead of the timers. */
    final ManualClock clock = new ManualClock();
    private final Journal journal;
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final Queue<Alarm> alarms = new PriorityQueue<>(Comparator.comparingLong(Alarm::dueMs).thenComparingLong(Alarm::order));
    private long nowMs;
    private long alarmsSet;
    private boolean draining;

    final CoordinatorEventProcessor processor = new CoordinatorEventProcessor() {
        @Override
        public void enqueueLast(CoordinatorEvent event) {
            execute(watched(event));
        }

        @Override
        public void enqueueFirst(CoordinatorEvent event) {
            tasks.addFirst(watched(event));
            drain();
        }

        @Override
        public void close() {
        }
    };

    final Timer timer = new Timer() {
        @Override
        public void add(TimerTask task) {
            // A task without an entry counts as cancelled.
            alarms.add(new Alarm(nowMs + task.delayMs, alarmsSet++, new TimerTaskEntry(task, nowMs + task.delayMs)));
        }

        @Override
        public boolean advanceClock(long timeoutMs) {
            throw new UnsupportedOperationException("only the history moves the clock");
        }

        @Override
        public int size() {
            return alarms.size();
        }

        @Override
        public void close() {
        }
    };

    EventLoop(Journal journal) {
        this.journal = journal;
    }

    long nowMs() {
        return nowMs;
    }

    /** Lets time pass, and runs the timers that are due. */
    void advance(long byMs) {
        long endMs = nowMs + byMs;
        while (!alarms.isEmpty() && alarms.peek().dueMs() <= endMs) {
            Alarm alarm = alarms.remove();
            moveTo(alarm.dueMs());
            if (!alarm.entry().cancelled()) {
                alarm.entry().timerTask.run();
            }
        }
        moveTo(endMs);
    }

    private void moveTo(long ms) {
        clock.advance(ms - nowMs);
        nowMs = ms;
    }

    /** A response carries only an error code, and a timer has no response. The event's future has the exception itself. */
    private Runnable watched(CoordinatorEvent event) {
        if (!event.getClass().getSimpleName().equals("CoordinatorInternalEvent")) {
            ((CompletableFuture<?>) KafkaRelease.peek(event, "future")).whenComplete((result, thrown) -> {
                boolean expected = thrown instanceof ApiException && !(thrown instanceof UnknownServerException)
                    || thrown instanceof RejectedExecutionException;
                if (thrown != null && !expected) {
                    journal.threw("exception", thrown);
                }
            });
        }
        return event::run;
    }

    @Override
    public void execute(Runnable task) {
        tasks.addLast(task);
        drain();
    }

    /** The outermost caller runs all tasks, because the service waits for some of them. */
    private void drain() {
        if (!draining) {
            draining = true;
            while (!tasks.isEmpty()) {
                tasks.remove().run();
            }
            draining = false;
        }
    }

    @Override
    public void shutdown() {
    }

    @Override
    public List<Runnable> shutdownNow() {
        return List.of();
    }

    @Override
    public boolean isShutdown() {
        return false;
    }

    @Override
    public boolean isTerminated() {
        return false;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return true;
    }
}
