import groups.GroupScenario;
import harness.Wait;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.common.TopicPartition;

/** A member changes its pattern to one that matches no topic, and nobody gets its partition. In the control, the pattern matches. */
public final class EmptyPattern extends GroupScenario {
    @Override
    protected void run() throws Exception {
        start(1);
        var owned = changePattern("control", "u", false);
        control(owned.size() == 2, "after a change to the pattern u, the members own " + owned);
        owned = changePattern("empty", "future-.*", false);
        bug(owned.size() < 2, "after a change to future-.*, they own " + owned + ", and the group is " + describe("empty").groupState());
        owned = changePattern("unsubscribed", "no-such-.*", true);
        workaround(owned.size() == 2, "if the member unsubscribes first, they own " + owned);
    }

    private Set<TopicPartition> changePattern(String group, String pattern, boolean unsubscribes) throws Exception {
        var other = member(group, CONSUMER, Map.of(), "t");
        var changing = consumer(group, CONSUMER, Map.of());
        changing.subscribe(new SubscriptionPattern("t"));
        awaitEach(1, other, changing);
        if (unsubscribes) {
            changing.unsubscribe();
        }
        changing.subscribe(new SubscriptionPattern(pattern));
        Wait.within(4 * SESSION_SECONDS, () -> poll(changing) >= 0 && poll(other) == 2);
        // Before Kafka 4.2, the member keeps its partition instead.
        Set<TopicPartition> owned = new HashSet<>(other.assignment());
        changing.assignment().stream().filter(each -> each.topic().equals("t")).forEach(owned::add);
        return owned;
    }
}
