package fencepost.kafka.histories;

import java.security.Provider;
import java.security.SecureRandomSpi;
import java.security.Security;
import java.util.Random;

/**
 * Makes {@code UUID.randomUUID} repeatable in this process. Kafka uses it for classic member ids, whose hash order decides the
 * group's leader and its assignment.
 */
public final class SeededIds extends SecureRandomSpi {
    private static final long serialVersionUID = 1;
    private static final Random RANDOM = new Random();

    /** The JDK creates the instance. */
    public SeededIds() {
    }

    /** Must run before the first UUID is generated. */
    static void install() {
        Provider provider = new Provider("SeededIds", "1", "Repeatable member ids") {
            private static final long serialVersionUID = 1;
        };
        provider.put("SecureRandom.Seeded", SeededIds.class.getName());
        Security.insertProviderAt(provider, 1);
    }

    static void restart(long seed) {
        RANDOM.setSeed(seed);
    }

    @Override
    protected void engineSetSeed(byte[] seed) {
    }

    @Override
    protected void engineNextBytes(byte[] bytes) {
        RANDOM.nextBytes(bytes);
    }

    @Override
    protected byte[] engineGenerateSeed(int length) {
        return new byte[length];
    }
}
