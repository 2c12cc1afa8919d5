package org.apache.kafka.controller;

import static org.apache.kafka.controller.ControlManagers.TOPIC;
import static org.apache.kafka.controller.ControlManagers.TOPIC_ID;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import fencepost.kafka.KafkaFailure;
import fencepost.kafka.Requested;
import fencepost.kafka.Skipped;
import fencepost.kafka.replication.BrokerNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.metadata.BrokerHeartbeatReply;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.Replicas;
import org.apache.kafka.server.common.EligibleLeaderReplicasVersion;

/** Sends the requests of the operation {@code control} to Kafka's control managers. Each method returns the error. */
final class ControlRequests {
    private static final Set<Errors> NO_ELECTION = Set.of(
        Errors.ELECTION_NOT_NEEDED, Errors.PREFERRED_LEADER_NOT_AVAILABLE, Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE);

    private final ControlManagers managers;
    private final ReplicationControlManager replication;
    private final BrokerNames names;

    ControlRequests(ControlManagers managers, BrokerNames names) {
        this.managers = managers;
        this.replication = managers.replication;
        this.names = names;
    }

    /** The low half is the directory's number. The high half is not 0, so the id is not reserved. */
    static Uuid directory(int broker, int number) {
        // Kafka reserves the lowest directory ids, whose upper half is 0.
        return new Uuid(broker + 1L, number);
    }

    Errors send(String kind, JsonNode body) {
        switch (kind) {
            case "alter_isr" -> {
                int from = id(body.get("from"));
                return Errors.forCode(alterPartition(from, epoch(from), body).errorCode());
            }
            case "heartbeat" -> heartbeat(id(body.get("broker")), body, false);
            case "assign_directory" -> {
                return assignDirectory(id(body.get("broker")), body);
            }
            case "expire_session" -> managers.expireSession(id(body));
            case "fence" -> managers.fence(id(body));
            case "stop" -> stop(id(body));
            case "register" -> {
                int broker = id(body.get("broker"));
                register(broker, epoch(broker) + 1, body);
            }
            case "elect_preferred", "elect_unclean" -> {
                return elect(kind.equals("elect_unclean") ? ElectionType.UNCLEAN : ElectionType.PREFERRED,
                    body.path("strict").asBoolean());
            }
            case "reassign", "cancel_reassignment" -> {
                return reassign(body.isArray() ? ids(body) : null);
            }
            case "set_min_isr", "set_default_min_isr" -> {
                var resource = kind.equals("set_min_isr")
                    ? new ConfigResource(ConfigResource.Type.TOPIC, TOPIC) : ConfigurationControlManager.DEFAULT_NODE;
                return configure(resource, TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, body.asText());
            }
            case "set_elr" -> {
                return setElr(body.asBoolean());
            }
            case "delete_topic" -> {
                var context = context(ApiKeys.DELETE_TOPICS);
                var results = managers.commit(replication.deleteTopics(context, List.of(TOPIC_ID)));
                return Requested.only("the topics of a DeleteTopics response", results.entrySet(), Map.Entry::getKey, TOPIC_ID).getValue().error();
            }
            default -> throw new Skipped("this driver has no request `" + kind + "`");
        }
        return Errors.NONE;
    }

    private int id(JsonNode name) {
        return names.id(name.asText());
    }

    List<Integer> ids(JsonNode written) {
        List<Integer> ids = new ArrayList<>();
        written.forEach(name -> ids.add(id(name)));
        return ids;
    }

    long epoch(int broker) {
        return managers.cluster.registration(broker).epoch();
    }

    private static ControllerRequestContext context(ApiKeys api) {
        var header = new RequestHeaderData().setRequestApiVersion(api.latestVersion());
        return new ControllerRequestContext(header, KafkaPrincipal.ANONYMOUS, OptionalLong.empty());
    }

    AlterPartitionResponseData.PartitionData alterPartition(int from, long brokerEpoch, JsonNode body) {
        var partition = new AlterPartitionRequestData.PartitionData()
            .setLeaderEpoch(body.path("leader_epoch").asInt())
            .setPartitionEpoch(body.path("partition_epoch").asInt());
        body.path("isr").properties().forEach(member -> partition.newIsrWithEpochs().add(
            new AlterPartitionRequestData.BrokerState()
                .setBrokerId(names.id(member.getKey())).setBrokerEpoch(member.getValue().asLong())));
        // Kafka compares ISRs as lists, and a trace's ISR is a set.
        partition.newIsrWithEpochs().sort(Comparator.comparing(AlterPartitionRequestData.BrokerState::brokerId));
        var request = new AlterPartitionRequestData().setBrokerId(from).setBrokerEpoch(brokerEpoch).setTopics(List.of(
            new AlterPartitionRequestData.TopicData().setTopicId(TOPIC_ID).setPartitions(List.of(partition))));
        var response = managers.commit(replication.alterPartition(context(ApiKeys.ALTER_PARTITION), request));
        var result = IsrResponse.partition(response);
        IsrResponse.check(result, managers.partition());
        return result;
    }

    BrokerHeartbeatReply heartbeat(int broker, boolean wantsShutdown) {
        return heartbeat(broker, MissingNode.getInstance(), wantsShutdown);
    }

    /** The trace compares the metadata, and the reply must agree with that. */
    private BrokerHeartbeatReply heartbeat(int broker, JsonNode body, boolean wantsShutdown) {
        long registered = managers.cluster.registerBrokerRecordOffset(broker).orElseThrow();
        boolean isBehind = body.path("behind").asBoolean();
        JsonNode failed = body.get("failed_directory");
        // A fenced broker reports the lowest offset that lets it in.
        long caughtUp = managers.cluster.isUnfenced(broker) ? managers.offset() : registered;
        var request = new BrokerHeartbeatRequestData()
            .setBrokerId(broker)
            .setBrokerEpoch(body.path("broker_epoch").asLong(epoch(broker)))
            .setCurrentMetadataOffset(isBehind ? registered - 1 : caughtUp)
            .setWantFence(body.path("wants_fence").asBoolean())
            .setWantShutDown(wantsShutdown)
            .setOfflineLogDirs(failed == null ? List.of() : List.of(directory(broker, failed.asInt())));
        managers.cluster.trackBrokerHeartbeat(broker, request.brokerEpoch());
        BrokerHeartbeatReply reply = managers.commit(replication.processBrokerHeartbeat(request, registered));
        BrokerRegistration after = managers.cluster.registration(broker);
        if (reply.isCaughtUp() == isBehind || reply.isFenced() != after.fenced() || reply.shouldShutDown() && !wantsShutdown) {
            throw new KafkaFailure("the controller responded with " + reply + " to " + request + ", and now has " + after);
        }
        return reply;
    }

    /** A leader may stop once all active brokers have seen its leadership move, and not before. */
    private void stop(int broker) {
        var partition = managers.partition();
        // Kafka finds a broker's leaderships through the ISRs, so it overlooks a leader outside its ISR.
        boolean leads = managers.cluster.isActive(broker) && partition != null && partition.leader == broker
            && Replicas.contains(partition.isr, broker);
        boolean mayStop = heartbeat(broker, true).shouldShutDown();
        if (leads && mayStop) {
            throw new KafkaFailure("broker " + broker + " may stop before its leadership has moved");
        }
        if (!mayStop) {
            BrokerHeartbeatManager heartbeats = managers.cluster.heartbeatManager();
            heartbeats.maybeUpdateControlledShutdownOffset(broker, managers.offset());
            if (managers.cluster.brokerRegistrations().keySet().stream().anyMatch(managers.cluster::isActive)) {
                reportOffset(managers.offset() - 1);
                if (heartbeat(broker, true).shouldShutDown()) {
                    throw new KafkaFailure("broker " + broker + " may stop before the others have seen its leadership move");
                }
            }
            reportOffset(managers.offset());
            if (!heartbeat(broker, true).shouldShutDown()) {
                throw new KafkaFailure("the controller does not let broker " + broker + " stop");
            }
        }
        managers.expireSession(broker);
    }

    /**
     * The active brokers have read the metadata log up to this offset. The others have read all of it, so that a controller
     * which waits for the wrong brokers lets a leader stop too early. No session is renewed.
     */
    private void reportOffset(long offset) {
        for (BrokerRegistration broker : List.copyOf(managers.cluster.brokerRegistrations().values())) {
            if (managers.cluster.isActive(broker.id())) {
                var request = new BrokerHeartbeatRequestData().setBrokerId(broker.id()).setBrokerEpoch(broker.epoch());
                managers.commit(replication.processBrokerHeartbeat(request.setCurrentMetadataOffset(offset), 0));
            } else {
                // A heartbeat could unfence or stop this broker.
                managers.cluster.heartbeatManager().touch(broker.id(), broker.fenced(), managers.offset());
            }
        }
    }

    void register(int broker, long epoch, JsonNode body) {
        List<Uuid> directories = new ArrayList<>();
        body.path("directories").forEach(number -> directories.add(directory(broker, number.asInt())));
        if (directories.isEmpty()) {
            directories.addAll(managers.cluster.registration(broker).directories());
        }
        managers.register(broker, epoch, !body.path("unclean").asBoolean(), directories);
    }

    private Errors assignDirectory(int broker, JsonNode body) {
        int number = body.get("directory").asInt();
        long epoch = body.path("broker_epoch").asLong(epoch(broker));
        var topic = new AssignReplicasToDirsRequestData.TopicData().setTopicId(TOPIC_ID)
            .setPartitions(List.of(new AssignReplicasToDirsRequestData.PartitionData()));
        var request = new AssignReplicasToDirsRequestData().setBrokerId(broker).setBrokerEpoch(epoch).setDirectories(
            List.of(new AssignReplicasToDirsRequestData.DirectoryData().setId(directory(broker, number)).setTopics(List.of(topic))));
        var response = managers.commit(replication.handleAssignReplicasToDirs(request));
        String message = "an AssignReplicasToDirs response";
        var assigned = Requested.only("the directories of " + message, response.directories(), it -> it.id(), directory(broker, number));
        return Errors.forCode(Requested.partition(message, assigned.topics(), it -> it.topicId(), TOPIC_ID,
            it -> it.partitions(), it -> it.partitionIndex(), 0).errorCode());
    }

    Errors elect(ElectionType type, boolean isStrict) {
        var request = new ElectLeadersRequestData().setElectionType(type.value);
        request.topicPartitions().add(new ElectLeadersRequestData.TopicPartitions().setTopic(TOPIC).setPartitions(List.of(0)));
        var response = managers.commit(replication.electLeaders(request));
        Errors error = Errors.forCode(Requested.partition("an ElectLeaders response", response.replicaElectionResults(),
            it -> it.topic(), TOPIC, it -> it.partitionResult(), it -> it.partitionId(), 0).errorCode());
        return !isStrict && NO_ELECTION.contains(error) ? Errors.NONE : error;
    }

    /** Null cancels the reassignment. */
    private Errors reassign(List<Integer> target) {
        var partition = new AlterPartitionReassignmentsRequestData.ReassignablePartition().setReplicas(target);
        var request = new AlterPartitionReassignmentsRequestData().setTopics(List.of(
            new AlterPartitionReassignmentsRequestData.ReassignableTopic().setName(TOPIC).setPartitions(List.of(partition))));
        var response = managers.commit(replication.alterPartitionReassignments(request));
        return Errors.forCode(Requested.partition("an AlterPartitionReassignments response", response.responses(),
            it -> it.name(), TOPIC, it -> it.partitions(), it -> it.partitionIndex(), 0).errorCode());
    }

    Errors configure(ConfigResource resource, String key, String value) {
        return ((ApiError) managers.commit(managers.configure(resource, key, value))).error();
    }

    Errors setElr(boolean isOn) {
        String feature = EligibleLeaderReplicasVersion.FEATURE_NAME;
        Map<String, UpgradeType> type = Map.of(feature, isOn ? UpgradeType.UPGRADE : UpgradeType.SAFE_DOWNGRADE);
        return managers.commit(managers.configuration.updateFeatures(Map.of(feature, (short) (isOn ? 1 : 0)), type, false, 0)).error();
    }
}
