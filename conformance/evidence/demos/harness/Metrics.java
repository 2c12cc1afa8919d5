package harness;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import javax.management.JMException;
import javax.management.ObjectName;

/** The controller's metrics on which operators usually alert. The brokers' are left out, because they share their names in one JVM. */
final class Metrics {
    private static final List<String> NAMES = List.of("OfflinePartitionsCount", "MetadataErrorCount");

    private Metrics() {}

    /** Those that are above 0, each with its value. */
    static List<String> alarms() {
        List<String> alarms = new ArrayList<>();
        for (String name : NAMES) {
            String bean = "kafka.controller:type=KafkaController,name=" + name;
            try {
                Number value = (Number) ManagementFactory.getPlatformMBeanServer().getAttribute(new ObjectName(bean), "Value");
                if (value.longValue() > 0) {
                    alarms.add(bean + " is " + value);
                }
            } catch (JMException unregistered) {
                // A node that stops can remove the metric.
            }
        }
        return alarms;
    }
}
