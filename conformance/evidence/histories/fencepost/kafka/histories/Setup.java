package fencepost.kafka.histories;

import fencepost.kafka.KafkaRelease;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.coordinator.group.GroupConfigManager;
import org.apache.kafka.coordinator.group.GroupCoordinatorConfig;

/** The settings of one history. Each option departs from the simplest case, so the shrinker can try to drop it. */
record Setup(Set<Option> options, GroupCoordinatorConfig config, GroupConfigManager groupConfigs) {
    static final int ROUND_MS = 2_000;
    static final int SESSION_TIMEOUT_MS = 10_000;
    static final int REBALANCE_TIMEOUT_MS = 14_000;
    static final int CLEANUP_INTERVAL_MS = 12_000;
    static final int RETENTION_MINUTES = 24 * 60;
    private static final Map<Set<Option>, Setup> KNOWN = new HashMap<>();

    enum Option {
        /** The first rebalance of a classic or streams group waits. */
        INITIAL_DELAY,
        /** A new target assignment waits for the assignment interval (KIP-1263). */
        ASSIGNMENT_INTERVAL,
        /** Classic members keep their partitions during a rebalance. */
        COOPERATIVE,
        /** Whenever a partition gets a new owner, a delayed commit of the former one arrives. */
        LATE_COMMITS,
        STANDBY_TASKS,
        TWO_MEMBERS_AT_MOST
    }

    static Setup of(Set<Option> options) {
        return KNOWN.computeIfAbsent(new TreeSet<>(options), Setup::create);
    }

    private static Setup create(Set<Option> options) {
        Map<String, Object> settings = new HashMap<>();
        int initialDelayMs = options.contains(Option.INITIAL_DELAY) ? 3_000 : 0;
        int maxSize = options.contains(Option.TWO_MEMBERS_AT_MOST) ? 2 : Integer.MAX_VALUE;
        for (String type : List.of("group.consumer.", "group.streams.")) {
            settings.put(type + "session.timeout.ms", SESSION_TIMEOUT_MS);
            settings.put(type + "min.session.timeout.ms", SESSION_TIMEOUT_MS);
            settings.put(type + "assignment.interval.ms", options.contains(Option.ASSIGNMENT_INTERVAL) ? 1_000 : 0);
            settings.put(type + "max.size", maxSize);
        }
        settings.put("group.max.size", maxSize);
        settings.put("group.initial.rebalance.delay.ms", initialDelayMs);
        settings.put("group.streams.initial.rebalance.delay.ms", initialDelayMs);
        settings.put("group.streams.num.standby.replicas", options.contains(Option.STANDBY_TASKS) ? 1 : 0);
        settings.put("group.consumer.regex.refresh.interval.ms", 10_000);
        settings.put("offsets.retention.minutes", RETENTION_MINUTES);
        settings.put("offsets.retention.check.interval.ms", CLEANUP_INTERVAL_MS);
        GroupCoordinatorConfig config = GroupCoordinatorConfig.fromProps(settings);
        return new Setup(options, config, KafkaRelease.newGroupConfigManager(settings, config));
    }

    boolean has(Option option) {
        return options.contains(option);
    }
}
