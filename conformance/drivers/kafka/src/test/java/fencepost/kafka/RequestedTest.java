package fencepost.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A response fails its step unless it names exactly the requested partition. */
class RequestedTest {
    private static int partition(List<Map.Entry<String, List<Integer>>> topics) {
        return Requested.partition("a response", topics, Map.Entry::getKey, "t", Map.Entry::getValue, index -> index, 3);
    }

    @Test
    void the_requested_partition_is_returned() {
        assertEquals(3, partition(List.of(Map.entry("t", List.of(3)))));
    }

    @Test
    void another_missing_or_repeated_partition_is_kafkas_failure() {
        for (List<Integer> indexes : List.of(List.of(7), List.<Integer>of(), List.of(3, 3), List.of(3, 7))) {
            var failure = assertThrows(KafkaFailure.class, () -> partition(List.of(Map.entry("t", indexes))));
            assertEquals("the partitions of a response: expected [3], got " + indexes, failure.getMessage());
        }
    }

    @Test
    void another_or_missing_topic_is_kafkas_failure() {
        assertThrows(KafkaFailure.class, () -> partition(List.of(Map.entry("u", List.of(3)))));
        assertThrows(KafkaFailure.class, () -> partition(List.of()));
    }
}
