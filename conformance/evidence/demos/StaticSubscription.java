import groups.GroupScenario;
import harness.Cluster;
import harness.Wait;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/** A static member restarts with another subscription, and the group goes on with the old one. The controls restart a dynamic member. */
public final class StaticSubscription extends GroupScenario {
    private static final Map<String, String> STATIC = Map.of("group.instance.id", "a");

    @Override
    protected void run() throws Exception {
        cluster.set("group.initial.rebalance.delay.ms", 0);
        start(1);
        var owned = addTopic("classic-control", Map.of(), false);
        control(owned.contains(U0), "a dynamic classic member that adds topic u owns " + owned);
        owned = addTopic("classic", STATIC, false);
        bug(!owned.contains(U0), "a static one owns " + owned);
        owned = addTopic("classic-removed", STATIC, true);
        workaround(owned.contains(U0), "a static one that was removed first owns " + owned);

        if (Cluster.isKafka4()) {
            owned = dropPattern("pattern-control", Map.of());
            control(owned.size() == 2, "after a dynamic member has replaced the pattern t by topic u, its neighbour owns " + owned);
            owned = dropPattern("pattern", STATIC);
            bug(owned.size() < 2, "after a static one has, its neighbour owns " + owned);
        }
    }

    private Set<TopicPartition> addTopic(String group, Map<String, String> settings, boolean removesMember) throws Exception {
        try (var old = member(group, CLASSIC, settings, "t")) {
            awaitEach(2, old);
        }
        if (removesMember) {
            cluster.admin().removeMembersFromConsumerGroup(group, new RemoveMembersFromConsumerGroupOptions()).all().get();
        }
        var successor = member(group, CLASSIC, settings, "t", "u");
        Wait.until("the assignment", () -> poll(successor) >= 2);
        Wait.within(2 * SESSION_SECONDS, () -> poll(successor) == 3);
        return successor.assignment();
    }

    /** Returns the partitions of a neighbour that subscribes to t. */
    private Set<TopicPartition> dropPattern(String group, Map<String, String> settings) throws Exception {
        var neighbour = member(group, CONSUMER, Map.of(), "t");
        try (var old = consumer(group, CONSUMER, settings)) {
            subscribeToPattern(old, "t");
            awaitEach(1, old, neighbour);
        }
        var successor = member(group, CONSUMER, settings, "u");
        Wait.until("the assignment", () -> poll(successor, neighbour) > 0 && successor.assignment().contains(U0));
        Wait.within(2 * SESSION_SECONDS, () -> poll(successor) > 0 && poll(neighbour) == 2);
        return neighbour.assignment();
    }

    /** Uses reflection, because Kafka 3.9 lacks the class. */
    private static void subscribeToPattern(KafkaConsumer<?, ?> consumer, String pattern) throws ReflectiveOperationException {
        Class<?> type = Class.forName("org.apache.kafka.clients.consumer.SubscriptionPattern");
        KafkaConsumer.class.getMethod("subscribe", type).invoke(consumer, type.getConstructor(String.class).newInstance(pattern));
    }
}
