import harness.Cluster;
import harness.Network.Hold;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** A replica that the controller sees as offline replaces the leader. See docs/findings/offline-replica-joins.md. */
public final class OfflineReplicaJoins extends Scenario {
    private static final String NO_REPLICA = "Replica 1 is not assigned to this partition";

    @Override
    protected void run() throws Exception {
        cluster.node(2).useDisks("a", "b");
        cluster.node(3).useDisks("a", "b");
        cluster.start(1, 2, 3);
        cluster.setFeature(Cluster.ELR, 1);
        Topic bug = cluster.createTopic("bug", Map.of(), 1, 2);
        Topic control = cluster.createTopic("control", Map.of(), 1, 3);
        bug.moveToDisk(2, "b");
        control.moveToDisk(3, "b");
        bug.write(1000);
        control.write(1000);
        cluster.stop(2, 3);
        cluster.node(2).replaceDisk("b");
        cluster.node(3).replaceDisk("b");
        bug.reassign(2);
        control.reassign(3);
        say("brokers 2 and 3 are down and get a new disk, and both partitions are moving off broker 1", bug, control);

        Hold report = cluster.network.lose(message -> message.isRequest(ApiKeys.ASSIGN_REPLICAS_TO_DIRS)
                && ((AssignReplicasToDirsRequestData) message.request()).brokerId() == 2);
        cluster.start(2, 3);
        control.await("the reassignment", state -> state.leader() == 3);
        Wait.within(10, () -> bug.state().replicas().equals(List.of(2)));
        say("both are back, but the request in which broker 2 reports its replica's directory is late", bug, control);

        cluster.stop(2, 3);
        cluster.node(2).forgetCleanShutdown();
        cluster.node(3).forgetCleanShutdown();
        report.drop();
        cluster.start(3);
        control(Wait.within(10, () -> control.state().leader() == 3), "broker 3 is back from an unclean shutdown: " + control.state());

        int epoch = cluster.controllerEpoch();
        Future<?> start = Wait.inBackground(() -> {
            cluster.start(2);
            return null;
        });
        Wait.until("the registration of broker 2", () -> start.isDone() || logged(NO_REPLICA).isPresent());
        boolean isBlocked = !Wait.within(10, start::isDone);
        // Kafka 4.0 records the last known leader only when the ISR becomes empty. That is too late here, so it elects nobody.
        boolean isStranded = !isBlocked && !Wait.within(15, () -> bug.state().leader() == 2);
        bug(isBlocked || isStranded, isBlocked ? "broker 2 cannot register, and the controller's epoch rose by %d: %s"
                .formatted(cluster.controllerEpoch() - epoch, logged(NO_REPLICA).orElseThrow())
                : "broker 2 has started: " + bug.state());

        if (isStranded) {
            cluster.stop(1);
            cluster.admin().electLeaders(ElectionType.UNCLEAN, Set.of(bug.partition())).partitions().get();
            workaround(Wait.within(15, () -> bug.state().leader() == 2), "after an unclean election: " + bug.state());
            return;
        }
        if (isBlocked) {
            cluster.stop(1);
            Wait.until("the start of broker 2", () -> cluster.node(2).isRunning());
            bug.electUncleanly();
            cluster.start(1);
        }
        reportWorkaround(bug);
    }
}
