import gaps.Logs;
import harness.Scenario;
import harness.Topic;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A crash restores deleted records, but not their leader epochs. See docs/protocols/gaps.md. */
public final class CrashForgetsLogStart extends Scenario {
    @Override
    protected void run() throws Exception {
        cluster.set("log.flush.start.offset.checkpoint.interval.ms", 600_000);
        cluster.start(1, 2);
        Topic bug = cluster.createTopic("bug", Map.of(), 1, 2);
        Topic control = cluster.createTopic("control", Map.of(), 1, 2);
        List<Topic> both = List.of(bug, control);
        for (Topic topic : both) {
            topic.write("a", "acknowledged");
        }
        cluster.network.cutOff(1);
        for (Topic topic : both) {
            topic.writeToLeader("x", "unreplicated");
        }
        cluster.stop(1);
        for (Topic topic : both) {
            topic.write("x", "acknowledged");
            topic.write("y", "acknowledged");
        }
        bug.deleteRecords(2);
        say("the brokers differ at offset 1; DeleteRecords has moved the log start of bug to 2", bug);

        // The harness's crash still writes the checkpoint. A killed process would have left the file as it is now.
        Path checkpoint = bug.log(2).orElseThrow().folder().resolveSibling("log-start-offset-checkpoint");
        byte[] beforeCrash = Files.readAllBytes(checkpoint);
        cluster.crash(2);
        Files.write(checkpoint, beforeCrash);
        cluster.start(2);
        Map<String, String> served = Logs.values(bug);
        Map<String, String> controlServed = Logs.values(control);
        cluster.start(1);
        for (Topic topic : both) {
            topic.lead(1, 2);
        }
        say("broker 2 has crashed and led again; broker 1 has joined the ISR, and leads now", bug);
        bug(!served.equals(Logs.values(bug)), "broker 2 served " + served + ", and broker 1 serves " + Logs.values(bug));
        control(controlServed.equals(Logs.values(control)), "both brokers serve " + controlServed);
        bug.deleteRecords(2);
        served = Logs.values(bug);
        bug.lead(2, 1);
        workaround(served.equals(Logs.values(bug)) && !served.containsKey("x"), "after a second DeleteRecords, broker 1 serves " + served);
    }
}
