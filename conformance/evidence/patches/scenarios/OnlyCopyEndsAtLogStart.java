import harness.Topic;

/**
 * DeleteRecords moves the log start offset to the end of the log of broker 2, which has not diverged.
 */
public final class OnlyCopyEndsAtLogStart extends OnlyCopy {
    @Override
    protected void run() throws Exception {
        Topic topic = start(1);
        cluster.stop(2);
        topic.deleteRecords(1000);
        // This object counts only the later records.
        Topic rest = new Topic(cluster, topic.name(), 0);
        rest.write(1000);
        cluster.start(2);
        rest.awaitIsr(1, 2);
        replaceFirstDisk(rest);
        report(rest);
    }
}
