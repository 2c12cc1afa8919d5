import harness.Cluster;
import harness.Network.Hold;
import harness.Scenario;
import harness.Topic;
import java.util.List;
import java.util.Map;

/** A broker that restarts without its failed disk stays eligible. See docs/findings/dropped-disk-elected.md. */
public final class DroppedDiskElected extends Scenario {
    @Override
    protected void run() throws Exception {
        cluster.set("replica.high.watermark.checkpoint.interval.ms", 500);
        for (int broker = 1; broker <= 3; broker++) {
            cluster.node(broker).useDisks("a", "b");
        }
        cluster.start(1, 2, 3, 4, 5);
        cluster.setFeature(Cluster.ELR, 1);
        Topic bug = onSecondDisk("bug", 1);
        Topic control = onSecondDisk("control", 2);
        Topic[] all = {bug, control};

        cluster.stop(5);
        cluster.node(1).failDisk("b");
        cluster.node(2).failDisk("b");
        for (Topic topic : all) {
            topic.awaitIsr(4);
        }
        say("1000 records are acknowledged, broker 5 is down, and a disk of each leader has failed", all);

        cluster.stop(1, 2, 4);
        cluster.node(1).useDisks("a");
        cluster.node(2).replaceDisk("b");
        cluster.start(1, 2);
        bug.awaitDisk(1, "a");
        say("all replicas have shut down cleanly; broker 1 is back without the disk, and broker 2 with a new one", all);

        cluster.start(4, 5);
        for (Topic topic : all) {
            int first = topic.state().replicas().get(0);
            topic.awaitIsr(first, 4, 5);
            topic.lead(4, first, 5);
        }
        reportLosses(bug, control);
        reportWorkaround(afterCrashes());
    }

    /** Both followers have crashed, and only the later one in the assignment is complete. It crashes again after its election. */
    private Topic afterCrashes() throws Exception {
        Topic topic = onSecondDisk("workaround", 3);
        cluster.crash(4);
        topic.write(1000);
        cluster.crash(5);
        cluster.node(3).failDisk("b");
        topic.await("the failed disk", state -> state.leader() < 0);
        cluster.stop(3);
        cluster.start(4, 5);
        say("the followers have crashed and are back, and the leader's disk has failed", topic);

        List<Hold> copies = List.of(cluster.holdFetches(3), cluster.holdFetches(4));
        topic.reassign(3, 5, 4);
        topic.electUncleanly();
        cluster.node(3).useDisks("a");
        cluster.node(3).forgetCleanShutdown();
        cluster.start(3);
        topic.awaitDisk(3, "a");
        cluster.crash(5);
        say("broker 5 was elected, and has crashed before the others could catch up", topic);
        copies.forEach(Hold::drop);
        cluster.start(5);
        topic.awaitIsr(3, 4, 5);
        topic.electPreferred();
        return topic;
    }

    private Topic onSecondDisk(String name, int leader) throws Exception {
        Topic topic = cluster.createTopic(name, Map.of("min.insync.replicas", 2), leader, 4, 5);
        topic.moveToDisk(leader, "b");
        topic.write(1000);
        return topic;
    }
}
