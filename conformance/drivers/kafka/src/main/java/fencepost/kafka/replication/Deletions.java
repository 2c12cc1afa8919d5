package fencepost.kafka.replication;

import fencepost.kafka.KafkaFailure;
import fencepost.kafka.Requested;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import kafka.cluster.Partition;
import org.apache.kafka.common.protocol.Errors;
import scala.jdk.javaapi.CollectionConverters;
import scala.runtime.BoxedUnit;

/**
 * The DeleteRecords requests of one broker process. A trace has only their errors, so this class checks that a request succeeds
 * exactly when every live replica has deleted the records.
 */
final class Deletions {
    private record Request(long offset, CompletableFuture<Errors> response) {
    }

    private final Broker broker;
    private final List<Request> waiting = new ArrayList<>();

    Deletions(Broker broker) {
        this.broker = broker;
    }

    /** Returns no error if the request waits. */
    Errors send(long offset) {
        long target = offset < 0 ? broker.log().map(log -> log.highWatermark()).orElse(0L) : offset;
        Request request = new Request(target, new CompletableFuture<>());
        broker.replicas().deleteRecords(Integer.MAX_VALUE, CollectionConverters.asScala(Map.of(Topic.PARTITION, (Object) offset)),
            results -> {
                var result = Requested.only("the partitions of a DeleteRecords response",
                    CollectionConverters.asJava(results).entrySet(), Map.Entry::getKey, Topic.PARTITION).getValue();
                Requested.same("the partition index of a DeleteRecords response", result.partitionIndex(), 0);
                if (result.errorCode() == Errors.NONE.code()) {
                    Requested.same("the low watermark of a DeleteRecords response", result.lowWatermark(), lowWatermark());
                }
                request.response().complete(Errors.forCode(result.errorCode()));
                return BoxedUnit.UNIT;
            }, false);
        check(request);
        waiting.add(request);
        return request.response().getNow(Errors.NONE);
    }

    /** Runs a fetch. If it raises the low watermark, it must complete the requests that waited for that. */
    void checkAfter(Runnable fetch) {
        waiting.removeIf(request -> request.response().isDone());
        long before = waiting.isEmpty() ? 0 : lowWatermark();
        fetch.run();
        if (!waiting.isEmpty() && lowWatermark() > before) {
            waiting.forEach(this::check);
        }
    }

    private void check(Request request) {
        boolean isDone = request.response().isDone();
        if (request.response().getNow(Errors.NONE) == Errors.NONE && isDone != lowWatermark() >= request.offset()) {
            throw new KafkaFailure("DeleteRecords up to " + request.offset() + (isDone ? " has succeeded" : " still waits")
                + ", although the low watermark is " + lowWatermark());
        }
    }

    private long lowWatermark() {
        return broker.partition().filter(Partition::isLeader).map(Partition::lowWatermarkIfLeader).orElse(-1L);
    }
}
