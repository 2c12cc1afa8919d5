package fencepost.kafka.histories;

import com.yammer.metrics.core.MetricsRegistry;
import fencepost.kafka.ClusterMetadata;
import fencepost.kafka.KafkaRelease;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntime;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntimeMetrics;
import org.apache.kafka.coordinator.common.runtime.CoordinatorShardBuilderSupplier;
import org.apache.kafka.coordinator.common.runtime.PartitionWriter;
import org.apache.kafka.coordinator.group.GroupCoordinatorRecordSerde;
import org.apache.kafka.coordinator.group.GroupCoordinatorService;
import org.apache.kafka.coordinator.group.GroupCoordinatorShard;
import org.apache.kafka.coordinator.group.metrics.GroupCoordinatorMetrics;
import org.apache.kafka.storage.internals.log.LogConfig;

/** Builds and calls Kafka's {@code GroupCoordinatorService} where its releases differ. Arguments are matched by their types. */
final class ServiceRelease {
    private static final Class<GroupCoordinatorService> SERVICE = GroupCoordinatorService.class;
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);
    private static final int BUFFER_BYTES = 16 * 1024;
    private static final short TRANSACTION_VERSION = 1;
    /** One per process, because each registry starts threads. */
    private static final GroupCoordinatorMetrics METRICS = new GroupCoordinatorMetrics(new MetricsRegistry(), new Metrics());
    private static final Method[] BUILDER_METHODS = CoordinatorRuntime.Builder.class.getMethods();
    private static final Method METADATA =
        KafkaRelease.firstOf(KafkaRelease.method(SERVICE, "onMetadataUpdate", 2), KafkaRelease.method(SERVICE, "onNewMetadataImage", 2));
    private static final Method PARTITIONS_DELETED = KafkaRelease.method(SERVICE, "onPartitionsDeleted", 2);
    private static final Method COMPLETE_TRANSACTION = KafkaRelease.method(SERVICE, "completeTransaction", 6);

    static final LogConfig LOG_CONFIG = new LogConfig(Map.of("max.message.bytes", BUFFER_BYTES));

    private ServiceRelease() {
    }

    /** Does what {@code GroupCoordinatorService.Builder} does, but starts no threads. */
    static GroupCoordinatorService build(Setup setup, EventLoop loop, PartitionWriter writer, Object loader) {
        CoordinatorShardBuilderSupplier<GroupCoordinatorShard, CoordinatorRecord> shards =
            () -> new GroupCoordinatorShard.Builder(setup.config(), setup.groupConfigs()).withAuthorizerPlugin(Optional.empty());
        Supplier<Integer> bufferBytes = () -> BUFFER_BYTES;
        List<Object> parts = new ArrayList<>(List.of(loop, loop.processor, loop.timer, loop.clock, writer, loader, shards, bufferBytes,
            WRITE_TIMEOUT, METRICS, proxy(CoordinatorRuntimeMetrics.class, (self, method, arguments) -> null),
            new GroupCoordinatorRecordSerde(), Compression.NONE, OptionalInt.empty(), Optional.empty(), setup.config(), setup.groupConfigs()));
        var builder = new CoordinatorRuntime.Builder<GroupCoordinatorShard, CoordinatorRecord>();
        for (Method method : BUILDER_METHODS) {
            if (method.getName().startsWith("with") && !method.getName().equals("withLogPrefix")) {
                KafkaRelease.call(method, builder, arguments(method.getParameterTypes(), parts));
            }
        }
        parts.add(builder.build());
        Constructor<?> constructor = SERVICE.getDeclaredConstructors()[0];
        constructor.setAccessible(true);
        return (GroupCoordinatorService) KafkaRelease.make(constructor, arguments(constructor.getParameterTypes(), parts));
    }

    static void onMetadataUpdate(GroupCoordinatorService service, ClusterMetadata.Change change, List<TopicPartition> deleted) {
        KafkaRelease.call(METADATA, service, arguments(METADATA.getParameterTypes(), List.of(change.delta(), change.image())));
        if (PARTITIONS_DELETED != null && !deleted.isEmpty()) {
            KafkaRelease.call(PARTITIONS_DELETED, service, deleted, null);
        }
    }

    static CompletableFuture<?> completeTransaction(GroupCoordinatorService service, long producerId, TransactionResult result) {
        Object last = COMPLETE_TRANSACTION.getParameterTypes()[5] == Duration.class ? WRITE_TIMEOUT : TRANSACTION_VERSION;
        return (CompletableFuture<?>) KafkaRelease.call(COMPLETE_TRANSACTION, service, Broker.PARTITION, producerId, (short) 0, 0, result, last);
    }

    /** Implements an interface whose signatures differ between releases. */
    static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    /** Passes null for the parts that only share groups use. */
    private static Object[] arguments(Class<?>[] types, List<Object> parts) {
        return Arrays.stream(types).map(type -> {
            if (type.getSimpleName().equals("LogContext")) {
                Constructor<?> plain = Arrays.stream(type.getConstructors()).filter(each -> each.getParameterCount() == 0).findAny().orElseThrow();
                return KafkaRelease.make(plain);
            }
            return type == int.class ? (Object) 0 : parts.stream().filter(type::isInstance).findFirst().orElse(null);
        }).toArray();
    }
}
