import harness.Topic;
import harness.Wait;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;
import tiering.Store;
import tiering.TieringScenario;

/**
 * A new replica cannot reach the object store. Before it can, the leader changes, or the replica restarts. It later leads. In the
 * control, the store recovers first. See docs/findings/interrupted-bootstrap.md.
 */
public final class InterruptedBootstrap extends TieringScenario {
    @Override
    protected void steps() throws Exception {
        Topic election = tiered("election", 1, 2);
        Topic restart = tiered("restart", 1, 2);
        Topic control = tiered("control", 1, 2);
        Topic workaround = tiered("workaround", 1, 2);
        List<Topic> topics = List.of(election, restart, control, workaround);
        for (Topic topic : topics) {
            write(topic, 30);
            topic.lead(2, 1);
            write(topic, 15);
        }
        for (Topic topic : topics) {
            expireLocally(topic, 40, 1, 2);
            addReplicaWithoutStore(topic);
        }
        say("broker 3 is being added, and its downloads have failed", election, restart, control, workaround);

        workaround.cancelReassignment();
        Wait.until("the removal of the replica", () -> workaround.log(3).isEmpty());
        Store.recover(control.name());
        control.awaitIsr(1, 2, 3);
        for (Topic topic : List.of(election, control)) {
            // Topic#lead would wait for the reassignment, which cannot complete without the bug.
            topic.reassign(1, 2, 3);
            topic.electPreferred();
        }
        Wait.within(15, () -> election.state().isr().contains(3));
        say("broker 1 leads two topics, and the store has recovered only for the control", election, control);
        cluster.stop(3);
        topics.forEach(topic -> Store.recover(topic.name()));
        cluster.start(3);

        for (Topic topic : List.of(election, restart, control)) {
            topic.awaitIsr(1, 2, 3);
            say("broker 3 is in the ISR of " + topic.name() + " with the epochs " + epochs(topic, 3));
            topic.lead(3, 1, 2);
        }
        Wait.within(15, () -> List.of(election, restart).stream().noneMatch(topic -> Store.segments(topic.name()).contains("20-29")));
        judge(control, election, restart);

        workaround.lead(2, 3, 1);
        workaround.awaitIsr(1, 2, 3);
        cluster.crash(2);
        say("the workaround's replica was added again, and its leader has crashed", workaround);
        Wait.within(5, () -> !Store.segments(workaround.name()).contains("20-29"));
        workaround(read(workaround));
    }

    private static void addReplicaWithoutStore(Topic topic) throws Exception {
        AtomicInteger failures = new AtomicInteger();
        Store.inject(topic.name(), (broker, call) -> {
            if (broker == 3) {
                failures.incrementAndGet();
                throw new RemoteStorageException("503 Service Unavailable");
            }
        });
        topic.reassign(2, 1, 3);
        Wait.until("a failed download", () -> failures.get() > 0);
    }
}
