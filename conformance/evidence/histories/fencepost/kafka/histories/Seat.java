package fencepost.kafka.histories;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** A client's place in the group. It outlives the processes that run there. */
final class Seat {
    /** A request that is still in the network. */
    record Delayed(Client sender, Client.Request request) {
    }

    final String name;
    final List<Delayed> network = new ArrayList<>();
    /** When the running client obtained each of its partitions. */
    final Map<TopicPartition, Long> ownedSince = new HashMap<>();
    /** Null if no process is running. */
    Client client;
    int starts;
    /** True if a fault may have cost a client its membership. */
    boolean disturbed;
    /** True if an earlier process may still hold the instance id. */
    boolean instanceTaken;

    Seat(int index) {
        name = String.valueOf((char) ('a' + index));
    }

    List<TopicPartition> owned() {
        return ownedSince.keySet().stream().sorted(Comparator.comparing(TopicPartition::topic).thenComparing(TopicPartition::partition)).toList();
    }

    boolean isSubscribed() {
        return client != null && !client.topics.isEmpty();
    }
}
