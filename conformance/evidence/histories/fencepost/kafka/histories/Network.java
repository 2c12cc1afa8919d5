package fencepost.kafka.histories;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;

/** Carries requests to the broker, and responses back to the clients that still wait for them. */
final class Network {
    /** What happens to a request. */
    enum Fate { ARRIVES, DELAYED, DELAYED_PAST_TIMEOUT, RESPONSE_LOST }

    private final Broker broker;
    private final MemberChecks checks;
    private final Journal journal;
    private String groupType = "no";
    private long exchanges;
    private long changes;

    Network(Broker broker, MemberChecks checks, Journal journal) {
        this.broker = broker;
        this.checks = checks;
        this.journal = journal;
    }

    /** The number of responses so far. */
    long exchanges() {
        return exchanges;
    }

    /** The number of those that were more than an idle heartbeat's. */
    long changes() {
        return changes;
    }

    /** Sends a request of the seat's client. Nothing happens if the request is null. */
    void send(Seat seat, Client.Request request, Fate fate) {
        if (request == null) {
            return;
        }
        Client client = seat.client;
        seat.disturbed |= fate != Fate.ARRIVES;
        if (fate == Fate.DELAYED || fate == Fate.DELAYED_PAST_TIMEOUT) {
            journal.note(() -> client.name + " sends " + request.text().get() + ", which is delayed");
            seat.network.add(new Seat.Delayed(client, request));
        }
        if (client.pending == request && (fate == Fate.DELAYED_PAST_TIMEOUT || fate == Fate.RESPONSE_LOST)) {
            client.timedOut();
        }
        if (fate == Fate.ARRIVES || fate == Fate.RESPONSE_LOST) {
            arrive(seat, client, request, client.name + " sends ", fate == Fate.RESPONSE_LOST ? ", which is lost" : "");
        }
    }

    void deliver(Seat seat, Seat.Delayed delayed) {
        seat.network.remove(delayed);
        boolean awaited = delayed.sender() == seat.client && seat.client.pending == delayed.request();
        arrive(seat, delayed.sender(), delayed.request(), delayed.sender().name + (awaited ? "'s delayed " : "'s late "), awaited ? "" : ", which nobody reads");
    }

    /** Sends a request that belongs to no member, and returns its response. */
    CompletableFuture<Client.Response> send(String sender, Client.Request request) {
        return arrive(null, null, request, sender + " sends ", "");
    }

    private CompletableFuture<Client.Response> arrive(Seat seat, Client sender, Client.Request request, String prefix, String suffix) {
        CompletableFuture<Client.Response> future = request.send().apply(broker.service);
        boolean immediate = future.isDone();
        if (!immediate) {
            journal.note(() -> prefix + request.text().get());
        }
        future.whenComplete((response, thrown) -> {
            if (thrown != null) {
                journal.threw("exception", thrown);
                return;
            }
            exchanges++;
            if (!response.routine() || !immediate || !suffix.isEmpty()) {
                changes++;
                journal.note(() -> (immediate ? prefix + request.text().get() : "response to " + prefix.split("[' ]")[0] + "'s "
                    + request.text().get().replaceAll("\\(.*", "")) + " -> " + (response.error() == Errors.NONE ? response.text().get() : response.error()) + suffix);
            }
            if (response.error() == Errors.UNKNOWN_SERVER_ERROR) {
                journal.fail("exception: " + request.text().get().replaceAll("\\(.*", "") + " fails with UNKNOWN_SERVER_ERROR", request.text().get());
            }
            if (sender != null && seat.client == sender && sender.pending == request) {
                receive(seat, request, response);
            }
        }).exceptionally(thrown -> {
            journal.threw("exception", thrown);
            return null;
        });
        noteGroupType();
        return future;
    }

    private void receive(Seat seat, Client.Request request, Client.Response response) {
        seat.client.pending = null;
        checks.receive(seat, request, response);
        if (seat.client.fatal == null) {
            checks.ownershipChanged(seat);
        } else {
            seat.instanceTaken |= seat.client.instanceId != null;
            seat.client = null;
        }
    }

    void noteGroupType() {
        String before = groupType;
        if (broker.isHealthy() && !checks.groupType().equals(before)) {
            groupType = checks.groupType();
            if (!before.equals("no")) {
                journal.note(() -> "the " + before + " group " + (groupType.equals("no") ? "is removed" : "becomes a " + groupType + " group"));
            }
        }
    }
}
