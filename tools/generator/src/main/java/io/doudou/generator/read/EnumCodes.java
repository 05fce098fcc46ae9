package io.doudou.generator.read;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.Trees;

import org.jspecify.annotations.Nullable;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/**
 * Finds the values that the constants of an enum give to one of its fields, without running it. It
 * knows only a literal that the one constructor assigns as it is.
 */
record EnumCodes(TypeElement type, String field) {

    /** The name and the ordinal come first in a class file. */
    private static final int HIDDEN_ARGUMENTS = 2;

    /** The codes by the names of their constants. */
    Map<String, String> inSource(Trees trees) {
        var codes = new LinkedHashMap<String, String>();
        var constructors = ElementFilter.constructorsIn(type.getEnclosedElements());
        int index =
                constructors.size() == 1 ? parameter(trees.getTree(constructors.getFirst())) : -1;
        for (var constant : type.getEnclosedElements()) {
            if (index >= 0
                    && constant.getKind() == ElementKind.ENUM_CONSTANT
                    && trees.getTree(constant) instanceof VariableTree variable
                    && variable.getInitializer() instanceof NewClassTree call
                    && index < call.getArguments().size()) {
                literal(call.getArguments().get(index))
                        .ifPresent(it -> codes.put(constant.getSimpleName().toString(), it));
            }
        }
        return codes;
    }

    private int parameter(@Nullable MethodTree constructor) {
        if (constructor == null || constructor.getBody() == null) {
            return -1;
        }
        var names =
                constructor.getParameters().stream().map(it -> it.getName().toString()).toList();
        for (var statement : constructor.getBody().getStatements()) {
            if (statement instanceof ExpressionStatementTree line
                    && line.getExpression() instanceof AssignmentTree assignment
                    && List.of(field, "this." + field)
                            .contains(assignment.getVariable().toString())) {
                return names.indexOf(assignment.getExpression().toString());
            }
        }
        return -1;
    }

    private static Optional<String> literal(ExpressionTree argument) {
        return switch (argument) {
            case TypeCastTree cast -> literal(cast.getExpression());
            case LiteralTree literal
                    when literal.getValue() instanceof String
                            || literal.getValue() instanceof Integer ->
                    Optional.of(literal.getValue().toString());
            case LiteralTree literal when literal.getValue() instanceof Character letter ->
                    Optional.of(String.valueOf((int) letter));
            default -> Optional.empty();
        };
    }

    /** As {@link #inSource}, for an enum of another module or an earlier build. */
    Map<String, String> inClassFile(byte[] bytes) {
        var model = ClassFile.of().parse(bytes);
        int index = parameter(model);
        var codes = new LinkedHashMap<String, String>();
        var arguments = new ArrayList<Instruction>();
        for (var each : instructions(model, "<clinit>")) {
            if (each instanceof FieldInstruction store && store.opcode() == Opcode.PUTSTATIC) {
                if (index >= HIDDEN_ARGUMENTS
                        && index < arguments.size()
                        && store.typeSymbol().equals(model.thisClass().asSymbol())
                        && arguments.subList(0, arguments.size() - 1).stream()
                                .allMatch(it ->
                                        it instanceof ConstantInstruction
                                                || it.opcode() == Opcode.GETSTATIC)
                        && arguments.get(index) instanceof ConstantInstruction code) {
                    codes.put(store.name().stringValue(), code.constantValue().toString());
                }
                arguments.clear();
            } else if (each.opcode() != Opcode.NEW && each.opcode() != Opcode.DUP) {
                arguments.add(each);
            }
        }
        return codes;
    }

    private int parameter(ClassModel model) {
        var constructors =
                model.methods().stream()
                        .filter(it -> it.methodName().equalsString("<init>"))
                        .toList();
        var code = instructions(model, "<init>");
        for (int i = 1; constructors.size() == 1 && i < code.size(); i++) {
            if (code.get(i) instanceof FieldInstruction store
                    && store.opcode() == Opcode.PUTFIELD
                    && store.name().equalsString(field)
                    && code.get(i - 1) instanceof LoadInstruction load) {
                var types = constructors.getFirst().methodTypeSymbol().parameterList();
                int index = 0;
                for (int slot = 1; slot < load.slot() && index < types.size(); index++) {
                    slot += TypeKind.from(types.get(index)).slotSize();
                }
                return index;
            }
        }
        return -1;
    }

    private static List<Instruction> instructions(ClassModel model, String method) {
        return model.methods().stream()
                .filter(it -> it.methodName().equalsString(method))
                .flatMap(it -> it.code().stream())
                .flatMap(CodeModel::elementStream)
                .filter(Instruction.class::isInstance)
                .map(Instruction.class::cast)
                .toList();
    }
}
