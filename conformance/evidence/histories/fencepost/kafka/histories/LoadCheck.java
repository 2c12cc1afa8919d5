package fencepost.kafka.histories;

import fencepost.kafka.KafkaRelease;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.coordinator.group.Group;
import org.apache.kafka.timeline.TimelineObject;

/**
 * Checks that a coordinator that loads the log has the live coordinator's state. It compares Kafka's objects field by field,
 * so it also covers the indexes that no request shows, and the fields that a later release adds.
 */
final class LoadCheck {
    /** Fields that Kafka deliberately does not store, and references to shared services. */
    private static final Set<String> NOT_STORED = Set.of("log", "logContext", "time", "metrics", "snapshotRegistry",
        "metadataRefreshDeadline", "configuredTopology", "refinedAssignment", "endpointInformationEpoch", "endpointToPartitionsCache", "shutdownRequestMemberId",
        "previousState", "newMemberAdded", "isNew", "pendingJoinMembers", "pendingSyncMembers", "supportedProtocols", "currentStateTimestamp");
    private static final Map<Class<?>, List<Field>> FIELDS = new HashMap<>();

    private LoadCheck() {
    }

    /** @param how says how the log was read, for the failure's kind */
    static void compare(Broker live, Broker loaded, String how, Journal journal) {
        Map<String, String> expected = new TreeMap<>();
        Map<String, String> found = new TreeMap<>();
        // A classic group is stored only when a rebalance ends.
        boolean unstored = isClassic(live.group()) && isClassic(loaded.group())
            && (live.writeFailed() || live.group() != null && !Set.of("Stable", "Empty").contains(live.group().stateAsString()));
        flatten(live, !unstored, expected);
        flatten(loaded, !unstored, found);
        Set<String> paths = new TreeSet<>(expected.keySet());
        paths.addAll(found.keySet());
        for (String path : paths) {
            if (!Objects.equals(expected.get(path), found.get(path))) {
                journal.note(() -> "another coordinator loads " + how);
                journal.fail("load: " + path.replaceAll("\\[[^]]*]", "") + " differs after loading " + how,
                    path + " is " + expected.get(path) + " in the live coordinator, and " + found.get(path) + " in the loaded one");
                return;
            }
        }
    }

    private static boolean isClassic(Group group) {
        return group == null || group.type() == Group.GroupType.CLASSIC;
    }

    private static void flatten(Broker broker, boolean withGroup, Map<String, String> values) {
        Group group = broker.group();
        // An empty classic group only holds offsets. Loading creates it from them.
        if (withGroup && !(isClassic(group) && broker.members().isEmpty())) {
            values.put("(type of the group)", group.type().toString());
            flatten(group.getClass().getSimpleName(), group, values);
        }
        for (String field : List.of("offsets", "pendingTransactionalOffsets")) {
            flatten(field, KafkaRelease.peek(broker.manager("offsetMetadataManager"), field), values);
        }
    }

    private static void flatten(String path, Object value, Map<String, String> values) {
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, item) -> flatten(path + "[" + key + "]", item, values));
        } else if (value instanceof Collection<?> items) {
            if (!items.isEmpty()) {
                values.put(path, Client.sorted(items));
            }
        } else if (value instanceof Optional<?> optional) {
            flatten(path, optional.orElse(null), values);
        } else if (value instanceof TimelineObject<?> timeline) {
            flatten(path, timeline.get(), values);
        } else if (value instanceof byte[] bytes) {
            values.put(path, Arrays.toString(bytes));
        } else if (value != null && !(value instanceof Enum) && value.getClass().getName().startsWith("org.apache.kafka.coordinator.")) {
            for (Field field : FIELDS.computeIfAbsent(value.getClass(), LoadCheck::storedFields)) {
                flatten(path + "." + field.getName(), KafkaRelease.peek(field, value), values);
            }
        } else if (value != null) {
            values.put(path, value.toString());
        }
    }

    private static List<Field> storedFields(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        for (Class<?> holder = type; holder.getName().startsWith("org.apache.kafka."); holder = holder.getSuperclass()) {
            for (Field field : holder.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !field.isSynthetic() && !NOT_STORED.contains(field.getName())) {
                    field.setAccessible(true);
                    fields.add(field);
                }
            }
        }
        return fields;
    }
}
