package fencepost.kafka;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Lists the methods whose compiled code differs between two releases, in the classes of {@code evidence/mutation/methods.txt}.
 *
 * <p>A method includes its overloads and lambdas. {@link Instructions} says which differences count.
 */
public final class ChangedMethods {
    /** Each method's instructions by its name, and the names that the list selects. */
    private record Code(Map<String, List<String>> bodies, Set<String> selected) {
    }

    private ChangedMethods() {
    }

    /** The arguments are the list of methods, and the class paths of the old and the new release. */
    public static void main(String[] arguments) throws IOException {
        List<String> listed = new ArrayList<>();
        List<String> neighbours = new ArrayList<>();
        int total = 0;
        for (MeasuredClass measured : MeasuredClass.read(Path.of(arguments[0]))) {
            Code before = read(measured, arguments[1]);
            Code after = read(measured, arguments[2]);
            if (before.bodies.isEmpty() && after.bodies.isEmpty()) {
                System.err.println("changed-methods: neither release has the class " + measured.name());
                System.exit(2);
            }
            Set<String> methods = new TreeSet<>(before.bodies.keySet());
            methods.addAll(after.bodies.keySet());
            for (String method : methods) {
                boolean isListed = before.selected.contains(method) || after.selected.contains(method);
                total += isListed ? 1 : 0;
                List<String> old = before.bodies.get(method);
                List<String> now = after.bodies.get(method);
                if (!Objects.equals(old, now)) {
                    String kind = old == null ? "new" : now == null ? "removed" : "changed";
                    (isListed ? listed : neighbours).add("  %-8s%s#%s".formatted(kind, withoutPackage(measured.file()), method));
                }
            }
        }
        System.out.println("Other methods of the same classes:");
        neighbours.forEach(System.out::println);
        System.out.println("Listed methods:");
        listed.forEach(System.out::println);
        System.out.printf("%d of %d listed methods differ.%n", listed.size(), total);
    }

    private static Code read(MeasuredClass measured, String classPath) throws IOException {
        Code code = new Code(new HashMap<>(), new TreeSet<>());
        ClassVisitor visitor = new ClassVisitor(Opcodes.ASM9) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
                String method = MeasuredClass.sourceMethod(name);
                if (measured.selects(name, descriptor)) {
                    code.selected.add(method);
                }
                return new Instructions(code.bodies.computeIfAbsent(method, key -> new ArrayList<>())::add);
            }
        };
        for (byte[] bytes : find(measured.file(), classPath)) {
            new ClassReader(bytes).accept(visitor, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        }
        code.bodies.values().forEach(Collections::sort);
        return code;
    }

    /** The class file, or else its namesakes, because Kafka moves classes to other packages. */
    private static List<byte[]> find(String file, String classPath) throws IOException {
        String name = file.substring(file.lastIndexOf('/'));
        List<byte[]> namesakes = new ArrayList<>();
        for (String jar : classPath.split(File.pathSeparator)) {
            if (!new File(jar).getName().startsWith("kafka")) {
                continue;
            }
            try (ZipFile zip = new ZipFile(jar)) {
                for (ZipEntry entry : zip.stream().filter(one -> one.getName().endsWith(name)).toList()) {
                    byte[] bytes = zip.getInputStream(entry).readAllBytes();
                    if (entry.getName().equals(file)) {
                        return List.of(bytes);
                    }
                    namesakes.add(bytes);
                }
            }
        }
        return namesakes;
    }

    static String withoutPackage(String type) {
        return type.substring(type.lastIndexOf('/') + 1).replace(".class", "");
    }
}
