package io.doudou.wiring;

import io.doudou.api.Generated;

import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the calls in compiled code, with what is known of their arguments. It follows values
 * through the operand stack and the local variables of one method; after an instruction that it
 * does not model, it knows none. Generated classes are skipped.
 */
final class CallsInCode {

    /**
     * What is known of a value.
     *
     * @param text a string constant, or the name of a job; empty for any other value
     * @param names the topics of some listeners, or the interface of some routes
     */
    record Value(String text, Set<String> names) {
        static final Value UNKNOWN = new Value("", Set.of());

        boolean isText() {
            return !text.isEmpty();
        }
    }

    /**
     * A call, or a reference to a method.
     *
     * @param owner and {@code result} are qualified names of classes
     * @param operands the receiver, if there is one, and then the arguments
     */
    record Call(String owner, String name, String result, List<Value> operands) {

        boolean is(String type, String method) {
            return owner.equals(type) && name.equals(method);
        }

        Value operand(int index) {
            return index < operands.size() ? operands.get(index) : Value.UNKNOWN;
        }

        /** Whether it names the queue of listeners or of options, in its last operand. */
        boolean namesQueue() {
            return owner.startsWith("io.doudou.broker.")
                    && (name.equals("queue") || name.equals("exactQueue"))
                    && (operands.size() == 2 || (operands.size() == 1 && result.equals(owner)));
        }
    }

    private final Function<Call, Value> reader;
    private final Deque<Value> stack = new ArrayDeque<>();
    private final Map<Integer, Value> locals = new HashMap<>();
    private final Set<Label> jumps = new HashSet<>();

    /**
     * @param reader gets each call, and returns what is known of its result
     */
    CallsInCode(Function<Call, Value> reader) {
        this.reader = reader;
    }

    /** Reads the classes in a folder, or in the root of a jar. */
    void read(Path classes) throws IOException {
        if (Files.isDirectory(classes)) {
            try (var files = Files.walk(classes)) {
                for (var file : files.filter(it -> it.toString().endsWith(".class")).toList()) {
                    read(ClassFile.of().parse(file));
                }
            }
        }
    }

    private void read(ClassModel type) {
        for (var method : isGenerated(type) ? List.<MethodModel>of() : type.methods()) {
            stack.clear();
            locals.clear();
            jumps.clear();
            method.code().ifPresent(code -> code.forEach(this::follow));
        }
    }

    private static boolean isGenerated(ClassModel type) {
        return type.findAttribute(Attributes.runtimeInvisibleAnnotations()).stream()
                .flatMap(it -> it.annotations().stream())
                .anyMatch(it -> it.className().equalsString(Generated.class.descriptorString()));
    }

    private void follow(CodeElement element) {
        switch (element) {
            case ConstantInstruction it ->
                    stack.push(
                            it.constantValue() instanceof String text
                                    ? new Value(text, Set.of())
                                    : Value.UNKNOWN);
            case LoadInstruction it -> stack.push(locals.getOrDefault(it.slot(), Value.UNKNOWN));
            case StoreInstruction it -> locals.merge(it.slot(), pop(), (_, _) -> Value.UNKNOWN);
            case InvokeInstruction it -> invoke(it);
            case InvokeDynamicInstruction it -> invoke(it);
            case NewObjectInstruction _ -> stack.push(Value.UNKNOWN);
            case FieldInstruction it when it.opcode() == Opcode.GETSTATIC ->
                    stack.push(Value.UNKNOWN);
            case FieldInstruction it when it.opcode() == Opcode.GETFIELD -> replaceTop();
            case ConvertInstruction _, TypeCheckInstruction _ -> replaceTop();
            case Instruction it when it.opcode() == Opcode.DUP ->
                    stack.push(Objects.requireNonNullElse(stack.peek(), Value.UNKNOWN));
            case Instruction it when it.opcode() == Opcode.POP -> pop();
            case BranchInstruction it -> {
                jumps.add(it.target());
                stack.clear();
            }
            case Instruction _ -> stack.clear();
            default -> forgetAtJump(element);
        }
    }

    /** Another path arrives there, with other values. */
    private void forgetAtJump(CodeElement element) {
        if (element instanceof LabelTarget target && jumps.contains(target.label())) {
            stack.clear();
        }
    }

    private void invoke(InvokeInstruction call) {
        var type = call.typeSymbol();
        var operands = pop(type.parameterCount() + (call.opcode() == Opcode.INVOKESTATIC ? 0 : 1));
        var result =
                reader.apply(
                        new Call(
                                name(call.owner().asSymbol()),
                                call.name().stringValue(),
                                name(type.returnType()),
                                operands));
        if (!type.returnType().equals(ConstantDescs.CD_void)) {
            stack.push(result);
        }
    }

    /** A reference such as {@code CatalogClient::of} counts as a call with unknown arguments. */
    private void invoke(InvokeDynamicInstruction call) {
        pop(call.typeSymbol().parameterCount());
        for (var argument : call.bootstrapArgs()) {
            if (argument instanceof DirectMethodHandleDesc method) {
                var type = method.invocationType();
                var operands = Collections.nCopies(type.parameterCount(), Value.UNKNOWN);
                var _ =
                        reader.apply(
                                new Call(
                                        name(method.owner()),
                                        method.methodName(),
                                        name(type.returnType()),
                                        operands));
            }
        }
        stack.push(Value.UNKNOWN);
    }

    private static String name(ClassDesc type) {
        var descriptor = type.descriptorString();
        return type.isClassOrInterface()
                ? descriptor.substring(1, descriptor.length() - 1).replace('/', '.')
                : descriptor;
    }

    private void replaceTop() {
        pop();
        stack.push(Value.UNKNOWN);
    }

    /** In the order in which they were pushed. */
    private List<Value> pop(int count) {
        return Stream.generate(this::pop).limit(count).toList().reversed();
    }

    private Value pop() {
        return Objects.requireNonNullElse(stack.poll(), Value.UNKNOWN);
    }
}
