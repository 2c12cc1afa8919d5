package fencepost.kafka.histories;

import fencepost.kafka.ClusterMetadata;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** Judges the group by what its clients were told. */
final class MemberChecks {
    private final Setup setup;
    private final List<Seat> seats;
    private final Broker broker;
    private final ClusterMetadata cluster;
    private final Journal journal;
    private final Set<String> protocols = new HashSet<>();
    /** A classic client cannot tell a recreated topic from its predecessor, so ownership of it is not compared. */
    private final Set<String> deletedTopics = new HashSet<>();
    private long grants;

    MemberChecks(Setup setup, List<Seat> seats, Broker broker, ClusterMetadata cluster, Journal journal) {
        this.setup = setup;
        this.seats = seats;
        this.broker = broker;
        this.cluster = cluster;
        this.journal = journal;
    }

    void started(Client client) {
        protocols.add(client.protocol());
    }

    void topicDeleted(String topic) {
        deletedTopics.add(topic);
    }

    /** Applies a response to the seat's client. An eviction or a fatal error needs a reason, and an epoch must not fall. */
    void receive(Seat seat, Client.Request request, Client.Response response) {
        Client client = seat.client;
        int epoch = client.epoch;
        int evictions = client.evictions;
        response.apply().run();
        boolean classic = client instanceof ClassicClient;
        if (client.fatal != null && !isJustified(seat, epoch == 0)) {
            journal.fail("member: " + request.text().get().replaceAll("\\(.*", "") + " fails with the fatal error " + client.fatal, client.name + " stops");
        } else if (client.evictions > evictions && !seat.disturbed && !classic) {
            journal.fail("member: a healthy member is evicted (" + client.protocol() + ")", client.name + " gets " + response.error());
        } else if (client.epoch > 0 && client.epoch < epoch && !classic) {
            journal.fail("member: the member epoch falls (" + client.protocol() + ")", client.name + " goes from " + epoch + " to " + client.epoch);
        }
    }

    private boolean isJustified(Seat seat, boolean joining) {
        Client client = seat.client;
        return switch (client.fatal) {
            case GROUP_MAX_SIZE_REACHED -> setup.has(Setup.Option.TWO_MEMBERS_AT_MOST)
                && (joining || seat.disturbed || client instanceof ClassicClient);
            // Streams members cannot share a group with consumers.
            case INCONSISTENT_GROUP_PROTOCOL, GROUP_ID_NOT_FOUND -> protocols.contains("streams") && protocols.size() > 1
                && (joining || seat.disturbed || client instanceof ClassicClient);
            case UNRELEASED_INSTANCE_ID -> seat.instanceTaken || seat.disturbed && seat.starts > 1;
            case FENCED_INSTANCE_ID -> seat.disturbed && seat.starts > 1;
            // Not every release has static streams members.
            case INVALID_REQUEST -> client instanceof StreamsClient && client.instanceId != null && joining;
            default -> false;
        };
    }

    /** Notes the client's new partitions. No other member of the group may still be consuming them. */
    void ownershipChanged(Seat seat) {
        Set<TopicPartition> owned = seat.client.owned();
        seat.ownedSince.keySet().retainAll(owned);
        for (TopicPartition partition : owned) {
            if (seat.ownedSince.containsKey(partition)) {
                continue;
            }
            boolean comparable = !deletedTopics.contains(partition.topic());
            seat.ownedSince.put(partition, comparable ? ++grants : 0);
            for (Seat other : seats) {
                if (comparable && other != seat && other.client != null && other.client.owned().contains(partition) && isCurrent(seat) && isCurrent(other)) {
                    journal.fail("member: two members consume one partition (" + groupType() + " group)",
                        seat.client.name + " takes " + partition + ", which " + other.client.name + " has not released");
                }
            }
        }
    }

    /** Finds another client that has obtained the partition since this seat's client did. */
    Supplier<Client> successor(Seat seat, TopicPartition partition) {
        Client owner = seat.client;
        long since = seat.ownedSince.get(partition);
        return () -> seats.stream()
            .filter(other -> other.client != null && other.client != owner && other.ownedSince.getOrDefault(partition, 0L) > since)
            .map(other -> other.client).findFirst().orElse(null);
    }

    /** False for a client that has been evicted, but has not learned it yet. Its commits are checked instead. */
    private boolean isCurrent(Seat seat) {
        return seat.client.epoch > 0 && broker.members().containsKey(seat.client.memberId);
    }

    /** Returns null if the clients' state is final, and otherwise what is wrong with it. */
    Journal.Failure unsettled() {
        Map<TopicPartition, Client> owners = new HashMap<>();
        List<Client> clients = seats.stream().filter(Seat::isSubscribed).map(seat -> seat.client).toList();
        for (Client client : clients) {
            if (client.epoch == 0) {
                return unsettled("a client cannot join", client.name + " has no epoch");
            }
            for (TopicPartition partition : client.owned()) {
                if (!client.topics.contains(partition.topic())) {
                    return unsettled("a member consumes a topic that it did not subscribe to", client.name + " has " + partition);
                }
                if (cluster.topic(partition.topic()) != null && owners.put(partition, client) != null) {
                    return unsettled("a partition has two consumers", partition.toString());
                }
            }
        }
        for (Client client : clients) {
            for (String topic : client.topics) {
                for (int index = 0; cluster.topic(topic) != null && index < cluster.topic(topic).partitions(); index++) {
                    if (!owners.containsKey(new TopicPartition(topic, index))) {
                        return unsettled("a partition has no consumer", client.name + " subscribes to " + topic + ", but nobody consumes " + topic + "-" + index);
                    }
                }
            }
        }
        Set<String> running = clients.stream().map(client -> client.memberId).collect(Collectors.toSet());
        if (!broker.members().keySet().equals(running)) {
            return unsettled("the members are not the running clients", "the members are " + Client.sorted(broker.members().keySet()));
        }
        String state = broker.group() == null ? "Empty" : broker.group().stateAsString();
        return state.equals("Stable") || state.equals("Empty") ? null : unsettled("the group stays " + state, "all clients are idle");
    }

    Journal.Failure unsettled(String kind, String detail) {
        return new Journal.Failure("convergence: " + kind + " (" + groupType() + " group)", detail);
    }

    String groupType() {
        return broker.group() == null ? "no" : broker.group().type().toString().toLowerCase(Locale.ROOT);
    }
}
