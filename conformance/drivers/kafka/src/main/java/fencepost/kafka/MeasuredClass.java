package fencepost.kafka;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A class of Kafka with the methods that {@code evidence/mutation/methods.txt} selects in it. */
record MeasuredClass(String protocol, String name, List<String> selectors) {
    private static final Set<String> BOILERPLATE = Set.of("<init>", "<clinit>", "toString", "equals", "hashCode");

    static Collection<MeasuredClass> read(Path list) throws IOException {
        Map<String, MeasuredClass> classes = new LinkedHashMap<>();
        Files.readAllLines(list).stream().filter(line -> !line.startsWith("#")).map(line -> line.split(" ", 3)).forEach(fields ->
            classes.computeIfAbsent(fields[1], name -> new MeasuredClass(fields[0], name, new ArrayList<>()))
                .selectors.addAll(List.of(fields[2].split(" "))));
        return classes.values();
    }

    /** The method whose source holds this one, if it is a lambda of Java or Scala. */
    static String sourceMethod(String method) {
        if (method.startsWith("lambda$")) {
            return method.split("\\$")[1];
        }
        return method.startsWith("$anonfun$") ? method.split("\\$")[2] : method;
    }

    boolean selects(String method, String descriptor) {
        String source = sourceMethod(method);
        return selectors.contains(source) || selectors.contains("*") && !BOILERPLATE.contains(source)
            || selectors.stream().anyMatch(selector ->
                selector.startsWith(source + ":") && descriptor.contains(selector.substring(source.length() + 1)));
    }

    String simpleName() {
        return name.substring(name.lastIndexOf('.') + 1).split("\\$")[0];
    }

    String file() {
        return name.replace('.', '/') + ".class";
    }

    byte[] bytes() throws IOException {
        try (InputStream stream = ClassLoader.getSystemResourceAsStream(file())) {
            return stream.readAllBytes();
        }
    }
}
