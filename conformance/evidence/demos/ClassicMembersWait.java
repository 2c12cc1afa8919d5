import groups.GroupScenario;
import harness.Wait;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/**
 * The last member with the consumer protocol leaves a group that cannot be downgraded, and the classic members never take its partition.
 * First the group is larger than group.max.size, and then the migration policy forbids the downgrade.
 * In the first control the group is small enough, and in the second a member with the consumer protocol stays.
 */
public final class ClassicMembersWait extends GroupScenario {
    private static final int PATIENCE_SECONDS = 3 * SESSION_SECONDS;

    @Override
    protected void run() throws Exception {
        cluster.set("group.initial.rebalance.delay.ms", 0);
        cluster.set("group.max.size", 1);
        start(1);
        say("the broker has the default migration policy, and group.max.size=1");
        reportControl(new Group("small", List.of("t"), CLASSIC));
        reportStall(new Group("large", List.of("t", "u"), CLASSIC, CLASSIC));

        cluster.stop(1);
        cluster.set("group.max.size", Integer.MAX_VALUE);
        cluster.set("group.consumer.migration.policy", "upgrade");
        cluster.start(1);
        say("the broker has the migration policy upgrade, and the default group.max.size");
        reportControl(new Group("mixed", List.of("t"), CONSUMER));
        reportStall(new Group("classic", List.of("t"), CLASSIC));
    }

    private void reportControl(Group group) throws Exception {
        control(group.ownsAllWithin(PATIENCE_SECONDS), group.summary());
        group.close();
    }

    private void reportStall(Group group) throws Exception {
        bug(!group.ownsAllWithin(PATIENCE_SECONDS), group.summary());
        group.join(CLASSIC);
        workaround(group.ownsAllWithin(PATIENCE_SECONDS), "after another member has joined, " + group.summary());
        group.close();
    }

    /** The members that stay after one with the consumer protocol has left. Until then, each member had one partition. */
    private final class Group {
        private final String name;
        private final List<String> topics;
        private final int partitions;
        private final List<KafkaConsumer<String, String>> members = new ArrayList<>();

        Group(String name, List<String> topics, String... protocols) throws Exception {
            this.name = name;
            this.topics = topics;
            partitions = protocols.length + 1;
            join(CONSUMER);
            awaitEach(partitions, all());
            for (String protocol : protocols) {
                join(protocol);
            }
            awaitEach(1, all());
            Wait.until("a stable group", () -> poll(all()) == partitions && describe(name).groupState().toString().equals("Stable"));
            members.remove(0).close();
            Wait.until("the member's departure", () -> describe(name).members().size() == members.size());
            say("a member with the consumer protocol has left group " + name + "; the others use " + List.of(protocols));
        }

        void join(String protocol) {
            Map<String, ?> settings = protocol.equals(CLASSIC) ? Map.of("session.timeout.ms", SESSION_SECONDS * 1000) : Map.of();
            members.add(member(name, protocol, settings, topics.toArray(String[]::new)));
        }

        boolean ownsAllWithin(int seconds) throws Exception {
            return Wait.within(seconds, () -> poll(all()) == partitions);
        }

        String summary() throws Exception {
            int owned = members.stream().mapToInt(member -> member.assignment().size()).sum();
            var group = describe(name);
            return "the members of group %s own %d of %d partitions. Its type is %s, and its state is %s"
                    .formatted(name, owned, partitions, group.type(), group.groupState());
        }

        void close() {
            members.forEach(KafkaConsumer::close);
        }

        private KafkaConsumer<?, ?>[] all() {
            return members.toArray(KafkaConsumer<?, ?>[]::new);
        }
    }
}
