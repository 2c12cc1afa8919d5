package fencepost.kafka;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Rewrites the measured methods, so that {@link MutantDriver} decides each conditional jump.
 *
 * <p>Takes the method list and an output folder, and prints each mutant with its protocol. Every jump has a mutant that negates
 * it. An ordering comparison has a second one that moves its boundary by one. Guards of logging and assertions have none.
 */
final class Mutator extends MethodVisitor {
    /** The outcomes of a comparison for which IFEQ, IFNE, IFLT, IFGE, IFGT and IFLE jump. */
    private static final String[] JUMPS_ON = {"=", "<>", "<", "=>", ">", "<="};
    private static final Map<String, Integer> JUMPS_PER_LINE = new HashMap<>();

    private final MeasuredClass measured;
    private final String method;
    private int line;
    private boolean afterGuard;

    private Mutator(MethodVisitor next, MeasuredClass measured, String method) {
        super(Opcodes.ASM9, next);
        this.measured = measured;
        this.method = MeasuredClass.sourceMethod(method);
    }

    public static void main(String[] arguments) throws IOException {
        for (MeasuredClass measured : MeasuredClass.read(Path.of(arguments[0]))) {
            ClassWriter output = new ClassWriter(ClassWriter.COMPUTE_MAXS);
            new ClassReader(measured.bytes()).accept(new ClassVisitor(Opcodes.ASM9, output) {
                @Override
                public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
                    MethodVisitor next = super.visitMethod(access, name, descriptor, signature, thrown);
                    boolean isScalaLogMessage =
                        name.startsWith("$anonfun") && Type.getReturnType(descriptor).equals(Type.getType(String.class));
                    return measured.selects(name, descriptor) && !isScalaLogMessage ? new Mutator(next, measured, name) : next;
                }
            }, 0);
            Path target = Path.of(arguments[1], measured.file());
            Files.createDirectories(target.getParent());
            Files.write(target, output.toByteArray());
        }
    }

    @Override
    public void visitLineNumber(int number, Label start) {
        line = number;
        super.visitLineNumber(number, start);
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        afterGuard = name.matches("is(Error|Warn|Info|Debug|Trace)Enabled");
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        afterGuard = name.equals("$assertionsDisabled");
        super.visitFieldInsn(opcode, owner, name, descriptor);
    }

    @Override
    public void visitJumpInsn(int opcode, Label target) {
        if (opcode == Opcodes.GOTO || afterGuard) {
            afterGuard = false;
            super.visitJumpInsn(opcode, target);
            return;
        }
        int relation = opcode >= Opcodes.IFNULL ? opcode - Opcodes.IFNULL : (opcode - Opcodes.IFEQ) % JUMPS_ON.length;
        String place = measured.simpleName() + "." + method + ":" + line;
        String jump = place + ":" + JUMPS_PER_LINE.merge(place, 1, Integer::sum);
        System.out.println(measured.protocol() + " " + jump + MutantDriver.NEGATE);
        if (relation >= Opcodes.IFLT - Opcodes.IFEQ) {
            System.out.println(measured.protocol() + " " + jump + MutantDriver.BOUNDARY);
        }

        // Reduce the operands to one integer that is compared with zero.
        if (opcode >= Opcodes.IFNULL) {
            call("java/util/Objects", "nonNull", "(Ljava/lang/Object;)Z");
        } else if (opcode >= Opcodes.IF_ACMPEQ) {
            call(Type.getInternalName(MutantDriver.class), "differ", "(Ljava/lang/Object;Ljava/lang/Object;)Z");
        } else if (opcode >= Opcodes.IF_ICMPEQ) {
            call("java/lang/Integer", "compare", "(II)I");
        }
        super.visitLdcInsn(JUMPS_ON[relation]);
        super.visitLdcInsn(jump + MutantDriver.NEGATE);
        super.visitLdcInsn(jump + MutantDriver.BOUNDARY);
        call(Type.getInternalName(MutantDriver.class), "decide", "(ILjava/lang/String;Ljava/lang/String;Ljava/lang/String;)Z");
        super.visitJumpInsn(Opcodes.IFNE, target);
    }

    private void call(String owner, String name, String descriptor) {
        super.visitMethodInsn(Opcodes.INVOKESTATIC, owner, name, descriptor, false);
    }
}
