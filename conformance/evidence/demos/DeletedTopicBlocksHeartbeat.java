import harness.Cluster;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.util.Map;

/**
 * A deleted topic stays in the controller's index of directories, and fails the report of a failed disk. See
 * docs/findings/deleted-topic-blocks-heartbeat.md.
 */
public final class DeletedTopicBlocksHeartbeat extends Scenario {
    private static final String STALE_INDEX = "existed in isrMembers, but not in the topics map";

    @Override
    protected void run() throws Exception {
        // The workaround needs a snapshot from after the deletion. By default, Kafka writes one every hour.
        cluster.node(Cluster.CONTROLLER).set("metadata.log.max.record.bytes.between.snapshots", 1);
        cluster.set("replica.high.watermark.checkpoint.interval.ms", 500);
        // By default, the broker shuts itself down after 30 s.
        cluster.set("log.dir.failure.timeout.ms", 600_000);
        cluster.node(1).useDisks("a", "b");
        cluster.node(2).useDisks("a", "b");
        cluster.start(1, 2, 3);
        cluster.setFeature(Cluster.ELR, 1);
        Topic deleted = onSecondDisk("deleted", 1);
        onSecondDisk("deleted-online", 2).delete();
        cluster.stop(1);
        say("a topic is deleted while broker 1 is down; in the control, broker 2 was running", deleted);
        deleted.delete();
        cluster.start(1);

        Topic control = onSecondDisk("control", 2, 3);
        Topic bug = onSecondDisk("bug", 1, 3);
        cluster.node(2).failDisk("b");
        control(Wait.within(120, () -> control.state().leader() == 3), "broker 2's disk has failed: " + control.state());

        int epoch = cluster.controllerEpoch();
        cluster.node(1).failDisk("b");
        Wait.until("the report of the disk", () -> bug.state().leader() == 3 || logged(STALE_INDEX).isPresent());
        bug(!Wait.within(10, () -> bug.state().leader() == 3), "broker 1's disk has failed: %s; the controller's epoch rose by %d"
                .formatted(bug.state(), cluster.controllerEpoch() - epoch));

        cluster.stop(Cluster.CONTROLLER);
        cluster.start();
        workaround(Wait.within(120, () -> bug.state().leader() == 3), "the controller has restarted: " + bug.state());
    }

    private Topic onSecondDisk(String name, Integer... replicas) throws Exception {
        Topic topic = cluster.createTopic(name, Map.of(), replicas);
        topic.moveToDisk(replicas[0], "b");
        return topic;
    }
}
