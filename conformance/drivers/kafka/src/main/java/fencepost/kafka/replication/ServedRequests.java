package fencepost.kafka.replication;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import fencepost.kafka.KafkaFailure;
import fencepost.kafka.Reply;
import fencepost.kafka.Requested;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kafka.server.*;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.*;
import org.apache.kafka.common.record.internal.*;
import org.apache.kafka.common.replica.ClientMetadata;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.server.quota.*;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.server.storage.log.FetchPartitionData;
import org.apache.kafka.server.util.timer.TimerTask;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import scala.Tuple2;
import scala.collection.Seq;
import scala.jdk.javaapi.CollectionConverters;
import scala.runtime.BoxedUnit;

/**
 * The requests that one broker answers, now or later: what {@code KafkaApis} makes of a request stands here, and what the
 * {@code ReplicaManager} answers it.
 */
final class ServedRequests {
    private static final int CLIENT = -1;
    private static final int NOT_SAID = -1;
    private static final int MAX_BYTES = 1024 * 1024;
    private static final int FOREVER_MS = Integer.MAX_VALUE;
    private static final String ONLY_FETCH = "fetch";
    private static final Map<String, Short> ACKS = Map.of("all", (short) -1, "leader", (short) 1, "none", (short) 0);
    private static final Optional<ClientMetadata> ANY_REPLICA = Optional.of(new ClientMetadata.DefaultClientMetadata(
        "", "consumer", InetAddress.getLoopbackAddress(), KafkaPrincipal.ANONYMOUS, ClusterImage.LISTENER));
    private static final int PATIENCE_SECONDS = 20;

    /** The answer to a fetch as a trace has it, and the batches in it as Kafka has them. */
    record Fetched(ObjectNode reply, MemoryRecords records) {
    }

    private final Broker broker;
    /** What waits, by the trace's name of it. */
    private final Map<String, TimerTask> waiting = new HashMap<>();
    private final Map<String, Reply> toClients = new LinkedHashMap<>();
    private final Map<String, Fetched> fetched = new LinkedHashMap<>();

    ServedRequests(Broker broker) {
        this.broker = broker;
    }

    /** The clients' requests that were answered since this was asked last. */
    Map<String, Reply> takeClientResponses() {
        Map<String, Reply> taken = new LinkedHashMap<>(toClients);
        toClients.clear();
        return taken;
    }

    /** The fetches that had waited and were answered since this was asked last. */
    Map<String, Fetched> takeFetched() {
        Map<String, Fetched> taken = new LinkedHashMap<>(fetched);
        fetched.clear();
        return taken;
    }

    /** Nobody waits for what was not answered yet. */
    void forget() {
        waiting.clear();
        toClients.clear();
        fetched.clear();
    }

    /** The request of that name has waited as long as it may. */
    void expire(String name) {
        TimerTask operation = waiting.get(name);
        if (operation == null) {
            throw new IllegalArgumentException("no request " + name + " waits");
        }
        operation.run();
    }

    /** @return null where it is answered later, or never */
    Reply produce(JsonNode body) {
        String name = body.path("id").asText();
        short acks = ACKS.get(body.path("acks").asText());
        long logStart = broker.log().map(UnifiedLog::logStartOffset).orElse(0L);
        Pending<ProduceResponse.PartitionResponse> pending = new Pending<>(late -> toClients.put(name, reply(late, logStart)));
        broker.produceTimer().takeNewest();
        long first = broker.log().map(UnifiedLog::logEndOffset).orElse(0L);
        ReplicaRelease.append(
            broker.replicas(), FOREVER_MS, acks, TraceRecords.batch(body.path("records"), first), pending::answer);
        broker.replicas().tryCompleteActions();
        ProduceResponse.PartitionResponse response = pending.takeOrWait();
        if (response == null) {
            waiting.put(name, broker.produceTimer().takeNewest());
        }
        return response == null || acks == 0 ? null : reply(response, logStart);
    }

    private static Reply reply(ProduceResponse.PartitionResponse response, long logStart) {
        RepeatedValues.checkProduce(response, logStart);
        return response.error == Errors.NONE
            ? Reply.of(JsonNodeFactory.instance.objectNode().put("offset", response.baseOffset)) : Reply.of(response.error);
    }

    /** A client's fetch, which does not wait for new records. */
    Reply consume(JsonNode body) {
        return await(consume(body, 0));
    }

    /** @return null if the fetch waits for records */
    Reply awaitRecords(String name, JsonNode body) {
        broker.fetchTimer().takeNewest();
        CompletableFuture<Reply> response = consume(body, FOREVER_MS);
        TimerTask timeout = broker.fetchTimer().takeNewest();
        if (timeout == null) {
            return await(response);
        }
        waiting.put(name, timeout);
        response.thenAccept(late -> toClients.put(name, late.error() != null ? late
            : Reply.of(JsonNodeFactory.instance.objectNode().put("to", "consumer").<ObjectNode>set("fetch_reply", late.answer()))));
        return null;
    }

    /** Of the batch that has the offset, a client drops the records before. */
    private CompletableFuture<Reply> consume(JsonNode body, int maxWaitMs) {
        Optional<ClientMetadata> anyReplica = body.path("from_follower").asBoolean() ? ANY_REPLICA : Optional.empty();
        FetchParams params = new FetchParams(CLIENT, NOT_SAID, maxWaitMs, 1, MAX_BYTES, FetchIsolation.HIGH_WATERMARK, anyReplica);
        CompletableFuture<FetchPartitionData> response = new CompletableFuture<>();
        fetch(params, body.path("offset").asLong(), said(body, "current_leader_epoch"), Optional.empty(), response::complete);
        return response.thenApply(data -> data.error != Errors.NONE ? Reply.of(data.error)
            : Reply.of(JsonNodeFactory.instance.objectNode().put("high_watermark", data.highWatermark)
                .<ObjectNode>set("records", TraceRecords.written(data.records, body.path("offset").asLong()))));
    }

    /** One of Kafka's reader threads responds if the request reaches the remote tier. Any other response is immediate. */
    private <T> T await(CompletableFuture<T> response) {
        T value = broker.tier() == null ? response.getNow(null) : response.completeOnTimeout(null, PATIENCE_SECONDS, TimeUnit.SECONDS).join();
        if (value == null) {
            throw new KafkaFailure("the broker has not responded to a request that must not wait");
        }
        return value;
    }

    /** A {@code read_committed} consumer's fetch from any replica. One of Kafka's reader threads serves a remote offset. */
    Reply readCommitted(long offset) {
        FetchPartitionData data = fetchCommitted(offset, MAX_BYTES);
        // A batch that exceeds the limit must not block the consumer (KIP-74).
        if (data.records.sizeInBytes() > 0) {
            var limited = fetchCommitted(offset, 1).records.batches().iterator();
            if (!limited.hasNext() || limited.next().lastOffset() < offset) {
                throw new KafkaFailure("a fetch with a limit of one byte does not return the batch at offset " + offset);
            }
        }
        return data.error != Errors.NONE ? Reply.of(data.error) : Reply.of(JsonNodeFactory.instance.objectNode()
            .set("records", TraceRecords.committed(data.records, offset, data.abortedTransactions.orElse(List.of()))));
    }

    private FetchPartitionData fetchCommitted(long offset, int maxBytes) {
        FetchParams params = new FetchParams(CLIENT, NOT_SAID, 0, 1, maxBytes, FetchIsolation.TXN_COMMITTED, ANY_REPLICA);
        CompletableFuture<FetchPartitionData> response = new CompletableFuture<>();
        fetch(params, offset, Optional.empty(), Optional.empty(), response::complete);
        return await(response);
    }

    /**
     * A follower's fetch.
     *
     * @param name the trace's name of it, if it may wait
     * @return null where it waits
     */
    Fetched fetch(int from, JsonNode request, String name) {
        FetchParams params = new FetchParams(from, request.path("broker_epoch").asLong(ClusterImage.FIRST_BROKER_EPOCH),
            name == null ? 0 : FOREVER_MS, 1, MAX_BYTES, FetchIsolation.LOG_END, Optional.empty());
        Pending<FetchPartitionData> pending = new Pending<>(late -> fetched.put(name, fetched(late)));
        broker.fetchTimer().takeNewest();
        fetch(params, request.path("offset").asLong(), said(request, "current_leader_epoch"),
            said(request, "last_fetched_epoch"), pending::answer);
        FetchPartitionData data = pending.takeOrWait();
        if (data == null) {
            waiting.put(name, broker.fetchTimer().takeNewest());
            return null;
        }
        return fetched(data);
    }

    /**
     * A follower's own request, limited to one batch.
     *
     * @return null if it waits for {@link #expireFetch}
     */
    Fetched fetchOneBatch(int from, FetchRequest request) {
        var asked = Messages.partition(request);
        FetchParams params =
            new FetchParams(from, request.replicaEpoch(), FOREVER_MS, 1, 1, FetchIsolation.LOG_END, Optional.empty());
        broker.fetchTimer().takeNewest();
        broker.deletions().checkAfter(() -> fetch(params, asked, data -> fetched.put(ONLY_FETCH, fetched(data))));
        waiting.put(ONLY_FETCH, broker.fetchTimer().takeNewest());
        return fetched.get(ONLY_FETCH);
    }

    Fetched expireFetch() {
        if (!fetched.containsKey(ONLY_FETCH)) {
            expire(ONLY_FETCH);
        }
        return fetched.get(ONLY_FETCH);
    }

    private void fetch(
        FetchParams params, long offset, Optional<Integer> leaderEpoch, Optional<Integer> lastEpoch,
        Consumer<FetchPartitionData> answer
    ) {
        fetch(params, new FetchRequest.PartitionData(Topic.ID, offset, 0, MAX_BYTES, leaderEpoch, lastEpoch), answer);
    }

    private void fetch(FetchParams params, FetchRequest.PartitionData partition, Consumer<FetchPartitionData> answer) {
        ReplicaManager replicas = broker.replicas();
        replicas.fetchMessages(params, seq(new Tuple2<>(Topic.PARTITION_WITH_ID, partition)), QuotaFactory.UNBOUNDED_QUOTA,
            (Seq<Tuple2<TopicIdPartition, FetchPartitionData>> answered) -> {
                FetchPartitionData data = Requested.only("the partitions of a Fetch response",
                    CollectionConverters.asJava(answered), Tuple2::_1, Topic.PARTITION_WITH_ID)._2();
                broker.log().ifPresent(log -> RepeatedValues.checkFetch(params, data, log));
                answer.accept(data);
                return BoxedUnit.UNIT;
            });
        replicas.tryCompleteActions();
    }

    private static Fetched fetched(FetchPartitionData data) {
        ObjectNode reply = JsonNodeFactory.instance.objectNode();
        if (data.error != Errors.NONE) {
            return new Fetched(reply.put("error", data.error.name()), MemoryRecords.EMPTY);
        }
        MemoryRecords records = TraceRecords.copy(data.records);
        if (data.divergingEpoch.isPresent()) {
            reply.putObject("diverging").put("epoch", data.divergingEpoch.get().epoch())
                .put("end_offset", data.divergingEpoch.get().endOffset());
        } else {
            reply.set("records", TraceRecords.written(records));
            if (data.logStartOffset != 0) {
                reply.put("log_start", data.logStartOffset);
            }
        }
        return new Fetched(reply.put("high_watermark", data.highWatermark), records);
    }

    /**
     * A client's DeleteRecords, as far as the leader itself goes: it does not wait for the followers.
     *
     * @return null where it worked
     */
    Reply deleteRecords(long offset) {
        Errors error = broker.deletions().send(offset);
        return error == Errors.NONE ? null : Reply.of(error);
    }

    /** @param replica who asks; -1 for a client */
    Reply listOffsets(JsonNode body, int replica) {
        var partition = new ListOffsetsRequestData.ListOffsetsPartition().setPartitionIndex(0)
            .setCurrentLeaderEpoch(body.path("current_leader_epoch").asInt(NOT_SAID))
            .setTimestamp(switch (body.path("timestamp").asText()) {
                case "earliest" -> ListOffsetsRequest.EARLIEST_TIMESTAMP;
                case "latest" -> ListOffsetsRequest.LATEST_TIMESTAMP;
                default -> body.path("timestamp").asLong();
            });
        var topic = new ListOffsetsRequestData.ListOffsetsTopic().setName(Topic.NAME).setPartitions(List.of(partition));
        var response = new CompletableFuture<List<ListOffsetsResponseData.ListOffsetsTopicResponse>>();
        broker.replicas().fetchOffset(seq(topic), scala.collection.immutable.Set$.MODULE$.empty(),
            IsolationLevel.READ_UNCOMMITTED, replica, "", 0, ApiKeys.LIST_OFFSETS.latestVersion(),
            (error, asked) -> new ListOffsetsResponseData.ListOffsetsPartitionResponse()
                .setPartitionIndex(asked.partitionIndex()).setErrorCode(error.code()),
            topics -> response.complete(List.copyOf(topics)), FOREVER_MS);
        var found = Requested.partition("a ListOffsets response", await(response), it -> it.name(), Topic.NAME,
            it -> it.partitions(), it -> it.partitionIndex(), 0);
        if (found.errorCode() != Errors.NONE.code()) {
            return Reply.of(Errors.forCode(found.errorCode()));
        }
        broker.log().ifPresent(log -> RepeatedValues.checkListOffsets(partition.timestamp(), found, log));
        ObjectNode answer = JsonNodeFactory.instance.objectNode().put("offset", found.offset());
        if (found.leaderEpoch() >= 0) {
            answer.put("epoch", found.leaderEpoch());
        }
        return Reply.of(answer);
    }

    Reply offsetForLeaderEpoch(JsonNode body) {
        var partition = new OffsetForLeaderEpochRequestData.OffsetForLeaderPartition().setPartition(0)
            .setLeaderEpoch(body.path("epoch").asInt())
            .setCurrentLeaderEpoch(body.path("current_leader_epoch").asInt(NOT_SAID));
        var topic = new OffsetForLeaderEpochRequestData.OffsetForLeaderTopic().setTopic(Topic.NAME)
            .setPartitions(List.of(partition));
        var topics = CollectionConverters.asJava(broker.replicas().lastOffsetForLeaderEpoch(seq(topic)));
        OffsetForLeaderEpochResponseData.EpochEndOffset end = Requested.partition("an OffsetsForLeaderEpoch response",
            topics, it -> it.topic(), Topic.NAME, it -> it.partitions(), it -> it.partition(), 0);
        if (end.errorCode() != Errors.NONE.code()) {
            return Reply.of(Errors.forCode(end.errorCode()));
        }
        return Reply.of(JsonNodeFactory.instance.objectNode()
            .put("epoch", end.leaderEpoch()).put("end_offset", end.endOffset()));
    }

    private static Optional<Integer> said(JsonNode body, String field) {
        int epoch = body.path(field).asInt(NOT_SAID);
        return epoch == NOT_SAID ? Optional.empty() : Optional.of(epoch);
    }

    private static <T> Seq<T> seq(T only) {
        return CollectionConverters.asScala(List.of(only)).toSeq();
    }

    /** An answer that comes while the request is handled, or later. */
    private static final class Pending<T> {
        private final Consumer<T> whenLate;
        private T answer;
        private boolean isLate;

        Pending(Consumer<T> whenLate) {
            this.whenLate = whenLate;
        }

        void answer(T given) {
            if (isLate) {
                whenLate.accept(given);
            } else {
                answer = given;
            }
        }

        /** What has come; null where it comes later. */
        T takeOrWait() {
            isLate = true;
            return answer;
        }
    }
}
