import harness.Cluster;
import harness.Scenario;
import harness.Topic;
import harness.Wait;
import java.util.Map;
import java.util.concurrent.Future;

/** DeleteRecords succeeds without an ELR member, which is then elected. See docs/findings/deleted-records-return.md. */
public final class DeletedRecordsReturn extends Scenario {
    private static final String MINIMUM = "min.insync.replicas";

    @Override
    protected void run() throws Exception {
        cluster.start(1, 2, 3);
        cluster.setFeature(Cluster.ELR, 1);
        Topic bug = cluster.createTopic("bug", Map.of(MINIMUM, 2), 1, 2, 3);
        Topic control = cluster.createTopic("control", Map.of(MINIMUM, 2), 1, 2, 3);
        bug.write(1000);
        control.write(1000);
        cluster.stop(3);
        control.deleteRecords(1000);
        cluster.stop(2);
        Future<Long> deletion = Wait.inBackground(() -> bug.deleteRecords(1000));
        Wait.until("the deletion on the leader", () -> bug.log(1).orElseThrow().startOffset() == 1000);
        boolean isConfirmed = Wait.within(10, deletion::isDone) && deletion.get() == 1000;
        say("DeleteRecords " + (isConfirmed ? "has succeeded" : "waits") + "; in the control, it ran before broker 2 stopped", bug);

        cluster.stop(1);
        cluster.start(2, 3);
        say("broker 1 has shut down cleanly, and the others are back", bug);
        if (bug.state().leader() < 0) {
            // Without ELR, only the last leader can be elected.
            cluster.start(1);
        }
        int served = bug.read().size();
        bug(isConfirmed && served > 0, "a consumer reads " + served + " records, whose deletion was "
                + (isConfirmed ? "confirmed" : "not confirmed"));
        served = control.read().size();
        control(served == 0, "a consumer reads " + served + " records");
        bug.deleteRecords(1000);
        served = bug.read().size();
        workaround(served == 0, "after a second DeleteRecords, a consumer reads " + served + " records");
    }
}
