import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.function.Function;
import java.util.function.LongSupplier;
import kafka.server.BrokerServer;
import kafka.server.ControllerServer;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.PartitionRegistration;

/** One of Kafka's servers, from the classes of this class's own loader. Other loaders reach it through the JDK's interfaces. */
public final class MixedNode implements AutoCloseable, Function<String, String>, LongSupplier {
    private final KafkaRaftServer server;
    private final boolean isController;

    /** Formats the node's disk if that is new, and starts it. */
    public MixedNode(Path file, String clusterId) throws IOException {
        String[] format = {"format", "--ignore-formatted", "-t", clusterId, "-c", file.toString()};
        if (StorageTool.execute(format, new PrintStream(OutputStream.nullOutputStream())) != 0) {
            throw new IOException("could not format the disk of " + file);
        }
        Properties settings = new Properties();
        try (var in = Files.newInputStream(file)) {
            settings.load(in);
        }
        isController = settings.get("process.roles").equals("controller");
        server = new KafkaRaftServer(KafkaConfig.fromProps(settings, false), Time.SYSTEM);
        server.startup();
    }

    /** What this node has made of the metadata log, for partition 0 of a topic. */
    @Override
    public String apply(String topic) {
        MetadataImage image = isController ? part("controller", ControllerServer.class).metadataCache().currentImage()
                : part("broker", BrokerServer.class).metadataCache().currentImage();
        if (image.topics().getTopic(topic) == null) {
            return "no such topic";
        }
        PartitionRegistration partition = image.topics().getTopic(topic).partitions().get(0);
        return partition.toString();
    }

    /** A broker's epoch. */
    @Override
    public long getAsLong() {
        return part("broker", BrokerServer.class).lifecycleManager().brokerEpoch();
    }

    @Override
    public void close() {
        server.shutdown();
    }

    private <T> T part(String name, Class<T> type) {
        try {
            Field field = KafkaRaftServer.class.getDeclaredField(name);
            field.setAccessible(true);
            return type.cast(((scala.Option<?>) field.get(server)).get());
        } catch (ReflectiveOperationException missing) {
            throw new IllegalStateException("this Kafka's KafkaRaftServer has no field " + name, missing);
        }
    }
}
