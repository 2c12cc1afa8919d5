package fencepost.kafka;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Rewrites the measured methods, so that {@link MutantDriver} decides each conditional jump, and can skip each statement.
 *
 * <p>Takes the method list and an output folder. Prints each mutant with its protocol and the last names before it. Every jump has
 * a mutant that negates it. An ordering comparison has a second one that moves its boundary by one. A call without a result and an
 * assignment to a field have one that drops them. Logging, metrics, locks and assertions have none.
 */
final class Mutator extends MethodVisitor {
    /** The outcomes of a comparison for which IFEQ, IFNE, IFLT, IFGE, IFGT and IFLE jump. */
    private static final String[] JUMPS_ON = {"=", "<>", "<", "=>", ">", "<="};
    private static final Map<String, Integer> JUMPS_PER_LINE = new HashMap<>();
    private static final Map<String, Integer> STATEMENTS_PER_LINE = new HashMap<>();
    /** Matches OWNER.NAME of the calls that are never dropped. */
    private static final Pattern KEPT_CALLS = Pattern.compile(
        "slf4j|Logger|[Mm]etric|Stats\\.|Throttler|concurrent/locks|scala/runtime|\\.(<init>|trace|debug|info|warn|error)$");
    private static final int NAMES_SHOWN = 3;

    private final MeasuredClass measured;
    private final String method;
    /** The methods and fields that the code has used so far. */
    private final List<String> names = new ArrayList<>();
    private int line;
    private boolean afterGuard;

    private Mutator(MethodVisitor next, MeasuredClass measured, String method) {
        super(Opcodes.ASM9, next);
        this.measured = measured;
        this.method = MeasuredClass.sourceMethod(method);
    }

    public static void main(String[] arguments) throws IOException {
        for (MeasuredClass measured : MeasuredClass.read(Path.of(arguments[0]))) {
            ClassWriter output = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
            new ClassReader(measured.bytes()).accept(new ClassVisitor(Opcodes.ASM9, output) {
                @Override
                public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
                    MethodVisitor next = super.visitMethod(access, name, descriptor, signature, thrown);
                    boolean isScalaLogMessage =
                        name.startsWith("$anonfun") && Type.getReturnType(descriptor).equals(Type.getType(String.class));
                    boolean onlyForwards = (access & Opcodes.ACC_BRIDGE) != 0 || name.endsWith("$adapted");
                    return measured.selects(name, descriptor) && !isScalaLogMessage && !onlyForwards
                        ? new Mutator(next, measured, name) : next;
                }
            }, ClassReader.SKIP_FRAMES);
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
        names.add(name);
        Label after = new Label();
        if (Type.getReturnType(descriptor).equals(Type.VOID_TYPE) && !KEPT_CALLS.matcher(owner + "." + name).find()) {
            skipIfPlanted(after, opcode != Opcodes.INVOKESTATIC, Type.getArgumentTypes(descriptor));
        }
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        super.visitLabel(after);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        afterGuard = name.equals("$assertionsDisabled");
        names.add(name);
        Label after = new Label();
        if (opcode == Opcodes.PUTFIELD) {
            skipIfPlanted(after, true, Type.getType(descriptor));
        }
        super.visitFieldInsn(opcode, owner, name, descriptor);
        super.visitLabel(after);
    }

    /** Emits code that, if the mutant is planted, discards the operands of the next instruction and jumps over it. */
    private void skipIfPlanted(Label after, boolean hasReceiver, Type... operands) {
        String mutant = place(STATEMENTS_PER_LINE) + MutantDriver.DROP;
        print(mutant);
        Label original = new Label();
        super.visitLdcInsn(mutant);
        call(Type.getInternalName(MutantDriver.class), "isPlanted", "(Ljava/lang/String;)Z");
        super.visitJumpInsn(Opcodes.IFEQ, original);
        for (int left = operands.length; left > 0; left--) {
            super.visitInsn(operands[left - 1].getSize() == 1 ? Opcodes.POP : Opcodes.POP2);
        }
        if (hasReceiver) {
            super.visitInsn(Opcodes.POP);
        }
        super.visitJumpInsn(Opcodes.GOTO, after);
        super.visitLabel(original);
    }

    private String place(Map<String, Integer> perLine) {
        String place = measured.simpleName() + "." + method + ":" + line;
        return place + ":" + perLine.merge(place, 1, Integer::sum);
    }

    private void print(String mutant) {
        List<String> recent = names.subList(Math.max(0, names.size() - NAMES_SHOWN), names.size());
        System.out.println(measured.protocol() + " " + mutant + " " + String.join(" ", recent));
    }

    @Override
    public void visitJumpInsn(int opcode, Label target) {
        if (opcode == Opcodes.GOTO || afterGuard) {
            afterGuard = false;
            super.visitJumpInsn(opcode, target);
            return;
        }
        int relation = opcode >= Opcodes.IFNULL ? opcode - Opcodes.IFNULL : (opcode - Opcodes.IFEQ) % JUMPS_ON.length;
        String jump = place(JUMPS_PER_LINE);
        print(jump + MutantDriver.NEGATE);
        if (relation >= Opcodes.IFLT - Opcodes.IFEQ) {
            print(jump + MutantDriver.BOUNDARY);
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
