import harness.Network.Hold;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A leader crashes with an unreplicated record, and returns as a follower of an idle partition. Kafka 4.4.0 removes the
 * record before the broker joins the ISR. In the control, the new leader has written a record in the meantime.
 */
public final class StaleTailJoinsIsr extends Scenario {
    @Override
    protected void run() throws Exception {
        cluster.set("replica.high.watermark.checkpoint.interval.ms", 100);
        cluster.start(1, 2);
        Topic idle = cluster.createTopic("bug", Map.of("min.insync.replicas", 1), 2, 1);
        Topic busy = cluster.createTopic("control", Map.of("min.insync.replicas", 1), 2, 1);
        idle.write(1000);
        busy.write(1000);
        Hold fetches = cluster.holdFetches(1);
        cluster.network.cutOff(2);
        idle.writeToLeader("stale", "value");
        busy.writeToLeader("stale", "value");
        Path disk = idle.log(2).orElseThrow().folder().getParent();
        Wait.until("the checkpoint of the high watermarks",
                () -> Files.readAllLines(disk.resolve("replication-offset-checkpoint")).containsAll(List.of("bug 0 1000", "control 0 1000")));
        cluster.crash(2);
        // A broker in this JVM flushes its logs when it stops. A killed one would have no recovery point for them.
        Files.delete(disk.resolve("recovery-point-offset-checkpoint"));
        fetches.drop();
        cluster.network.reconnect(2);
        busy.await("broker 1 leads", state -> state.leader() == 1);
        busy.write(1);

        cluster.start(2);
        idle.awaitIsr(1, 2);
        busy.awaitIsr(1, 2);
        boolean agrees = Wait.within(10, () -> idle.log(2).orElseThrow().endOffset() == 1000);
        say("broker 2 is in the ISR", idle);
        idle.lead(2, 1);
        busy.lead(2, 1);
        bug(!agrees, "broker 2 leads, and a consumer reads " + idle.read().size() + " records; broker 1 had 1000");
        control(busy.lost() == 0 && busy.read().size() == 1001, "the partition with a later write");
    }
}
