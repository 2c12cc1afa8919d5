package fencepost.kafka;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The driver on classes that {@link Mutator} rewrote. It serves many replays, because starting a JVM per mutant is slow.
 *
 * <p>The extra command {@code plant} activates a mutant. Its response lists, for each trace since the previous one, the mutants
 * that would have changed a jump.
 */
public final class MutantDriver {
    static final String NEGATE = ":negate";
    static final String BOUNDARY = ":boundary";

    private static volatile String planted = "";
    private static volatile Set<String> reached = ConcurrentHashMap.newKeySet();

    private MutantDriver() {
    }

    public static boolean differ(Object one, Object other) {
        return one != other;
    }

    public static boolean decide(int comparison, String jumpsOn, String negation, String boundary) {
        boolean original = jumpsOn.indexOf("<=>".charAt(Integer.signum(comparison) + 1)) >= 0;
        boolean inverted = reach(negation) | (comparison == 0 && reach(boundary));
        return original != inverted;
    }

    private static boolean reach(String mutant) {
        reached.add(mutant);
        return mutant.equals(planted);
    }

    public static void main(String[] arguments) throws IOException {
        PrintStream responses = System.out;
        System.setOut(System.err);
        ObjectMapper json = new ObjectMapper();
        DriverProtocol driver = new DriverProtocol(LogDirectory.create(null), Hello.CLASSIC);
        // The response to `hello` comes from Kafka's coordinator. It is no trace, so it must not kill a mutant.
        String hello = driver.answer("{\"cmd\":\"hello\"}");
        Map<String, Set<String>> reachedByTrace = new ConcurrentHashMap<>();
        Iterator<JsonNode> requests = json.readerFor(JsonNode.class).readValues(System.in);
        while (requests.hasNext()) {
            JsonNode request = requests.next();
            switch (request.path("cmd").asText()) {
                case "hello" -> responses.println(hello);
                case "bye" -> { }
                case "plant" -> {
                    planted = request.path("mutant").asText();
                    responses.println(json.writeValueAsString(reachedByTrace));
                    reachedByTrace.clear();
                }
                default -> {
                    reached = reachedByTrace.computeIfAbsent(request.path("trace").asText(), id -> ConcurrentHashMap.newKeySet());
                    responses.println(driver.answer(request.toString()));
                }
            }
        }
        System.exit(0);
    }
}
