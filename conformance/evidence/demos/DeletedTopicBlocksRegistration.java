import harness.Cluster;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.util.Map;
import java.util.concurrent.Future;

/**
 * A deleted topic stays in the controller's index of ELRs, and fails a broker's registration. See
 * docs/findings/deleted-topic-blocks-registration.md.
 */
public final class DeletedTopicBlocksRegistration extends Scenario {
    private static final String STALE_INDEX = "existed in isrMembers, but not in the topics map";
    private static final String MINIMUM = "min.insync.replicas";

    @Override
    protected void run() throws Exception {
        // The workaround needs a snapshot from after the deletion. By default, Kafka writes one every hour.
        cluster.node(Cluster.CONTROLLER).set("metadata.log.max.record.bytes.between.snapshots", 1);
        cluster.start(1, 2, 3);
        cluster.setFeature(Cluster.ELR, 1);
        Topic bug = cluster.createTopic("bug", Map.of(MINIMUM, 2), 1, 2);
        Topic control = cluster.createTopic("control", Map.of(MINIMUM, 2), 1, 3);
        cluster.stop(2, 3);
        cluster.node(2).forgetCleanShutdown();
        cluster.node(3).forgetCleanShutdown();
        say("brokers 2 and 3 are down, and their shutdowns count as unclean", bug, control);

        bug.set(MINIMUM, 1);
        bug.delete();
        control.delete();
        say("both topics are deleted; only the minimum of broker 2's topic was changed before");
        cluster.start(3);
        control(logged(STALE_INDEX).isEmpty(), "broker 3 has started");

        int epoch = cluster.controllerEpoch();
        Future<?> start = Wait.inBackground(() -> {
            cluster.start(2);
            return null;
        });
        Wait.until("the registration of broker 2", () -> start.isDone() || logged(STALE_INDEX).isPresent());
        boolean isBlocked = !Wait.within(10, start::isDone);
        bug(isBlocked, isBlocked ? "broker 2 cannot register, and the controller's epoch rose by %d: %s"
                .formatted(cluster.controllerEpoch() - epoch, logged(STALE_INDEX).orElseThrow()) : "broker 2 has started");

        cluster.stop(Cluster.CONTROLLER);
        cluster.start();
        workaround(Wait.within(120, () -> cluster.node(2).isRunning()), "broker 2 runs after the controller's restart");
    }
}
