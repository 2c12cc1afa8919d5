package fencepost.kafka;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Turns a method's code into a text that a refactoring of other code leaves unchanged. It omits packages, parameter types, string
 * constants and the numbers of lambdas.
 */
final class Instructions extends MethodVisitor {
    private final List<Object> words = new ArrayList<>();
    private final Map<Label, Integer> labels = new IdentityHashMap<>();
    private final Consumer<String> receiver;

    Instructions(Consumer<String> receiver) {
        super(Opcodes.ASM9);
        this.receiver = receiver;
    }

    private void add(Object... parts) {
        words.add(Arrays.asList(parts));
    }

    private int number(Label label) {
        return labels.computeIfAbsent(label, key -> labels.size());
    }

    @Override
    public void visitInsn(int opcode) {
        add(opcode);
    }

    @Override
    public void visitIntInsn(int opcode, int operand) {
        add(opcode, operand);
    }

    @Override
    public void visitVarInsn(int opcode, int variable) {
        add(opcode, variable);
    }

    @Override
    public void visitIincInsn(int variable, int increment) {
        add(Opcodes.IINC, variable, increment);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        add(opcode, ChangedMethods.withoutPackage(type));
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        add(opcode, name);
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        add("call", MeasuredClass.sourceMethod(name));
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        add(Opcodes.INVOKEDYNAMIC, Arrays.stream(arguments).filter(Handle.class::isInstance)
            .map(target -> MeasuredClass.sourceMethod(((Handle) target).getName())).toList());
    }

    @Override
    public void visitLdcInsn(Object constant) {
        add(Opcodes.LDC, constant instanceof Number ? constant : "");
    }

    @Override
    public void visitLabel(Label label) {
        add("label", number(label));
    }

    @Override
    public void visitJumpInsn(int opcode, Label target) {
        add(opcode, number(target));
    }

    @Override
    public void visitTableSwitchInsn(int lowest, int highest, Label otherwise, Label... targets) {
        add(Opcodes.TABLESWITCH, lowest, number(otherwise), Arrays.stream(targets).map(this::number).toList());
    }

    @Override
    public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] targets) {
        add(Opcodes.LOOKUPSWITCH, Arrays.toString(keys), number(otherwise), Arrays.stream(targets).map(this::number).toList());
    }

    @Override
    public void visitTryCatchBlock(Label start, Label end, Label handler, String type) {
        add("catch", number(start), number(end), number(handler), type == null ? "" : ChangedMethods.withoutPackage(type));
    }

    @Override
    public void visitEnd() {
        receiver.accept(words.toString());
    }
}
