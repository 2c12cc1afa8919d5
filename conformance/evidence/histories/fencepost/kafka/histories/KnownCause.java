package fencepost.kafka.histories;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * An entry of the list of known causes.
 *
 * @param failure must be found in the failure's kind
 * @param steps must be found in the shrunk history's steps, in this order
 * @param exclusions must be found in none of those steps
 */
record KnownCause(String name, Pattern failure, List<Pattern> steps, List<Pattern> exclusions) {
    /** Reads entries of a line {@code cause}, a line {@code failure}, and any number of lines {@code step} and {@code unless}. */
    static List<KnownCause> read(Path file) throws IOException {
        List<KnownCause> causes = new ArrayList<>();
        String name = null;
        int number = 0;
        for (String line : Files.readAllLines(file)) {
            number++;
            String[] words = line.strip().split("\\s+", 2);
            if (line.isBlank() || words[0].startsWith("#")) {
                continue;
            }
            try {
                if (words.length == 2 && words[0].equals("cause") && name == null) {
                    name = words[1];
                } else if (words.length == 2 && words[0].equals("failure") && name != null) {
                    causes.add(new KnownCause(name, Pattern.compile(words[1]), new ArrayList<>(), new ArrayList<>()));
                    name = null;
                } else if (words.length == 2 && words[0].equals("step") && name == null && !causes.isEmpty()) {
                    causes.get(causes.size() - 1).steps.add(Pattern.compile(words[1]));
                } else if (words.length == 2 && words[0].equals("unless") && name == null) {
                    // An entry without steps is matched before the history is shrunk, so it could exclude nothing.
                    if (causes.isEmpty() || causes.get(causes.size() - 1).steps.isEmpty()) {
                        throw new IllegalArgumentException("`unless` must follow a `step`");
                    }
                    causes.get(causes.size() - 1).exclusions.add(Pattern.compile(words[1]));
                } else {
                    throw new IllegalArgumentException(name == null ? "expected `cause NAME`, `step PATTERN` or `unless PATTERN`"
                        : "expected `failure PATTERN`");
                }
            } catch (IllegalArgumentException problem) {
                throw new IllegalArgumentException(file + ":" + number + ": " + problem.getMessage(), problem);
            }
        }
        if (name != null) {
            throw new IllegalArgumentException(file + ": the cause " + name + " has no `failure`");
        }
        return causes;
    }

    boolean explains(String kind, List<String> lines) {
        int found = 0;
        for (String line : lines) {
            if (exclusions.stream().anyMatch(exclusion -> exclusion.matcher(line).find())) {
                return false;
            }
            if (found < steps.size() && steps.get(found).matcher(line).find()) {
                found++;
            }
        }
        return found == steps.size() && failure.matcher(kind).find();
    }
}
