import harness.Cluster;
import harness.Network.Hold;
import harness.Scenario;
import harness.Topic;
import java.util.Map;

/**
 * On Kafka 4.0 to 4.2, the last leader's report of its new disk clears the ELR, and it is elected with an empty log (PR-20716 in
 * fixtures/bugs/history.yaml). In the control, the last leader keeps its disk.
 */
public final class NewDiskClearsElr extends Scenario {
    @Override
    protected void run() throws Exception {
        cluster.start(1, 2, 3, 4);
        cluster.setFeature(Cluster.ELR, 1);
        Topic bug = filled("bug", 1, 2);
        Topic control = filled("control", 4, 2);
        cluster.stop(3, 2, 4, 1);
        cluster.node(1).replaceDisk("a");
        cluster.start(4);
        say("all brokers have shut down cleanly, and broker 4 is back", bug, control);
        boolean isEnabled = cluster.metadata().features().finalizedVersions().getOrDefault(Cluster.ELR, (short) 0) > 0;
        boolean hadElr = !bug.state().elr().isEmpty();

        cluster.start(1);
        bug.awaitDisk(1, "a");
        say("broker 1 is back with a new disk", bug, control);

        cluster.start(2, 3);
        for (Topic topic : new Topic[] {bug, control}) {
            topic.await("a full ISR", state -> state.isr().size() == 3);
        }
        if (isEnabled || hadElr) {
            reportLosses(bug, control);
            reportWorkaround(afterCrashes());
        } else {
            // Without ELR, Kafka elects the last member of the ISR by design (KIP-966).
            bug(false, "there was no ELR to clear; electing the last leader has lost " + bug.lost() + " records all the same");
            int lost = control.lost();
            control(lost == 0, "topic control has lost " + lost + " records");
        }
    }

    /** All replicas crash. The partition gets a leader before the last one starts with a new disk, and that leader crashes too. */
    private Topic afterCrashes() throws Exception {
        Topic topic = filled("workaround", 1, 2);
        for (int broker : new int[] {3, 2, 1}) {
            cluster.crash(broker);
        }
        cluster.node(1).replaceDisk("a");
        cluster.start(2, 3);
        say("all replicas have crashed, and those with their disks are back", topic);
        topic.electUncleanly();
        Hold copy = cluster.holdFetches(1);
        cluster.start(1);
        topic.awaitDisk(1, "a");
        cluster.crash(2);
        copy.drop();
        cluster.start(2);
        topic.awaitIsr(1, 2, 3);
        return topic;
    }

    private Topic filled(String name, int leader, int follower) throws Exception {
        Topic topic = cluster.createTopic(name, Map.of("min.insync.replicas", 2), leader, follower, 3);
        topic.write(1000);
        return topic;
    }
}
