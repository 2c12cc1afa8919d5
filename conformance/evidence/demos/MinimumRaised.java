import harness.Cluster;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;

/**
 * The leader shrinks the ISR under the old minimum, and the controller fills the ELR under the new one. See
 * docs/findings/minimum-raised.md.
 */
public final class MinimumRaised extends Scenario {
    private static final String MINIMUM = "min.insync.replicas";

    @Override
    protected void run() throws Exception {
        cluster.set("replica.lag.time.max.ms", 6000);
        // Broker 4 only passes the operator's requests on.
        cluster.start(1, 2, 3, 4);
        cluster.setFeature(Cluster.ELR, 1);
        Topic bug = create("bug");
        Topic control = create("control");
        raiseWhileFollowersLag(bug, control);
        reportLosses(bug, control);
        reportWorkaround(raiseWithPausedProducers());

        cluster.setFeature(Cluster.ELR, 0);
        Topic withoutElr = create("elr-off");
        raiseWhileFollowersLag(withoutElr, control);
        int lost = withoutElr.lost();
        ruledOut(Cluster.ELR + " is 0", lost == 0, "topic elr-off has lost " + lost + " records");
    }

    /** The faults are the same, and the leader crashes. The producer resumes when the leader has applied the minimum. */
    private Topic raiseWithPausedProducers() throws Exception {
        Topic topic = create("workaround");
        cluster.holdMetadata(1);
        topic.set(MINIMUM, 2);
        cluster.network.cutOff(1);
        cluster.releaseMetadata(1);
        cluster.awaitMetadata();
        Future<?> write = topic.startWrite(1000);
        topic.awaitIsr(1);
        cluster.crash(1);
        say("the producer has resumed, the followers have lagged, and broker 1 has crashed", topic);
        cluster.start(1);
        write.get();
        topic.awaitIsr(1, 2, 3);
        return topic;
    }

    private Topic create(String name) throws Exception {
        Topic topic = cluster.createTopic(name, Map.of(MINIMUM, 1), 1, 2, 3);
        topic.write(1);
        return topic;
    }

    /** The control keeps the minimum of 1. */
    private void raiseWhileFollowersLag(Topic raised, Topic control) throws Exception {
        cluster.holdMetadata(1);
        raised.set(MINIMUM, 2);
        cluster.network.cutOff(1);
        Future<?> write = raised.startWrite(1000);
        control.write(1000);
        // The leader shrinks both ISRs at about the same time, unless the controller refuses.
        Wait.within(7, write::isDone);
        say("the minimum is raised, broker 1 has late metadata, and its followers lag", raised, control);
        cluster.stop(1);
        say("broker 1 has shut down cleanly", raised, control);

        cluster.start(1);
        write.get();
        for (Topic topic : List.of(raised, control)) {
            topic.awaitIsr(1, 2, 3);
            topic.lead(1, 2, 3);
        }
    }
}
