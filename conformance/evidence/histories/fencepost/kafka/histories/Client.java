package fencepost.kafka.histories;

import fencepost.kafka.ClusterMetadata;
import fencepost.kafka.Requests;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.coordinator.group.GroupCoordinatorService;

/** One process in the group. It knows only what the coordinator's responses told it, and follows Kafka's Java client. */
abstract class Client {
    /** A request. The future's value describes the response, and applies it to the client. */
    record Request(Supplier<String> text, Function<GroupCoordinatorService, CompletableFuture<Response>> send) {
    }

    /** @param routine true if the exchange changes nothing, so that the printed steps can leave it out */
    record Response(Errors error, Supplier<String> text, boolean routine, Runnable apply) {
    }

    final String name;
    /** Null for a dynamic member. */
    final String instanceId;
    final ClusterMetadata cluster;
    String memberId;
    /** The member epoch or the generation. It is 0 while the client joins. */
    int epoch;
    /** Empty after the application unsubscribes. */
    List<String> topics;
    /** The request whose response the client waits for. */
    Request pending;
    long pendingSinceMs;
    /** The error that stopped the client. */
    Errors fatal;
    /** How often the coordinator has told the client that it is no longer a member. */
    int evictions;

    Client(String name, String instanceId, List<String> topics, ClusterMetadata cluster) {
        this.name = name;
        this.instanceId = instanceId;
        this.topics = topics;
        this.cluster = cluster;
    }

    abstract String protocol();

    /** The partitions that the application is consuming. */
    abstract Set<TopicPartition> owned();

    /** Does the work of the application's thread. */
    abstract void poll();

    /** The next request, or null if the client must poll first. */
    abstract Request next();

    /** Drops all partitions. Returns the request that leaves the group, or null if this client sends none. */
    abstract Request leave();

    /** The pending request has timed out. */
    void timedOut() {
        pending = null;
    }

    void subscribe(List<String> newTopics) {
        topics = newTopics;
    }

    static RequestContext context(ApiKeys api) {
        return Requests.context(api, api.latestVersion());
    }

    static String sorted(Collection<?> items) {
        return items.stream().map(String::valueOf).sorted().toList().toString();
    }
}
