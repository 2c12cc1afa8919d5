package dev.fencepost.broker;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import kafka.tools.StorageTool;

/**
 * The Kafka build that the brokers run. By default it is this module's own. The system property
 * {@code fencepost.broker.classpath} selects another one, which runs in separate processes. The clients in this JVM stay
 * the same.
 */
public final class BrokerJars {
    private static final String OTHER = System.getProperty("fencepost.broker.classpath");
    private static final String CLASSPATH = OTHER == null ? System.getProperty("java.class.path") : OTHER;

    private BrokerJars() {}

    /** True if the brokers run another build than this JVM. */
    static boolean areSeparate() {
        return OTHER != null;
    }

    /** Returns the command that runs one of Kafka's programs. */
    public static List<String> command(String... mainClassAndArguments) {
        return java(CLASSPATH, "info", mainClassAndArguments);
    }

    /** Returns the command that runs one of our programs with the clients of the brokers' build. */
    public static List<String> client(Class<?> mainClass, String... arguments) {
        // Our own class path already has a logger, and SLF4J warns about a second one.
        List<String> entries = new ArrayList<>(List.of(CLASSPATH.split(File.pathSeparator)));
        entries.removeIf(entry -> entry.contains("slf4j-simple"));
        entries.add(System.getProperty("java.class.path"));
        List<String> command = java(String.join(File.pathSeparator, entries), "error", mainClass.getName());
        command.addAll(List.of(arguments));
        return command;
    }

    private static List<String> java(String classPath, String logLevel, String... mainClassAndArguments) {
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=" + logLevel, "-cp", classPath));
        command.addAll(List.of(mainClassAndArguments));
        return command;
    }

    /** Returns the brokers' Kafka version. */
    public static String version() throws IOException {
        List<URL> entries = new ArrayList<>();
        for (String entry : CLASSPATH.split(File.pathSeparator)) {
            entries.add(Path.of(entry).toUri().toURL());
        }
        try (URLClassLoader loader = new URLClassLoader(entries.toArray(URL[]::new), null);
                InputStream stream = loader.getResourceAsStream("kafka/kafka-version.properties")) {
            Properties properties = new Properties();
            properties.load(stream);
            return properties.getProperty("version");
        }
    }

    /** Formats the log directories of the node that has this properties file. */
    public static void format(String clusterId, Path properties) throws IOException {
        String[] arguments = {"format", "-t", clusterId, "-c", properties.toString()};
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        int status;
        if (areSeparate()) {
            List<String> command = command("kafka.tools.StorageTool");
            command.addAll(List.of(arguments));
            Process tool = new ProcessBuilder(command).redirectErrorStream(true).start();
            tool.getInputStream().transferTo(output);
            status = tool.onExit().join().exitValue();
        } else {
            status = StorageTool.execute(arguments, new PrintStream(output, true, StandardCharsets.UTF_8));
        }
        if (status != 0) {
            throw new IllegalStateException("formatting failed: " + output.toString(StandardCharsets.UTF_8));
        }
    }
}
