package fencepost.kafka;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.coordinator.common.runtime.CoordinatorTimer;

/**
 * The coordinator's timers, which run out only when a trace names them or advances their clock.
 *
 * <p>The interface is implemented raw because it lost a type parameter in 4.3.
 */
@SuppressWarnings({"rawtypes", "unchecked"})
final class ManualTimer implements CoordinatorTimer {
    private record Armed(long dueMs, TimeoutOperation operation) {
    }

    /** In the order in which the timers started. */
    private final Map<String, Armed> armed = new LinkedHashMap<>();
    /** Separate from the coordinator's clock, which `expire` can move past the offsets' retention without ending a session. */
    private long nowMs;

    /** Takes the timer out, as one that runs out is; null where it is not armed. */
    TimeoutOperation take(String key) {
        Armed timer = armed.remove(key);
        return timer == null ? null : timer.operation();
    }

    /** Advances both clocks, and passes the key of each timer that becomes due to {@code fire}, at its deadline. */
    void advance(long byMs, ManualClock clock, Consumer<String> fire) {
        long endMs = nowMs + byMs;
        while (true) {
            Optional<String> next = armed.keySet().stream().filter(key -> armed.get(key).dueMs() <= endMs)
                .min(Comparator.comparingLong(key -> armed.get(key).dueMs()));
            long toMs = next.map(key -> armed.get(key).dueMs()).orElse(endMs);
            clock.advance(toMs - nowMs);
            nowMs = toMs;
            if (next.isEmpty()) {
                return;
            }
            fire.accept(next.get());
        }
    }

    @Override
    public void schedule(String key, long delay, TimeUnit unit, boolean retry, TimeoutOperation operation) {
        cancel(key);
        scheduleIfAbsent(key, delay, unit, retry, operation);
    }

    @Override
    public void schedule(String key, long delay, TimeUnit unit, boolean retry, long retryBackoff, TimeoutOperation operation) {
        schedule(key, delay, unit, retry, operation);
    }

    @Override
    public void scheduleIfAbsent(String key, long delay, TimeUnit unit, boolean retry, TimeoutOperation operation) {
        armed.putIfAbsent(key, new Armed(nowMs + Math.max(0, unit.toMillis(delay)), operation));
    }

    @Override
    public void cancel(String key) {
        armed.remove(key);
    }

    /** Part of the interface from 4.2 on, hence without the annotation. */
    public boolean isScheduled(String key) {
        return armed.containsKey(key);
    }
}
