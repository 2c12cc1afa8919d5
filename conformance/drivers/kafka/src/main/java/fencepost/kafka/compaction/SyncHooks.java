package fencepost.kafka.compaction;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Reports Kafka's {@code fsync} calls to {@link SyncedFiles}. Java has no way to observe them, so three of Kafka's classes are
 * loaded with their calls of {@code FileChannel#open} and {@code FileChannel#force} redirected to this class.
 */
public final class SyncHooks {
    static final Map<Path, SyncedFiles> WATCHED = new ConcurrentHashMap<>();
    /** Each class has a neighbour that gives access to its package. {@code FileRecords} moved in Kafka 4.3. */
    private static final Map<String, String> NEIGHBOURS = Map.of(
        "org.apache.kafka.common.utils.Utils", "Timer",
        "org.apache.kafka.common.record.FileRecords", "BaseRecords",
        "org.apache.kafka.common.record.internal.FileRecords", "BaseRecords",
        "org.apache.kafka.storage.internals.log.ProducerStateManager", "AppendOrigin");
    private static final String CHANNEL = Type.getInternalName(FileChannel.class);
    private static volatile boolean isInstalled;

    private SyncHooks() {
    }

    /** Must run before Kafka's classes are used. */
    public static void install() throws IOException, IllegalAccessException {
        for (Map.Entry<String, String> entry : NEIGHBOURS.entrySet()) {
            String name = entry.getKey();
            try (InputStream original = ClassLoader.getSystemResourceAsStream(name.replace('.', '/') + ".class")) {
                if (original != null) {
                    Class<?> neighbour = ClassLoader.getSystemClassLoader().loadClass(name.replaceFirst("\\w+$", entry.getValue()));
                    MethodHandles.privateLookupIn(neighbour, MethodHandles.lookup()).defineClass(redirect(new ClassReader(original)));
                }
            } catch (ClassNotFoundException | IllegalArgumentException otherBuild) {
                // A later Kafka or class file version costs only the traces with a power failure.
                return;
            }
        }
        isInstalled = true;
    }

    static boolean isInstalled() {
        return isInstalled;
    }

    private static byte[] redirect(ClassReader original) {
        ClassWriter output = new ClassWriter(0);
        original.accept(new ClassVisitor(Opcodes.ASM9, output) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
                return new Redirection(super.visitMethod(access, name, descriptor, signature, thrown));
            }
        }, 0);
        return output.toByteArray();
    }

    private static final class Redirection extends MethodVisitor {
        Redirection(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            String hooks = Type.getInternalName(SyncHooks.class);
            if (owner.equals(CHANNEL) && name.equals("force")) {
                super.visitMethodInsn(Opcodes.INVOKESTATIC, hooks, name, "(L" + CHANNEL + ";Z)V", false);
            } else if (owner.equals(CHANNEL) && name.equals("open") && Type.getArgumentCount(descriptor) == 2) {
                super.visitMethodInsn(opcode, hooks, name, descriptor, false);
            } else {
                super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
            }
        }
    }

    public static FileChannel open(Path path, OpenOption... options) throws IOException {
        FileChannel channel = FileChannel.open(path, options);
        for (SyncedFiles files : WATCHED.values()) {
            files.opened(channel, path);
        }
        return channel;
    }

    public static void force(FileChannel channel, boolean withMetadata) throws IOException {
        channel.force(withMetadata);
        for (SyncedFiles files : WATCHED.values()) {
            files.synced(channel);
        }
    }
}
