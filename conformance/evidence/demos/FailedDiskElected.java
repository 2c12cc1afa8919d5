import harness.Network.Hold;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.util.Map;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** One heartbeat reports a failed disk, and gets its replicas elected. See docs/findings/failed-disk-elected.md. */
public final class FailedDiskElected extends Scenario {
    private static final String MINIMUM = "min.insync.replicas";

    @Override
    protected void run() throws Exception {
        cluster.set("replica.high.watermark.checkpoint.interval.ms", 500);
        cluster.set("log.dir.failure.timeout.ms", 600_000);
        cluster.node(1).useDisks("a", "b");
        cluster.node(2).useDisks("a", "b");
        cluster.start(1, 2, 3);
        cluster.useElrIfPossible();
        Topic bug = cluster.createTopic("bug", Map.of(MINIMUM, 2), 1, 3);
        Topic control = cluster.createTopic("control", Map.of(MINIMUM, 2), 2, 3);
        bug.moveToDisk(1, "b");
        control.moveToDisk(2, "b");
        bug.write(1000);
        cluster.stop(3);

        // The network to the controller recovers only after the disk has failed.
        Hold heartbeats = cluster.network.lose(message -> message.isRequest(ApiKeys.BROKER_HEARTBEAT)
                && message.request() instanceof BrokerHeartbeatRequestData heartbeat
                && heartbeat.brokerId() == 1 && heartbeat.offlineLogDirs().isEmpty());
        cluster.awaitFencing(1);
        say("broker 3 is down, and broker 1 is fenced; the control's leader is not", bug, control);

        cluster.node(1).failDisk("b");
        cluster.node(2).failDisk("b");
        Wait.until("the unfencing of broker 1", () -> !cluster.metadata().cluster().broker(1).fenced());
        control.await("the loss of the leader", state -> state.leader() < 0);
        say("a disk of brokers 1 and 2 has failed, and broker 1 is unfenced", bug, control);

        cluster.start(3);
        // Without ELR, broker 3 cannot lead, so the right result is no leader.
        bug(!Wait.within(5, () -> bug.state().leader() != 1) && bug.log(1).isEmpty(), "broker 3 is back: " + bug.state());
        control(control.state().leader() != 2, "broker 3 is back: " + control.state());
        cluster.stop(1);
        workaround(bug.state().leader() == control.state().leader(), "broker 1 has shut down: " + bug.state());
        heartbeats.drop();
        restartWithoutDisk(bug);
        reportWorkaround(bug);
    }

    /** The new leader crashes before broker 1 has copied the log. After a clean start, broker 1 would be elected from the ELR. */
    private void restartWithoutDisk(Topic topic) throws Exception {
        // Only a release without ELR needs this election.
        topic.electUncleanly();
        cluster.node(1).useDisks("a");
        cluster.node(1).forgetCleanShutdown();
        Hold copy = cluster.holdFetches(1);
        cluster.start(1);
        cluster.crash(3);
        say("broker 1 is back without the disk and without .kafka_cleanshutdown, and broker 3 has crashed", topic);
        copy.drop();
        cluster.start(3);
        topic.awaitIsr(1, 3);
    }
}
