package fencepost.kafka.replication;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import fencepost.kafka.Reply;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.record.*;
import org.apache.kafka.common.record.internal.*;

/**
 * The operations {@code send}, {@code receive} and {@code inspect}, in which the replayer carries messages that it does not
 * read. It gets only the number of each message.
 */
final class Network {
    /**
     * A fetcher's request, or the response to one.
     *
     * @param request the name under which the fetcher waits for the response
     */
    private record Message(String request, boolean isResponse, JsonNode content, MemoryRecords records) {
    }

    private final BrokerNames names;
    private final List<Message> messages = new ArrayList<>();

    Network(BrokerNames names) {
        this.names = names;
    }

    /** The broker's earlier request to this peer times out, and its fetcher runs. */
    Reply send(Broker broker, String peer) {
        for (FetcherLink link : broker.links()) {
            if (link.leaderId() != names.id(peer)) {
                continue;
            }
            while (link.outstanding() != null) {
                link.fail();
            }
            link.setDelay(null);
            while (link.isReady()) {
                link.run();
            }
            if (link.outstanding() != null) {
                return show(broker, request(link));
            }
        }
        return inspect(broker);
    }

    /** A leader responds at once, even if it has no new record. A follower ignores a response that it does not wait for. */
    Reply receive(Broker broker, ServedRequests served, JsonNode received) {
        Message message = messages.get(received.get("message").asInt());
        if (!message.isResponse()) {
            return show(broker, respond(served, names.id(received.get("from").asText()), message));
        }
        for (FetcherLink link : broker.links()) {
            if (message.request().equals(link.label())) {
                link.answer(Messages.response(link.outstanding(), message.content(), message.records()));
                // After a range error, the same round of the fetcher goes on to look up offsets.
                return show(broker, link.outstanding() == null ? null : request(link));
            }
        }
        return inspect(broker);
    }

    Reply inspect(Broker broker) {
        return show(broker, null);
    }

    private Message request(FetcherLink link) {
        link.setLabel("network-" + messages.size());
        return new Message(link.label(), false, Messages.request(names.name(link.leaderId()), link.outstanding()), null);
    }

    private static Message respond(ServedRequests served, int follower, Message message) {
        JsonNode request = message.content();
        ObjectNode response = JsonNodeFactory.instance.objectNode();
        MemoryRecords records = null;
        if (request.has("fetch")) {
            ServedRequests.Fetched fetched = served.fetch(follower, request.get("fetch"), null);
            response.set("fetch_reply", fetched.reply());
            records = fetched.records();
        } else if (request.has("list_offsets")) {
            response.set("list_offsets_reply", body(served.listOffsets(request.get("list_offsets"), follower)));
        } else {
            response.set("offset_for_leader_epoch_reply", body(served.offsetForLeaderEpoch(request.get("offset_for_leader_epoch"))));
        }
        return new Message(message.request(), true, response, records);
    }

    private static ObjectNode body(Reply reply) {
        return reply.error() == null ? reply.answer() : JsonNodeFactory.instance.objectNode().put("error", reply.error());
    }

    private Reply show(Broker broker, Message sent) {
        broker.settle();
        broker.takeTruncationsBelow();
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        JsonNode view = ReplicaView.of(broker, names);
        answer.set("records", view.get("log"));
        answer.set("high_watermark", view.get("high_watermark"));
        if (sent != null) {
            answer.put("message", messages.size());
            messages.add(sent);
        }
        return Reply.of(answer);
    }
}
