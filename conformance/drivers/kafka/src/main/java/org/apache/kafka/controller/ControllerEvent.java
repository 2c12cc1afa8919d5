package org.apache.kafka.controller;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import fencepost.kafka.Reply;
import fencepost.kafka.Skipped;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.metadata.LeaderRecoveryState;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/** Applies one event to {@code ReplicationControlManager}, and reports the partition's state with its ELR. */
public final class ControllerEvent {
    private final JsonNode given;
    private final ControllerDecision setup;
    private final ReplicationControlManager controller;
    private final List<ApiMessageAndVersion> records = new ArrayList<>();

    private ControllerEvent(JsonNode given) {
        this.given = given;
        setup = new ControllerDecision(given);
        controller = setup.controller();
    }

    /** Returns the state after the event, or the error of a rejected ISR change. */
    public static Reply apply(JsonNode given, JsonNode event) {
        Map.Entry<String, JsonNode> only = event.properties().iterator().next();
        return new ControllerEvent(given).apply(only.getKey(), only.getValue());
    }

    private Reply apply(String event, JsonNode body) {
        int broker = setup.id(body.asText());
        switch (event) {
            case "fence" -> controller.handleBrokerFenced(broker, records);
            case "unfence" -> controller.handleBrokerUnfenced(broker, epochOf(body), records);
            case "shut_down" -> controller.handleBrokerInControlledShutdown(broker, epochOf(body), records);
            case "register_unclean" -> controller.handleBrokerShutdown(broker, false, records);
            case "elect_unclean" -> controller.electLeader(ControllerDecision.TOPIC, 0, ElectionType.UNCLEAN, records);
            case "alter_isr" -> {
                var result = setup.propose(controller, proposal(body));
                Errors error = Errors.forCode(IsrResponse.partition(result.response()).errorCode());
                if (error != Errors.NONE) {
                    return Reply.of(error);
                }
                return outcome(IsrResponse.replay(result, controller));
            }
            default -> throw new Skipped("this driver has no event `" + event + "`");
        }
        for (ApiMessageAndVersion record : records) {
            if (record.message() instanceof PartitionChangeRecord change) {
                controller.replay(change);
            }
        }
        return outcome(controller.getPartition(ControllerDecision.TOPIC_ID, 0));
    }

    private long epochOf(JsonNode broker) {
        return given.path("brokers").path(broker.asText()).path("broker_epoch").asLong();
    }

    private JsonNode proposal(JsonNode isr) {
        ObjectNode call = given.path("partition").deepCopy();
        JsonNode leader = call.path("leader");
        call.put("from", leader.asText()).put("broker_epoch", epochOf(leader)).put("recovering", false);
        ObjectNode members = call.putObject("isr");
        isr.forEach(member -> members.put(member.asText(), epochOf(member)));
        return call;
    }

    private Reply outcome(PartitionRegistration state) {
        ObjectNode outcome = JsonNodeFactory.instance.objectNode();
        ObjectNode written = outcome.putObject("controller");
        ObjectNode partition = written.putObject("partition")
            .put("leader", state.hasLeader() ? setup.name(state.leader) : null)
            .put("leader_epoch", state.leaderEpoch)
            .put("partition_epoch", state.partitionEpoch)
            .put("recovering", state.leaderRecoveryState == LeaderRecoveryState.RECOVERING);
        addNames(partition.putArray("isr"), state.isr);
        addNames(partition.putArray("elr"), state.elr);
        if (state.lastKnownElr.length > 0) {
            written.put("last_known_leader", setup.name(state.lastKnownElr[0]));
        }
        return Reply.of(outcome);
    }

    private void addNames(ArrayNode names, int[] brokers) {
        Arrays.stream(brokers).mapToObj(setup::name).forEach(names::add);
    }
}
