package dev.fencepost.broker.demo;

import java.util.List;

/** The option {@code --expect-fixed}. With it, a demo succeeds only if the bug is absent and the control is clean. */
final class ExpectFixed {
    private ExpectFixed() {}

    static boolean isIn(String[] arguments) {
        return List.of(arguments).contains("--expect-fixed");
    }

    /**
     * Prints the last line, and returns {@code isClean}.
     *
     * @param expectation the correct outcome, as a clause
     */
    static boolean report(boolean isClean, String expectation) {
        System.out.println(isClean ? "Fixed: " + expectation + "." : "NOT fixed: expected that " + expectation + ".");
        return isClean;
    }
}
