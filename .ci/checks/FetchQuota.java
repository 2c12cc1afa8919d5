import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/** Limits the replayer to fetching 1 KiB per second from the broker at BOOTSTRAP. */
final class FetchQuota {
    private FetchQuota() {
    }

    public static void main(String[] arguments) throws Exception {
        var client = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "fencepost"));
        var quota = new ClientQuotaAlteration.Op("consumer_byte_rate", 1024.0);
        try (Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", System.getenv("BOOTSTRAP")))) {
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(client, List.of(quota)))).all().get();
        }
    }
}
