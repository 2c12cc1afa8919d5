package fencepost.kafka;

import java.lang.reflect.Method;
import java.util.Map;
import org.apache.kafka.coordinator.group.GroupMetadataManager;

/** The keys under which the coordinator arms its timers, by the trace's names for them; Kafka's own functions make them. */
final class Timers {
    private static final Map<String, String> FUNCTIONS = Map.of(
        "session", "groupSessionTimeoutKey",
        "rebalance", "groupRebalanceTimeoutKey",
        "join", "consumerGroupJoinKey",
        "sync", "consumerGroupSyncKey");

    private Timers() {
    }

    /** The key of a classic group's timer. Only the session timer belongs to a member. */
    static String classicKey(String timer, String memberId) {
        return (String) switch (timer) {
            case "session" -> call("classicGroupHeartbeatKey", Requests.GROUP, memberId);
            case "rebalance" -> call("classicGroupJoinKey", Requests.GROUP);
            case "sync" -> call("classicGroupSyncKey", Requests.GROUP);
            default -> throw new Skipped("a classic group has no timer `" + timer + "`");
        };
    }

    private static Object call(String function, Object... arguments) {
        return KafkaRelease.call(KafkaRelease.method(GroupMetadataManager.class, function, arguments.length), null, arguments);
    }

    static String key(String timer, String memberId) {
        Method function = KafkaRelease.method(GroupMetadataManager.class, FUNCTIONS.getOrDefault(timer, timer), 2);
        if (function == null) {
            throw new Skipped("this driver has no timer `" + timer + "`");
        }
        return (String) KafkaRelease.call(function, null, Requests.GROUP, memberId);
    }
}
