package fencepost.kafka.histories;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;

/** Delays a commit of every owner until its partition has a new one. Randomly delayed commits rarely arrive at that moment. */
final class LateCommits {
    private record Commit(Client sender, int epoch, TopicPartition partition, Supplier<Client> newOwner, Client.Request request) {
    }

    private final MemberChecks members;
    private final Offsets offsets;
    private final Network network;
    private final List<Commit> delayed = new ArrayList<>();

    LateCommits(MemberChecks members, Offsets offsets, Network network) {
        this.members = members;
        this.offsets = offsets;
        this.network = network;
    }

    void afterPoll(Seat seat) {
        for (Commit commit : List.copyOf(delayed)) {
            if (commit.newOwner().get() != null) {
                delayed.remove(commit);
                network.send(commit.sender().name + ", from when it owned the partition,", commit.request());
            }
        }
        Client client = seat.client;
        if (client == null || client.epoch == 0) {
            return;
        }
        for (TopicPartition partition : seat.owned()) {
            if (delayed.stream().noneMatch(commit -> commit.sender() == client && commit.epoch() == client.epoch && commit.partition().equals(partition))) {
                Supplier<Client> newOwner = members.successor(seat, partition);
                delayed.add(new Commit(client, client.epoch, partition, newOwner, offsets.commit(client, partition, newOwner, null)));
            }
        }
    }
}
