package fencepost.kafka;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import kafka.cluster.Partition;
import kafka.server.ReplicaManager;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.FencedLeaderEpochException;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.storage.log.FetchParams;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The race in docs/findings/lost-ack.md. {@code Partition#fetchRecords} takes the read lock twice: first to check the
 * leader epoch, and then to store the follower's position. Here {@code makeLeader} runs in between.
 *
 * <p>The test asserts the bug. It still passes if a fix only resets the followers' positions.
 */
class LateFetchRaceTest {
    private static final int BROKER_C = 3;
    private static final int MAX_BYTES = 1024;

    private final Conversation cluster = Conversation.ofCluster();

    @Test
    @Timeout(120)
    void a_fetch_from_before_a_skipped_epoch_raises_the_high_watermark() throws Exception {
        cluster.stepAt("A", "{'produce':{'id':'w1','records':['r1'],'acks':'all'}}");
        Object broker = field(((Map<?, ?>) field(cluster, "driver", "trace", "places")).get("A"), "broker");
        Partition partition = ((ReplicaManager) field(broker, "replicas")).onlinePartition(new TopicPartition("t", 0)).get();
        long now = ((ManualClock) field(broker, "clock")).milliseconds();

        // C sent its fetch in epoch 1, when it had r1. It has since truncated r1 as a follower of B.
        runInLockOrder((ReentrantReadWriteLock) field(partition, "leaderIsrUpdateLock"),
            () -> fetchAfterR1(partition, now),
            () -> cluster.stepAt("A", "{'metadata':[{'leader':'B','leader_epoch':2,'isr':['A','B','C']},"
                + "{'leader':'A','leader_epoch':3,'isr':['A','C']}]}"));

        if (partition.getLeaderEpoch() != 3 || partition.localLogOrException().logEndOffset() != 2) {
            throw new IllegalStateException("A does not lead epoch 3 with r0 and r1");
        }
        assertEquals(2, partition.localLogOrException().highWatermark(), "bug absent: the high watermark did not rise");
    }

    private static void fetchAfterR1(Partition partition, long now) {
        Optional<Integer> epoch = Optional.of(1);
        try {
            partition.fetchRecords(
                new FetchParams(BROKER_C, -1, 0, 1, MAX_BYTES, FetchIsolation.LOG_END, Optional.empty()),
                new FetchRequest.PartitionData(partition.topicId().get(), 2, 0, MAX_BYTES, epoch, epoch),
                now, MAX_BYTES, true, true);
        } catch (FencedLeaderEpochException rejected) {
            // A second check of the epoch also closes the race. The high watermark shows whether it worked.
        }
    }

    /**
     * Queues both for the lock, the reader first. A reader cannot pass a writer at the head of the queue, so the writer
     * runs as soon as the reader releases the lock for the first time.
     */
    private static void runInLockOrder(ReentrantReadWriteLock lock, Runnable reader, Runnable writer) throws Exception {
        List<FutureTask<Void>> tasks = List.of(new FutureTask<>(reader, null), new FutureTask<>(writer, null));
        lock.writeLock().lock();
        try {
            for (FutureTask<Void> task : tasks) {
                Thread thread = new Thread(task);
                thread.start();
                while (!lock.hasQueuedThread(thread) || thread.getState() != Thread.State.WAITING) {
                    if (task.isDone()) {
                        task.get();
                        throw new IllegalStateException("a thread finished without waiting for the partition's lock");
                    }
                    MILLISECONDS.sleep(1);
                }
            }
        } finally {
            lock.writeLock().unlock();
        }
        for (FutureTask<Void> task : tasks) {
            task.get();
        }
    }

    private static Object field(Object start, String... path) throws ReflectiveOperationException {
        Object value = start;
        for (String name : path) {
            Field field = value.getClass().getDeclaredField(name);
            field.setAccessible(true);
            value = field.get(value);
        }
        return value;
    }
}
