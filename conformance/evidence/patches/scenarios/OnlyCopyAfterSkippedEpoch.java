import harness.Network.Hold;
import harness.Topic;

/**
 * Broker 1 misses the epoch in which broker 2 led, although broker 2 has truncated nothing and its position is right.
 */
public final class OnlyCopyAfterSkippedEpoch extends OnlyCopy {
    @Override
    protected void run() throws Exception {
        Topic topic = start(1);
        cluster.holdMetadata(1);
        topic.lead(2, 1);
        topic.lead(1, 2);
        Hold fetches = cluster.holdFetches(2);
        cluster.releaseMetadata(1);
        cluster.awaitMetadata();
        say("broker 1 has skipped an epoch, and has had no fetch since", topic);
        cluster.stop(1);
        fetches.drop();
        replaceFirstDisk(topic);
        report(topic);
    }
}
