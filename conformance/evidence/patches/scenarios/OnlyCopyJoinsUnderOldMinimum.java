import harness.Network.Hold;
import harness.Topic;

/**
 * The minimum ISR changes while the leader proposes broker 2 for the ISR.
 */
public final class OnlyCopyJoinsUnderOldMinimum extends OnlyCopy {
    @Override
    protected void run() throws Exception {
        Topic topic = start(1);
        Hold proposal = holdRejoin();
        topic.set("min.insync.replicas", 2);
        deliverLast(proposal, topic);
        replaceFirstDisk(topic);
        report(topic);
    }
}
