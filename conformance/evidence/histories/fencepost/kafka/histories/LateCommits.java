package fencepost.kafka.histories;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;

/**
 * Delays a commit of every owner until its partition has a new one, and another until it has returned from there. Randomly
 * delayed commits rarely arrive at those moments.
 */
final class LateCommits {
    private static final class Commit {
        Client sender;
        int epoch;
        TopicPartition partition;
        Supplier<Client> successor;
        /** Null until the partition has moved. */
        Client newOwner;
        Client.Request afterMove;
        Client.Request afterReturn;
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
            if (commit.newOwner == null) {
                commit.newOwner = commit.successor.get();
                if (commit.newOwner != null) {
                    network.send(commit.sender.name + ", from when it owned the partition,", commit.afterMove);
                }
            } else if (seat.client == commit.sender && seat.client.epoch != commit.epoch && seat.owned().contains(commit.partition)) {
                delayed.remove(commit);
                network.send(commit.sender.name + ", from before it lost the partition,", commit.afterReturn);
            }
        }
        Client client = seat.client;
        if (client == null || client.epoch == 0) {
            return;
        }
        for (TopicPartition partition : seat.owned()) {
            if (delayed.stream().noneMatch(commit -> commit.sender == client && commit.epoch == client.epoch && commit.partition.equals(partition))) {
                Commit commit = new Commit();
                commit.sender = client;
                commit.epoch = client.epoch;
                commit.partition = partition;
                commit.successor = members.successor(seat, partition);
                commit.afterMove = offsets.commit(client, partition, commit.successor, null);
                commit.afterReturn = offsets.commit(client, partition, () -> commit.newOwner, null);
                delayed.add(commit);
            }
        }
    }
}
