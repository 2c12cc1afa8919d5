package fencepost.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * Checks the parts of Kafka's messages that a trace leaves out: the topic, the partition or the member that an entry names, and
 * values that repeat the request or the log. A difference fails the step.
 */
public final class Requested {
    private Requested() {
    }

    /** Returns the only entry, which must have the key {@code wanted}. {@code what} names the keys, as in "the topics of ...". */
    public static <T> T only(String what, Iterable<T> entries, Function<T, ?> key, Object wanted) {
        List<Object> keys = new ArrayList<>();
        entries.forEach(entry -> keys.add(key.apply(entry)));
        same(what, keys, List.of(wanted));
        return entries.iterator().next();
    }

    /** Returns the entry for partition {@code index} of {@code topic}, a name or an id. The message must have no other entry. */
    public static <T, P> P partition(
        String message, Iterable<T> topics, Function<T, ?> topicKey, Object topic,
        Function<T, ? extends Iterable<P>> partitions, Function<P, Integer> partitionKey, int index
    ) {
        T found = only("the topics of " + message, topics, topicKey, topic);
        return only("the partitions of " + message, partitions.apply(found), partitionKey, index);
    }

    /** Both values must have the same type. */
    public static <V> void same(String what, V reported, V actual) {
        if (!Objects.equals(reported, actual)) {
            throw new KafkaFailure(what + ": expected " + actual + ", got " + reported);
        }
    }
}
