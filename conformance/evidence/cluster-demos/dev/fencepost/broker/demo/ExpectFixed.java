package dev.fencepost.broker.demo;

import dev.fencepost.broker.SingleNodeBroker;
import java.util.List;

/** The option {@code --expect-fixed}. With it, a demo succeeds only if the bug is absent and the control is clean. */
final class ExpectFixed {
    private ExpectFixed() {}

    static boolean isIn(String[] arguments) {
        return List.of(arguments).contains("--expect-fixed");
    }

    /**
     * Prints the last line, and returns true if the run was clean with the demo's own settings.
     *
     * @param expectation the correct outcome, as a clause
     */
    static boolean report(boolean isClean, String expectation) {
        if (isClean && !SingleNodeBroker.overridden().isEmpty()) {
            System.out.println("No result: the bug did not appear with " + String.join(" and ", SingleNodeBroker.overridden())
                    + ", but the demo needs its own settings. Run it without FENCEPOST_KAFKA_SETTINGS.");
            return false;
        }
        System.out.println(isClean ? "Fixed: " + expectation + "." : "NOT fixed: expected that " + expectation + ".");
        return isClean;
    }
}
