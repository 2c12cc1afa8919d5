package fencepost.kafka.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import kafka.server.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.LeaderEndPoint;
import org.apache.kafka.server.common.MetadataVersion;
import org.apache.kafka.server.network.BrokerEndPoint;
import org.apache.kafka.server.quota.*;
import org.apache.kafka.storage.internals.log.LogAppendInfo;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import scala.Function0;
import scala.Option;

/** Kafka's fetchers, each at the end of a {@link FetcherLink} instead of in a thread that runs by itself. */
final class ReplicaFetchers extends FetcherManager {
    private final KafkaConfig config;
    private final ReplicaManager replicas;
    private final Function0<MetadataVersion> metadataVersion;
    private final Function0<Object> brokerEpoch;
    private final List<FetcherLink> links = new ArrayList<>();
    private List<Truncation> truncationsBelow = new ArrayList<>();

    /** A truncation to below the high watermark, and what that was before. */
    record Truncation(long to, long highWatermark) {
    }

    ReplicaFetchers(
        KafkaConfig config,
        ReplicaManager replicas,
        Metrics metrics,
        Time time,
        ReplicationQuotaManager quota,
        Function0<MetadataVersion> metadataVersion,
        Function0<Object> brokerEpoch
    ) {
        super(config, replicas, metrics, time, quota, metadataVersion, brokerEpoch);
        this.config = config;
        this.replicas = replicas;
        this.metadataVersion = metadataVersion;
        this.brokerEpoch = brokerEpoch;
    }

    /** One a leader that there has been. */
    List<FetcherLink> links() {
        return links;
    }

    /** The truncations to below the high watermark since this was asked last. */
    List<Truncation> takeTruncationsBelow() {
        List<Truncation> taken = truncationsBelow;
        truncationsBelow = new ArrayList<>();
        return taken;
    }

    @Override
    public ReplicaFetcherThread createFetcherThread(int fetcherId, BrokerEndPoint leader) {
        FetcherLink link = new FetcherLink(leader, this::watchTruncation);
        LeaderEndPoint endPoint = new RemoteLeaderEndPoint("", link, ReplicaRelease.newSessionHandler(leader.id()),
            config, replicas, QuotaFactory.UNBOUNDED_QUOTA, metadataVersion, brokerEpoch);
        ReplicaFetcherThread fetcher = new Stepped("fetcher-" + leader.id(), endPoint, config, failedPartitions(), replicas,
            cut -> truncationsBelow.add(cut));
        link.attach(fetcher);
        links.add(link);
        return fetcher;
    }

    /**
     * Runs a fetcher up to its next request, and notes if the log then ends below its former high watermark. Kafka's
     * methods for a truncation differ between releases, so this reads only the log's offsets.
     */
    private void watchTruncation(Runnable step) {
        Option<UnifiedLog> log = replicas.localLog(Topic.PARTITION);
        if (log.isEmpty()) {
            step.run();
            return;
        }
        long highWatermark = log.get().highWatermark();
        step.run();
        if (log.get().logEndOffset() < highWatermark) {
            truncationsBelow.add(new Truncation(log.get().logEndOffset(), highWatermark));
        }
    }

    /** A link stays, as if other partitions used it. */
    @Override
    public void shutdownIdleFetcherThreads() {
    }

    private static final class Stepped extends ReplicaFetcherThread {
        private final ReplicaManager replicas;
        private final Consumer<Truncation> onTruncationBelow;

        Stepped(
            String name, LeaderEndPoint leader, KafkaConfig config, FailedPartitions failed, ReplicaManager replicas,
            Consumer<Truncation> onTruncationBelow
        ) {
            super(name, leader, config, failed, replicas, QuotaFactory.UNBOUNDED_QUOTA, "");
            this.replicas = replicas;
            this.onTruncationBelow = onTruncationBelow;
        }

        /** An empty log that gets a batch from before its start begins again at that batch, so its end does not fall. */
        @Override
        public Option<LogAppendInfo> processPartitionData(
            TopicPartition partition, long fetchOffset, int leaderEpoch, FetchResponseData.PartitionData data
        ) {
            UnifiedLog log = replicas.localLogOrException(partition);
            long highWatermark = log.highWatermark();
            long base = firstBase(log);
            Option<LogAppendInfo> appended = super.processPartitionData(partition, fetchOffset, leaderEpoch, data);
            if (firstBase(log) < Math.min(base, highWatermark)) {
                onTruncationBelow.accept(new Truncation(firstBase(log), highWatermark));
            }
            return appended;
        }

        private static long firstBase(UnifiedLog log) {
            return log.logSegments().iterator().next().baseOffset();
        }

        /** It is the link that runs it. */
        @Override
        public void start() {
        }
    }
}
