import harness.Cluster;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;

/** A leader applies a smaller ISR before a raised minimum that came first. See docs/findings/partition-before-settings.md. */
public final class PartitionBeforeSettings extends Scenario {
    private static final String MINIMUM = "min.insync.replicas";

    @Override
    protected void run() throws Exception {
        // Broker 3 only passes the operator's requests on.
        cluster.start(1, 2, 3);
        cluster.setFeature(Cluster.ELR, 1);
        Topic bug = cluster.createTopic("bug", Map.of(MINIMUM, 1), 1, 2);
        Topic control = cluster.createTopic("control", Map.of(MINIMUM, 1), 1, 2);
        Topic[] all = {bug, control};
        for (Topic topic : all) {
            topic.write(1);
        }

        // The control keeps the minimum of 1.
        cluster.holdMetadata(1);
        bug.set(MINIMUM, 2);
        cluster.stop(2);
        List<Future<?>> writes = List.of(bug.startWrite(1000), control.startWrite(1000));
        cluster.releaseMetadata(1);
        cluster.awaitMetadata();
        writes.get(1).get();
        say("broker 1 has learned in one update that the minimum is raised and that broker 2 has stopped", all);

        cluster.stop(1);
        cluster.start(2);
        say("broker 1 has shut down cleanly, and broker 2 is back", all);
        cluster.start(1);
        for (Future<?> write : writes) {
            write.get();
        }
        for (Topic topic : all) {
            topic.awaitIsr(1, 2);
            topic.lead(1, 2);
        }
        reportLosses(bug, control);
        reportWorkaround(raiseWithPausedProducers());
    }

    /** Both brokers crash instead of stopping. The producer resumes when the leader has applied the minimum. */
    private Topic raiseWithPausedProducers() throws Exception {
        Topic topic = cluster.createTopic("workaround", Map.of(MINIMUM, 1), 1, 2);
        topic.write(1);
        cluster.holdMetadata(1);
        topic.set(MINIMUM, 2);
        cluster.crash(2);
        cluster.releaseMetadata(1);
        cluster.awaitMetadata();
        Future<?> write = Wait.inBackground(() -> {
            topic.write(1000);
            return null;
        });
        Wait.within(5, write::isDone);
        cluster.crash(1);
        cluster.start(2);
        say("the producer has resumed, both brokers have crashed, and broker 2 is back", topic);
        cluster.start(1);
        write.get();
        topic.awaitIsr(1, 2);
        return topic;
    }
}
