package fencepost.kafka.replication;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import fencepost.kafka.Outcome;
import fencepost.kafka.Reply;
import fencepost.kafka.Skipped;
import fencepost.kafka.Trace;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.controller.ControllerSteps;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * One trace of the protocol {@code replication} on Kafka's brokers: what each operation does.
 *
 * <p>The operations are those of fencepost's vocabulary, in its JSON form; docs/protocols/replication.md says what each
 * is.
 */
public final class ReplicationTrace implements Trace {
    private static final int A_CLIENT = -1;
    private static final String CONTROLLER = "controller";

    private final JsonNode configure;
    private final Path logs;
    private final BrokerNames names;
    private final ControllerSteps controller;
    private final Network network;
    private final Map<String, Place> places = new LinkedHashMap<>();
    private final Mailbox mailbox = new Mailbox();

    /** A broker, and the requests that it has to answer. */
    private record Place(String name, Broker broker, ServedRequests served) {
    }

    /** A trace whose brokers' directories lie below a directory. */
    public ReplicationTrace(JsonNode configure, Path logs) {
        if (configure.has("rules") || configure.has("old_message_format")) {
            throw new Skipped("brokers of another release, or formats before 0.11");
        }
        this.configure = configure;
        this.logs = logs;
        names = new BrokerNames(configure.path("brokers"));
        controller = new ControllerSteps(configure);
        network = new Network(names);
    }

    /** Brokers take time to start, and a trace about the controller needs none. */
    private void startBrokers() {
        if (!places.isEmpty()) {
            return;
        }
        BrokerTier.Remote remote = configure.has("tiered_storage") ? new BrokerTier.Remote(configure.get("tiered_storage")) : null;
        for (String name : names.all()) {
            Broker broker = new Broker(names.id(name), logs.resolve("broker-" + name), names, configure.path("min_isr").asInt(),
                remote == null ? null : new BrokerTier(remote));
            places.put(name, new Place(name, broker, new ServedRequests(broker)));
        }
    }

    @Override
    public ObjectNode observe(String any) {
        startBrokers();
        ObjectNode state = JsonNodeFactory.instance.objectNode();
        if (controller.state() != null) {
            state.set(CONTROLLER, controller.state());
        }
        places.forEach((name, place) ->
            state.set(name, place.broker().isUp() ? ReplicaView.of(place.broker(), names) : null));
        places.forEach((name, place) -> {
            if (place.broker().tier() != null && place.broker().isUp() && place.broker().partition().isPresent()) {
                state.withObjectProperty("tiered storage").set(name, TieringOperations.state(place.broker()));
            }
        });
        return state;
    }

    @Override
    public void close() {
        places.values().forEach(place -> place.broker().close());
    }

    @Override
    public Outcome step(JsonNode operation, String broker) {
        return step(operation, broker, null);
    }

    @Override
    public Outcome step(JsonNode operation, String broker, JsonNode message) {
        if (CONTROLLER.equals(broker) && !operation.has("at")) {
            return control(operation, message);
        }
        startBrokers();
        if (operation.has("replicate")) {
            replicate(operation.get("replicate"));
            return Outcome.NOTHING;
        }
        if (operation.has("at")) {
            return setUp(operation);
        }
        Place place = place(broker);
        if (operation.has("gaps")) {
            return Outcome.answered(wholeCluster().apply(broker, operation.get("gaps")));
        }
        if (operation.has("send")) {
            return Outcome.answered(network.send(place.broker(), operation.get("send").asText()));
        }
        if (operation.has("receive")) {
            return Outcome.answered(network.receive(place.broker(), place.served(), operation.get("receive")));
        }
        if (operation.has("inspect")) {
            return Outcome.answered(network.inspect(place.broker()));
        }
        Reply reply = operate(place, operation, message);
        return outcome(place, reply);
    }

    private GapOperations wholeCluster() {
        Map<String, Broker> brokers = new LinkedHashMap<>();
        places.forEach((name, each) -> brokers.put(name, each.broker()));
        return new GapOperations(names, brokers);
    }

    private Outcome control(JsonNode operation, JsonNode message) {
        Reply reply = controller.step(operation, message, (to, body) -> mailbox.reply(to, "alter_partition_reply", body, null));
        return new Outcome(reply, Map.of(), mailbox.takeReplies());
    }

    /** An input to each of the places; what is sent is lost. */
    private Outcome setUp(JsonNode setup) {
        JsonNode at = setup.get("at");
        Iterable<JsonNode> where = at.isArray() ? at : List.of(at);
        for (JsonNode name : where) {
            if (name.asText().equals(CONTROLLER)) {
                Outcome outcome = control(setup.get("do"), null);
                if (outcome.reply().error() != null) {
                    return outcome;
                }
                continue;
            }
            Place place = place(name.asText());
            Reply reply = operate(place, setup.get("do"), null);
            if (reply != null && reply.error() != null) {
                return Outcome.answered(reply);
            }
            outcome(place, reply);
            place.broker().links().stream().filter(link -> link.outstanding() != null).forEach(FetcherLink::fail);
        }
        return Outcome.NOTHING;
    }

    /** What came of a step: the broker does what it has to do, and what it sent or answered is gathered. */
    private Outcome outcome(Place place, Reply reply) {
        Broker broker = place.broker();
        if (!broker.isUp()) {
            place.served().forget();
            return Outcome.answered(reply);
        }
        broker.settle();
        Map<String, ObjectNode> sends = new LinkedHashMap<>();
        for (FetcherLink link : broker.links()) {
            while (link.isReady()) {
                link.run();
            }
            if (link.outstanding() != null && link.label() == null) {
                ObjectNode content = Messages.request(names.name(link.leaderId()), link.outstanding());
                link.setLabel(mailbox.send(content, null));
                sends.put(link.label(), content);
            }
        }
        ControllerChannel controller = broker.controller();
        if (controller.outstanding() != null && controller.label() == null) {
            ObjectNode content = Messages.proposal(controller.outstanding(), names);
            controller.setLabel(mailbox.send(content, null));
            sends.put(controller.label(), content);
        }
        sends.putAll(mailbox.takeReplies());
        Map<String, ObjectNode> completes = new LinkedHashMap<>();
        place.served().takeClientResponses().forEach((name, response) -> completes.put(name,
            response.error() == null ? response.answer() : error(response.error())));
        place.served().takeFetched().forEach((name, fetched) -> completes.put(name, mailbox.complete(name, fetched)));
        return new Outcome(reply != null ? reply : truncations(broker), completes, sends);
    }

    /** A step of a follower answers nothing but what it has cut below the high watermark; null where it has not. */
    private static Reply truncations(Broker broker) {
        List<ReplicaFetchers.Truncation> cuts = broker.takeTruncationsBelow();
        if (cuts.isEmpty()) {
            return null;
        }
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        ArrayNode written = answer.putArray("truncated_below_high_watermark");
        cuts.forEach(cut -> written.addObject().put("to", cut.to()).put("high_watermark", cut.highWatermark()));
        return Reply.of(answer);
    }

    private Reply operate(Place place, JsonNode operation, JsonNode message) {
        if (operation.size() != 1 || !operation.isObject()) {
            throw new IllegalArgumentException("an operation is a map of one entry");
        }
        Map.Entry<String, JsonNode> only = operation.fields().next();
        Broker broker = place.broker();
        JsonNode body = only.getValue();
        switch (only.getKey()) {
            case "metadata" -> {
                controller.adopt(body);
                broker.metadata(body);
            }
            case "produce" -> {
                return place.served().produce(body);
            }
            case "consume" -> {
                return place.served().consume(body);
            }
            case "await_records" -> {
                return place.served().awaitRecords(body.get("id").asText(), body.get("fetch"));
            }
            case "list_offsets" -> {
                return place.served().listOffsets(body, body.has("replica") ? names.id(body.get("replica").asText()) : A_CLIENT);
            }
            case "offset_for_leader_epoch" -> {
                return place.served().offsetForLeaderEpoch(body);
            }
            case "delete_records" -> {
                return place.served().deleteRecords(body.asLong());
            }
            case "tiering" -> {
                return new TieringOperations(wholeCluster(), place.name(), broker).apply(body);
            }
            case "follow" -> {
                return follow(place, body);
            }
            case "poll" -> broker.links().stream().filter(FetcherLink::isDelayed).forEach(link -> link.setDelay(null));
            case "deliver" -> deliver(place, body.asText(), message);
            case "fail" -> fail(place, message);
            case "expire" -> place.served().expire(body.asText());
            case "check_isr" -> broker.checkIsr();
            case "shrink_isr" -> broker.shrinkIsr();
            case "checkpoint" -> broker.checkpoint();
            case "alter_log_dirs" -> {
                Errors error = broker.alterLogDirs();
                return error == Errors.NONE ? null : Reply.of(error);
            }
            case "copy" -> broker.future().copy();
            case "disk_offline" -> broker.future().diskOffline();
            case "disk_online" -> broker.future().diskOnline();
            case "stop" -> broker.stop();
            case "crash" -> broker.crash();
            case "start" -> broker.start(body);
            default -> throw new Skipped("this driver has no operation `" + only.getKey() + "`");
        }
        return null;
    }

    private void deliver(Place place, String name, JsonNode message) {
        JsonNode content = message.get("content");
        String from = message.path("from").asText();
        String label = message.path("label").asText(null);
        if (content.has("fetch")) {
            ServedRequests.Fetched fetched = place.served().fetch(names.id(from), content.get("fetch"), name);
            if (fetched == null) {
                mailbox.park(name, from, label);
            } else {
                mailbox.reply(from, "fetch_reply", fetched.reply(), fetched.records());
            }
        } else if (content.has("list_offsets")) {
            Reply reply = place.served().listOffsets(content.get("list_offsets"), names.id(from));
            ObjectNode answer = reply.error() != null ? error(reply.error()) : reply.answer();
            answer.remove("epoch");
            mailbox.reply(from, "list_offsets_reply", answer, null);
        } else if (content.has("offset_for_leader_epoch")) {
            Reply reply = place.served().offsetForLeaderEpoch(content.get("offset_for_leader_epoch"));
            mailbox.reply(from, "offset_for_leader_epoch_reply",
                reply.error() != null ? error(reply.error()) : reply.answer(), null);
        } else {
            answer(place, message);
        }
    }

    /** The answer to a request of this broker arrives; if it was given up, or is of an earlier process, nothing happens. */
    private void answer(Place place, JsonNode message) {
        JsonNode content = message.get("content");
        String request = message.path("reply_to").asText(null);
        if (content.has("alter_partition_reply")) {
            ControllerChannel controller = place.broker().controller();
            if (controller.label() != null && Objects.equals(controller.label(), request)) {
                controller.answer(Messages.controllerResponse(content.get("alter_partition_reply"), names));
            }
            return;
        }
        for (FetcherLink link : place.broker().links()) {
            if (link.label() != null && Objects.equals(link.label(), request)) {
                link.answer(Messages.response(
                    link.outstanding(), content, mailbox.records(message.path("label").asText(null), request)));
                return;
            }
        }
    }

    private void fail(Place place, JsonNode message) {
        String label = message.path("label").asText(null);
        if (label == null) {
            throw new IllegalArgumentException("the request was not sent by this broker");
        }
        if (label.equals(place.broker().controller().label())) {
            place.broker().controller().resend();
        }
        place.broker().links().stream().filter(link -> label.equals(link.label())).forEach(FetcherLink::fail);
    }

    /** Followers fetch until nothing changes any more; then all of them wait for a {@code poll}. */
    private void replicate(JsonNode who) {
        Place leader = place(who.path("from").asText());
        String before;
        do {
            before = observe(null).toString();
            for (JsonNode name : who.path("to")) {
                fetchOnce(place(name.asText()), leader, () -> { });
            }
        } while (!observe(null).toString().equals(before));
        leader.served().forget();
        places.values().forEach(place -> place.broker().takeTruncationsBelow());
    }

    /** The follower applies a leader epoch, and fetches until a response has nothing new or its rounds are used up. */
    private Reply follow(Place follower, JsonNode record) {
        if (!configure.has("convergence_rounds")) {
            throw new IllegalArgumentException("`follow` needs `convergence_rounds` in `configure`");
        }
        Broker broker = follower.broker();
        Place leader = place(record.get("leader").asText());
        LongSummaryStatistics ends = new LongSummaryStatistics();
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        ArrayNode snapshots = answer.putArray("snapshots");
        Runnable noteState = () -> {
            ends.accept(broker.log().map(UnifiedLog::logEndOffset).orElse(0L));
            // Until its first metadata, a restarted broker has its high watermark only in the checkpoint.
            ObjectNode view = ReplicaView.of(broker, names);
            snapshots.addObject()
                .put("high_watermark", view.get("high_watermark").asLong())
                .put("leader_high_watermark", leader.broker().log().map(UnifiedLog::highWatermark).orElse(0L))
                .set("records", view.get("log"));
        };
        noteState.run();
        ArrayNode records = JsonNodeFactory.instance.arrayNode().add(record);
        controller.adopt(records);
        broker.metadata(records);
        noteState.run();
        int rounds = configure.get("convergence_rounds").asInt();
        while (rounds > 0 && fetchOnce(follower, leader, noteState)) {
            rounds--;
        }
        leader.served().forget();
        broker.takeTruncationsBelow();
        answer.put("kept_below", ends.getMin());
        return Reply.of(answer.set("records", ReplicaView.of(broker, names).get("log")));
    }

    /**
     * One run of the follower's fetcher, with the look-ups that follow a range error.
     *
     * @param afterWork runs whenever the fetcher may have changed its log
     * @return false if the fetcher has failed, or has received a response without records
     */
    private boolean fetchOnce(Place follower, Place leader, Runnable afterWork) {
        FetcherLink link = follower.broker().links().stream()
            .filter(each -> each.leaderId() == leader.broker().id() && (each.isReady() || each.isDelayed())).findAny().orElse(null);
        if (link == null) {
            return false;
        }
        link.setDelay(null);
        link.run();
        afterWork.run();
        boolean hasNews = true;
        while (link.outstanding() != null) {
            JsonNode request = Messages.request(leader.name(), link.outstanding());
            if (request.has("fetch")) {
                var fetched = leader.served().fetch(follower.broker().id(), request.get("fetch"), null);
                hasNews = !fetched.reply().has("records") || !fetched.reply().get("records").isEmpty();
                ObjectNode reply = JsonNodeFactory.instance.objectNode().set("fetch_reply", fetched.reply());
                link.answer(Messages.response(link.outstanding(), reply, fetched.records()));
            } else {
                GapOperations.answerLookUp(link, leader.served(), follower.broker());
            }
            afterWork.run();
        }
        link.setDelay(0L);
        return hasNews;
    }

    private Place place(String name) {
        Place place = places.get(name);
        if (place == null) {
            throw new IllegalArgumentException("there is no broker " + name);
        }
        return place;
    }

    private static ObjectNode error(String error) {
        return JsonNodeFactory.instance.objectNode().put("error", error);
    }
}
