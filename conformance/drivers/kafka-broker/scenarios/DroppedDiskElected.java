import harness.Cluster;
import harness.Scenario;
import harness.Topic;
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
        Topic workaround = onSecondDisk("workaround", 3);
        Topic[] all = {bug, control, workaround};

        cluster.stop(5);
        for (int broker = 1; broker <= 3; broker++) {
            cluster.node(broker).failDisk("b");
        }
        for (Topic topic : all) {
            topic.awaitIsr(4);
        }
        say("1000 records are acknowledged, broker 5 is down, and a disk of each leader has failed", all);

        cluster.stop(1, 2, 3, 4);
        cluster.node(1).useDisks("a");
        cluster.node(2).replaceDisk("b");
        cluster.node(3).useDisks("a");
        cluster.node(3).forgetCleanShutdown();
        cluster.start(1, 2, 3);
        bug.awaitDisk(1, "a");
        workaround.awaitDisk(3, "a");
        say("all have shut down cleanly; brokers 1 and 3 are back without the disk, and broker 2 with a new one", all);

        cluster.start(4, 5);
        for (Topic topic : all) {
            int first = topic.state().replicas().get(0);
            topic.awaitIsr(first, 4, 5);
            topic.lead(4, first, 5);
        }
        reportLosses(bug, control, workaround);
    }

    private Topic onSecondDisk(String name, int leader) throws Exception {
        Topic topic = cluster.createTopic(name, Map.of("min.insync.replicas", 2), leader, 4, 5);
        topic.moveToDisk(leader, "b");
        topic.write(1000);
        return topic;
    }
}
