package org.apache.kafka.controller;

import static org.apache.kafka.controller.ControlManagers.TOPIC;
import static org.apache.kafka.controller.ControlManagers.TOPIC_ID;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import fencepost.kafka.KafkaFailure;
import fencepost.kafka.Reply;
import fencepost.kafka.Skipped;
import fencepost.kafka.replication.BrokerNames;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.DirectoryId;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.metadata.BrokerRegistrationChangeRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.image.writer.ImageWriterOptions;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.LeaderRecoveryState;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;
import org.apache.kafka.server.common.MetadataVersion;

/** Runs the steps of a replication trace that are at the controller, one after the other on the same control managers. */
public final class ControllerSteps {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final int NO_LEADER = -1;
    private static final ImageWriterOptions WRITER =
        new ImageWriterOptions.Builder(MetadataVersion.LATEST_PRODUCTION).setEligibleLeaderReplicasEnabled(true).build();

    private final ControlManagers managers = new ControlManagers();
    private final BrokerNames names;
    private final ControlRequests requests;
    /** What the last request threw, if anything. */
    private RuntimeException thrown;

    /** All brokers are registered and unfenced. The partition has a full ISR, but no leader yet. */
    public ControllerSteps(JsonNode configure) {
        ArrayNode all = configure.get("brokers").deepCopy();
        int replicas = all.size();
        configure.path("spare_brokers").forEach(all::add);
        names = new BrokerNames(all);
        requests = new ControlRequests(managers, names);
        for (int broker : names.ids()) {
            IntStream numbers = IntStream.range(0, configure.path("log_directories").asInt(1));
            managers.register(broker, 1, false, numbers.mapToObj(number -> ControlRequests.directory(broker, number)).toList());
            requests.heartbeat(broker, false);
        }
        List<Integer> ids = names.ids().subList(0, replicas);
        managers.append(
            new TopicRecord().setName(TOPIC).setTopicId(TOPIC_ID),
            new PartitionRecord().setPartitionId(0).setTopicId(TOPIC_ID).setReplicas(ids).setIsr(ids)
                .setDirectories(ids.stream().map(broker -> ControlRequests.directory(broker, 0)).toList())
                .setLeader(NO_LEADER).setLeaderEpoch(-1).setPartitionEpoch(-1));
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, TOPIC);
        String unclean = String.valueOf(configure.path("unclean_election").asBoolean());
        requests.configure(topic, TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, configure.get("min_isr").asText()).maybeThrow();
        requests.configure(topic, TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG, unclean).maybeThrow();
        requests.setElr(configure.path("elr").asBoolean()).maybeThrow();
    }

    /**
     * Runs one operation.
     *
     * @param respond receives the receiver and the content of an AlterPartition response
     */
    public Reply step(JsonNode operation, JsonNode message, BiConsumer<String, ObjectNode> respond) {
        Map.Entry<String, JsonNode> only = operation.properties().iterator().next();
        JsonNode body = only.getValue();
        if (only.getKey().equals("control")) {
            Map.Entry<String, JsonNode> request = body.properties().iterator().next();
            Errors error = guarded(() -> requests.send(request.getKey(), request.getValue()));
            return error == Errors.NONE ? Reply.of(JSON.objectNode().<ObjectNode>set("metadata", metadata())) : refusal(error);
        }
        ObjectNode answer = JSON.objectNode();
        ArrayNode appended = answer.putArray("appended");
        managers.listener = record -> write(record, appended);
        if (only.getKey().equals("deliver")) {
            String from = message.get("from").asText();
            respond.accept(from, alterPartition(names.id(from), message.get("content").get("alter_partition")));
            return Reply.of(answer);
        }
        Errors error = guarded(() -> event(only.getKey(), body));
        return error == Errors.NONE ? Reply.of(answer) : refusal(error);
    }

    /** A trace can leave out the controller's steps, so the controller adopts a broker's records that are newer than its own. */
    public void adopt(JsonNode records) {
        for (JsonNode record : records) {
            if (record.has("broker")) {
                adoptBroker(record);
            } else if (managers.partition() != null) {
                adoptPartition(record, managers.partition());
            }
        }
    }

    private void adoptBroker(JsonNode record) {
        BrokerRegistration known = managers.cluster.registration(names.id(record.get("broker").asText()));
        long epoch = record.path("broker_epoch").asLong();
        if (epoch > known.epoch()) {
            boolean isShuttingDown = record.path("shutting_down").asBoolean();
            managers.append(((RegisterBrokerRecord) known.toRecord(WRITER).message()).setBrokerEpoch(epoch)
                .setFenced(record.path("fenced").asBoolean()).setInControlledShutdown(isShuttingDown));
            if (managers.cluster.isActive(known.id())) {
                managers.renewSession(known.id());
            }
        }
    }

    private void adoptPartition(JsonNode record, PartitionRegistration known) {
        int leaderEpoch = record.path("leader_epoch").asInt(-1);
        boolean isNext = leaderEpoch > known.leaderEpoch || known.partitionEpoch < 0;
        int partitionEpoch = record.path("partition_epoch").asInt(known.partitionEpoch + (isNext ? 1 : 0));
        if (partitionEpoch > known.partitionEpoch) {
            PartitionRecord adopted = (PartitionRecord) known.toRecord(TOPIC_ID, 0, WRITER).message();
            if (record.has("replicas")) {
                List<Integer> replicas = requests.ids(record.get("replicas"));
                adopted.setReplicas(replicas).setDirectories(replicas.stream().map(id -> DirectoryId.UNASSIGNED).toList());
            }
            managers.append(adopted
                .setLeader(names.idOrNobody(record.get("leader"))).setLeaderEpoch(leaderEpoch).setPartitionEpoch(partitionEpoch)
                .setIsr(requests.ids(record.path("isr"))).setEligibleLeaderReplicas(requests.ids(record.path("elr")))
                .setLeaderRecoveryState((byte) (record.path("recovering").asBoolean() ? 1 : 0)));
        }
    }

    private Reply refusal(Errors error) {
        return thrown == null ? Reply.of(error) : new Reply(null, KafkaFailure.error(thrown));
    }

    /** A client would receive UNKNOWN_SERVER_ERROR for an unexpected exception. That fails a trace that does not expect it. */
    private Errors guarded(Supplier<Errors> request) {
        thrown = null;
        try {
            return request.get();
        } catch (Skipped reason) {
            throw reason;
        } catch (ApiException refusal) {
            return Errors.forException(refusal);
        } catch (RuntimeException problem) {
            thrown = problem;
            managers.failOver();
            return Errors.UNKNOWN_SERVER_ERROR;
        }
    }

    /** The operations other than `control`. Their broker has other partitions too, so its shutdown is always a controlled one. */
    private Errors event(String kind, JsonNode body) {
        if (kind.equals("elect")) {
            return elect(body);
        }
        int broker = names.id(body.path("broker").asText(body.asText()));
        BrokerRegistration known = managers.cluster.registration(broker);
        switch (kind) {
            case "fence" -> {
                if (!known.fenced()) {
                    managers.fence(broker);
                }
            }
            case "unfence" -> {
                requests.heartbeat(broker, false);
                if (known.inControlledShutdown()) {
                    managers.expireSession(broker);
                }
            }
            case "shut_down" -> {
                managers.commitRecords(records -> managers.replication.handleBrokerInControlledShutdown(broker, known.epoch(), records));
                managers.expireSession(broker);
            }
            case "register" -> requests.register(broker, body.get("broker_epoch").asLong(), body);
            default -> throw new Skipped("the controller has no operation `" + kind + "`");
        }
        return Errors.NONE;
    }

    private Errors elect(JsonNode election) {
        PartitionRegistration partition = managers.partition();
        String kind = election.get("kind").asText();
        if (kind.equals("chosen")) {
            // Kafka needs a reordered replica list for this, which would add a record of its own.
            int leader = names.id(election.get("leader").asText());
            if (!Replicas.contains(partition.isr, leader) || !managers.cluster.isActive(leader)) {
                throw new Skipped("Kafka cannot choose a leader outside the ISR");
            }
            if (leader != partition.leader) {
                managers.append(new PartitionChangeRecord().setTopicId(TOPIC_ID).setPartitionId(0).setLeader(leader));
            }
        } else if (!kind.equals("any") || !partition.hasLeader()) {
            return requests.elect(kind.equals("unclean") ? ElectionType.UNCLEAN : ElectionType.PREFERRED, false);
        }
        return Errors.NONE;
    }

    private ObjectNode alterPartition(int from, JsonNode request) {
        ObjectNode reply = JSON.objectNode();
        Errors error = guarded(() -> {
            var response = requests.alterPartition(from, request.path("broker_epoch").asLong(1), request);
            if (response.errorCode() == Errors.NONE.code()) {
                reply.put("leader", names.name(response.leaderId())).put("leader_epoch", response.leaderEpoch())
                    .put("partition_epoch", response.partitionEpoch()).set("isr", written(Replicas.toArray(response.isr())));
            }
            return Errors.forCode(response.errorCode());
        });
        return error == Errors.NONE ? reply : reply.put("error", error.name());
    }

    /** A trace's record has the whole state after Kafka's change record. */
    private void write(ApiMessage record, ArrayNode appended) {
        if (record instanceof PartitionChangeRecord) {
            appended.add(state());
        } else if (record instanceof RegisterBrokerRecord registration) {
            appended.add(broker(registration.brokerId()));
        } else if (record instanceof BrokerRegistrationChangeRecord change) {
            appended.add(broker(change.brokerId()));
        }
    }

    private ObjectNode broker(int id) {
        BrokerRegistration broker = managers.cluster.registration(id);
        return JSON.objectNode().put("broker", names.name(id)).put("broker_epoch", broker.epoch())
            .put("fenced", broker.fenced()).put("shutting_down", broker.inControlledShutdown());
    }

    /** The partition's leader, epochs, ISR and ELR, or null once the topic is deleted. */
    public ObjectNode state() {
        PartitionRegistration partition = managers.partition();
        if (partition == null) {
            return null;
        }
        ObjectNode state = JSON.objectNode()
            .put("leader", names.name(partition.leader))
            .put("leader_epoch", partition.leaderEpoch)
            .put("partition_epoch", partition.partitionEpoch)
            .put("recovering", partition.leaderRecoveryState == LeaderRecoveryState.RECOVERING);
        return state.<ObjectNode>set("isr", written(partition.isr)).set("elr", written(partition.elr));
    }

    private ObjectNode metadata() {
        ObjectNode metadata = JSON.objectNode();
        metadata.set("fenced", written(names.ids().stream().filter(id -> !managers.cluster.isUnfenced(id)).mapToInt(id -> id).toArray()));
        PartitionRegistration partition = managers.partition();
        if (partition == null) {
            return metadata;
        }
        metadata.set("partition", state());
        metadata.set("replicas", written(partition.replicas));
        metadata.set("adding", written(partition.addingReplicas));
        metadata.set("removing", written(partition.removingReplicas));
        if (partition.lastKnownElr.length > 0 && partition.lastKnownElr[0] != NO_LEADER) {
            metadata.put("last_known_leader", names.name(partition.lastKnownElr[0]));
        }
        ObjectNode directories = metadata.putObject("directories");
        for (int broker : partition.replicas) {
            Uuid directory = partition.directory(broker);
            if (DirectoryId.reserved(directory)) {
                directories.putNull(names.name(broker));
            } else if (directory.getLeastSignificantBits() != 0) {
                directories.put(names.name(broker), directory.getLeastSignificantBits());
            }
        }
        return metadata;
    }

    private ArrayNode written(int[] brokers) {
        ArrayNode written = JSON.arrayNode();
        Arrays.stream(brokers).mapToObj(names::name).forEach(written::add);
        return written;
    }
}
