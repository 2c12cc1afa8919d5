package dev.fencepost.broker.demo;

/** Prints a demo's results in the words of the scenarios, which {@code survey_demos.py} reads. */
final class Observed {
    private Observed() {}

    /** A run can show neither the bug nor the correct outcome. It then gets no line. */
    static void bug(boolean appeared, boolean isCorrect, String observation) {
        if (appeared || isCorrect) {
            System.out.println((appeared ? "bug: " : "no bug: ") + observation);
        }
    }

    static void control(boolean isClean, String observation) {
        System.out.println((isClean ? "control: " : "control FAILED: ") + observation);
    }

    static void workaround(boolean isClean, String observation) {
        System.out.println((isClean ? "workaround: " : "workaround FAILED: ") + observation);
    }

    static void ruledOut(String condition, boolean isClean, String observation) {
        System.out.println((isClean ? "ruled out if " : "NOT ruled out if ") + condition + ": " + observation);
    }

    static void despite(String condition) {
        System.out.println("despite: " + condition);
    }

    /** The following lines belong to this finding. Only a demo of several findings needs it. */
    static void finding(String name) {
        System.out.println("\nfinding: " + name);
    }
}
