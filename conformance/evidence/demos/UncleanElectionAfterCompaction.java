import gaps.Logs;
import harness.Scenario;
import harness.Topic;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A truncation removes the record for which the cleaner has removed an older value. See docs/protocols/gaps.md. */
public final class UncleanElectionAfterCompaction extends Scenario {
    @Override
    protected void run() throws Exception {
        cluster.start(1, 2);
        Topic bug = cluster.createTopic("bug", Logs.compacted(1, 0), 1, 2);
        Topic control = cluster.createTopic("control", Logs.compacted(1, 86_400_000), 1, 2);
        Topic plain = cluster.createTopic("plain", Map.of(), 1, 2);
        Topic clean = cluster.createTopic("clean", Logs.compacted(1, 0), 1, 2);
        List<Topic> unclean = List.of(bug, control, plain);
        clean.write("x", "old");
        for (Topic topic : unclean) {
            topic.set("unclean.leader.election.enable", true);
            topic.write("x", "old");
        }
        cluster.stop(2);
        Logs.writeUntilCleaned(0, "x", bug, control, plain, clean);
        Logs.writeUntilCleaned(0, "x", clean);
        Map<Topic, Map<String, String>> served = new HashMap<>(Map.of(clean, Logs.values(clean)));
        cluster.stop(1);
        cluster.start(2);
        for (Topic topic : unclean) {
            topic.await("an unclean election", state -> state.leader() == 2);
            topic.write("y", "new");
            served.put(topic, Logs.values(topic));
        }
        say("broker 1 had cleaned x=old away; broker 2 has only that value, and is elected uncleanly", bug);

        cluster.start(1);
        for (Topic topic : unclean) {
            topic.lead(1, 2);
        }
        say("broker 1 has joined the ISR, and leads again", bug);
        bug(!served.get(bug).equals(Logs.values(bug)), "broker 2 served " + served.get(bug) + ", and broker 1 serves " + Logs.values(bug));
        control(served.get(control).equals(Logs.values(control)), "both brokers serve " + served.get(control));
        workaround(served.get(control).equals(Logs.values(control)), "the control");
        ruledOut("cleanup.policy lacks compact", served.get(plain).equals(Logs.values(plain)), "broker 1 serves " + Logs.values(plain));
        clean.lead(2, 1);
        ruledOut("unclean.leader.election.enable is false", served.get(clean).equals(Logs.values(clean)), "broker 2 serves " + Logs.values(clean));
    }
}
