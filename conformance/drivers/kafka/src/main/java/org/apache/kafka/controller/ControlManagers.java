package org.apache.kafka.controller;

import fencepost.kafka.KafkaFailure;
import fencepost.kafka.KafkaRelease;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.metadata.BrokerRegistrationChangeRecord;
import org.apache.kafka.common.metadata.ClearElrRecord;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.VersionRange;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.MetadataVersion;
import org.apache.kafka.timeline.SnapshotRegistry;

/**
 * Kafka's control managers, connected as in {@code QuorumController}, with one topic. Every record is also replayed into a
 * broker's metadata image, which must agree with the controller.
 */
final class ControlManagers {
    static final String TOPIC = ControllerDecision.TOPIC;
    static final Uuid TOPIC_ID = ControllerDecision.TOPIC_ID;
    private static final String CLUSTER_ID = "cluster";
    /** Sessions end only when a trace says so. */
    private static final long SESSION_NS = TimeUnit.DAYS.toNanos(1);
    private static final Map<String, VersionRange> FEATURES = QuorumFeatures.defaultSupportedFeatureMap(true);

    final FeatureControlManager features;
    final ClusterControlManager cluster;
    final ConfigurationControlManager configuration;
    final ReplicationControlManager replication;
    /** Receives each record after its replay. */
    Consumer<ApiMessage> listener = record -> { };

    private MetadataImage image = MetadataImage.EMPTY;
    private long offset;

    ControlManagers() {
        SnapshotRegistry registry = KafkaRelease.newSnapshotRegistry();
        features = new FeatureControlManager.Builder()
            .setSnapshotRegistry(registry)
            .setQuorumFeatures(new QuorumFeatures(0, FEATURES, List.of(0)))
            .build();
        cluster = new ClusterControlManager.Builder()
            .setClusterId(CLUSTER_ID)
            .setSnapshotRegistry(registry)
            .setSessionTimeoutNs(SESSION_NS)
            .setFeatureControlManager(features)
            .setBrokerShutdownHandler(this::handleShutdown)
            .build();
        configuration = new ConfigurationControlManager.Builder()
            .setSnapshotRegistry(registry)
            .setFeatureControl(features)
            .setKafkaConfigSchema(Schema.INSTANCE)
            .setExistenceChecker(this::checkExists)
            .build();
        replication = new ReplicationControlManager.Builder()
            .setSnapshotRegistry(registry)
            .setFeatureControl(features)
            .setClusterControl(cluster)
            .setConfigurationControl(configuration)
            .build();
        cluster.activate();
        append(new FeatureLevelRecord().setName(MetadataVersion.FEATURE_NAME)
            .setFeatureLevel(MetadataVersion.LATEST_PRODUCTION.featureLevel()));
    }

    private static final class Schema {
        static final org.apache.kafka.metadata.KafkaConfigSchema INSTANCE = kafka.server.KafkaRaftServer.configSchema();
    }

    private void handleShutdown(int broker, boolean isClean, List<ApiMessageAndVersion> records) {
        replication.handleBrokerShutdown(broker, isClean, records);
    }

    private void checkExists(ConfigResource resource) {
        if (resource.type() == ConfigResource.Type.TOPIC && replication.getTopicId(resource.name()) == null) {
            throw new UnknownTopicOrPartitionException(resource.name());
        }
    }

    /** Returns null once the topic is deleted. */
    PartitionRegistration partition() {
        return replication.getPartition(TOPIC_ID, 0);
    }

    /** The offset of the next record. */
    long offset() {
        return offset;
    }

    /** Replays a request's records, and returns its response. */
    <T> T commit(ControllerResult<T> result) {
        append(result.records().stream().map(ApiMessageAndVersion::message).toArray(ApiMessage[]::new));
        return result.response();
    }

    /** Replays the records that a handler adds to a list. */
    void commitRecords(Consumer<List<ApiMessageAndVersion>> handler) {
        List<ApiMessageAndVersion> records = new ArrayList<>();
        handler.accept(records);
        commit(ControllerResult.of(records, null));
    }

    void append(ApiMessage... records) {
        MetadataDelta delta = KafkaRelease.newDelta(image);
        for (ApiMessage record : records) {
            replay(record);
            delta.replay(record);
            listener.accept(record);
            offset++;
        }
        image = delta.apply(MetadataProvenance.EMPTY);
        PartitionRegistration atBrokers = image.topics().getPartition(TOPIC_ID, 0);
        if (!Objects.equals(partition(), atBrokers)) {
            throw new KafkaFailure("the controller has " + partition() + ", but the brokers have " + atBrokers);
        }
    }

    private void replay(ApiMessage message) {
        if (message instanceof FeatureLevelRecord record) {
            features.replay(record);
        } else if (message instanceof RegisterBrokerRecord record) {
            cluster.replay(record, offset);
        } else if (message instanceof BrokerRegistrationChangeRecord record) {
            cluster.replay(record);
        } else if (message instanceof ConfigRecord record) {
            configuration.replay(record);
        } else if (message instanceof TopicRecord record) {
            replication.replay(record);
        } else if (message instanceof PartitionRecord record) {
            replication.replay(record);
        } else if (message instanceof PartitionChangeRecord record) {
            replication.replay(record);
        } else if (message instanceof ClearElrRecord record) {
            replication.replay(record);
        } else if (message instanceof RemoveTopicRecord record) {
            replication.replay(record);
        } else {
            throw new IllegalStateException("no manager replays " + message);
        }
    }

    /** A new process registers. A clean one knows the broker epoch of the previous process. */
    void register(int broker, long epoch, boolean isClean, List<Uuid> directories) {
        BrokerRegistration previous = cluster.registration(broker);
        var request = new BrokerRegistrationRequestData()
            .setClusterId(CLUSTER_ID)
            .setBrokerId(broker)
            .setIncarnationId(new Uuid(broker, offset))
            .setPreviousBrokerEpoch(isClean && previous != null ? previous.epoch() : -1)
            .setLogDirs(directories);
        request.listeners().add(new BrokerRegistrationRequestData.Listener().setName("PLAINTEXT").setHost("broker").setPort(9092));
        FEATURES.forEach((name, range) -> request.features().add(new BrokerRegistrationRequestData.Feature()
            .setName(name).setMinSupportedVersion(range.min()).setMaxSupportedVersion(range.max())));
        if (previous != null) {
            requireValidation(request, epoch);
        }
        commit(cluster.registerBroker(request, epoch, features.finalizedFeatures(Long.MAX_VALUE), true));
    }

    /** A trace's registrations are well-formed, so the driver sends the invalid forms of each one first. */
    private void requireValidation(BrokerRegistrationRequestData valid, long epoch) {
        List<BrokerRegistrationRequestData> invalid = new ArrayList<>();
        invalid.add(valid.duplicate().setClusterId("another"));
        invalid.add(valid.duplicate().setLogDirs(List.of()));
        cluster.brokerRegistrations().values().stream().filter(other -> other.id() != valid.brokerId()).findAny()
            .ifPresent(other -> invalid.add(valid.duplicate().setLogDirs(other.directories())));
        var finalized = features.finalizedFeatures(Long.MAX_VALUE);
        finalized.featureMap().forEach((name, level) -> {
            if (level > 0) {
                BrokerRegistrationRequestData without = valid.duplicate();
                without.features().remove(without.features().find(name));
                BrokerRegistrationRequestData older = valid.duplicate();
                older.features().find(name).setMaxSupportedVersion((short) (level - 1));
                invalid.addAll(List.of(without, older));
            }
        });
        for (BrokerRegistrationRequestData request : invalid) {
            try {
                cluster.registerBroker(request, epoch, finalized, true);
            } catch (ApiException expected) {
                continue;
            }
            throw new KafkaFailure("the controller accepts the invalid registration " + request);
        }
    }

    void renewSession(int broker) {
        cluster.trackBrokerHeartbeat(broker, cluster.registration(broker).epoch());
    }

    void expireSession(int broker) {
        var session = new BrokerIdAndEpoch(broker, cluster.registration(broker).epoch());
        cluster.heartbeatManager().tracker().updateContactTime(session, System.nanoTime() - 2 * SESSION_NS);
    }

    /** The periodic task fences any one broker whose session has expired, so the others' sessions are hidden from it. */
    void fence(int broker) {
        List<Integer> lapsed = cluster.brokerRegistrations().values().stream()
            .filter(other -> other.id() != broker && !cluster.heartbeatManager().hasValidSession(other.id(), other.epoch()))
            .map(BrokerRegistration::id)
            .toList();
        lapsed.forEach(this::renewSession);
        expireSession(broker);
        try {
            // The task also discards the sessions of earlier processes, one per call.
            boolean hasMore = true;
            while (hasMore) {
                hasMore = commit(replication.maybeFenceOneStaleBroker());
            }
        } finally {
            lapsed.forEach(this::expireSession);
        }
    }

    /** After an unexpected exception, {@code QuorumController} resigns, and the next active controller starts new sessions. */
    void failOver() {
        cluster.deactivate();
        cluster.activate();
    }

    /** Kafka 4.3 added the argument {@code forwarded}. */
    ControllerResult<?> configure(ConfigResource resource, String key, String value) {
        Map<String, Map.Entry<OpType, String>> change = Map.of(key, Map.entry(OpType.SET, value));
        Method newer = KafkaRelease.method(ConfigurationControlManager.class, "incrementalAlterConfig", 4);
        Method older = KafkaRelease.method(ConfigurationControlManager.class, "incrementalAlterConfig", 3);
        return (ControllerResult<?>) (newer == null
            ? KafkaRelease.call(older, configuration, resource, change, false)
            : KafkaRelease.call(newer, configuration, resource, change, false, false));
    }
}
