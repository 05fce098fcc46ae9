package io.doudou.generator.write;

import com.palantir.javapoet.CodeBlock;

import io.doudou.generator.model.Component;
import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.ForeignRules;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Type;

import java.util.List;
import java.util.function.IntFunction;

/** Generates the statements that write the members of a record by its {@link ForeignRules}. */
final class ForeignCode {

    private final Declaration.RecordType record;
    private final ForeignRules rules;
    private final CodeBlock fields;
    private final Service service;

    /** Whether the record is sent to the service that it comes from. */
    private final boolean isRemote;

    /**
     * The code for one record.
     *
     * @param fields the expression for its field table
     */
    ForeignCode(Declaration.RecordType record, CodeBlock fields, Service service) {
        this.record = record;
        this.rules = record.foreign();
        this.fields = fields;
        this.service = service;
        this.isRemote = service.settings().remote();
    }

    /**
     * Writes constants, components and unknown members.
     *
     * @param component the statements that write a component of an ordinary record, by its index
     */
    CodeBlock members(IntFunction<CodeBlock> component) {
        var code = CodeBlock.builder();
        int count = record.components().size();
        var fixed = rules.fixed();
        for (int i = 0; i < fixed.size(); i++) {
            var write = constant(count + i, fixed.get(i).values().getFirst());
            code.add(unlessReceived(count + i, CodeBlock.of("null"), write));
        }
        for (int i = 0; i < count; i++) {
            var each = record.components().get(i);
            if (!isRemote || !rules.notSent().contains(each.name())) {
                code.add(unlessWriteOnly(each, member(i, each, component.apply(i))));
            }
        }
        if (isRemote && rules.remainder().isPresent()) {
            code.addStatement("out.unknown($L, $L)", remainder(), fields);
        } else if (rules.remainder().isPresent()) {
            code.addStatement("out.omitUnknown($L, $L, value.getClass())", remainder(), fields);
        }
        rules.unknownFields()
                .ifPresent(each -> code.addStatement("out.unknownFields(value.$L())", each));
        return code.build();
    }

    private CodeBlock unlessWriteOnly(Component component, CodeBlock write) {
        if (!rules.writeOnly().contains(component.name())) {
            return write;
        }
        return when(
                component.isRequiredOnlyInRequests()
                        ? CodeBlock.of(
                                "!out.omitsWriteOnly() && value.$L() != null", component.name())
                        : CodeBlock.of("!out.omitsWriteOnly()"),
                write);
    }

    private CodeBlock member(int index, Component component, CodeBlock ordinary) {
        var value = CodeBlock.of("value.$L()", component.name());
        if (component.hints().isFlattened()) {
            return unlessReceived(index, value, otherMembers(component, value, ordinary));
        }
        var write = ordinary;
        var assumed = rules.discriminator(component.wireName()).filter(each -> each.isAssumed());
        if (assumed.isPresent() && component.use().nullable()) {
            write =
                    CodeBlock.builder()
                            .beginControlFlow(
                                    "if ($L)", EmptyValues.isWritten(component, value, service))
                            .add(ordinary)
                            .nextControlFlow("else")
                            .add(constant(index, assumed.get().values().getFirst()))
                            .endControlFlow()
                            .build();
        } else if (rules.nullIfSet().contains(component.name()) && component.use().nullable()) {
            write = when(isSet(component, value), ordinary);
        }
        return unlessReceived(index, value, write);
    }

    /** Only interfaces with {@code exactNumbers} check the keys; others send them as they are. */
    private CodeBlock otherMembers(Component component, CodeBlock value, CodeBlock write) {
        if (!service.settings().exactNumbers()) {
            return write;
        }
        return CodeBlock.builder()
                .addStatement(
                        "$T.otherMembers($S, $L, $L)",
                        ModuleClasses.REQUEST_CHECKS,
                        place(component),
                        fields,
                        value)
                .add(write)
                .build();
    }

    /**
     * Checks that the record would be read as itself where it is one of several alternatives.
     *
     * @param variable holds the record
     */
    CodeBlock discriminatorChecks(String variable) {
        var code = CodeBlock.builder();
        for (var each : record.components()) {
            var own = rules.discriminator(each.wireName()).filter(found -> !found.isAssumed());
            if (isRemote && own.isPresent() && !each.hints().isFlattened()) {
                code.addStatement(
                        "$T.discriminator($S, $L.$L(), $L)",
                        ModuleClasses.REQUEST_CHECKS,
                        place(each),
                        variable,
                        each.name(),
                        JavaTypes.literals(allowed(each, own.get()).stream()));
            }
        }
        return code.build();
    }

    /** The values of a discriminator; for an enum, the Java names and its fallback constant. */
    private List<String> allowed(Component component, ForeignRules.Discriminator discriminator) {
        var texts = discriminator.values().stream().map(Object::toString).toList();
        if (!(component.use().type() instanceof Type.EnumRef reference
                && service.declaration(reference) instanceof Declaration.EnumType type)) {
            return texts;
        }
        var names =
                type.constants().stream()
                        .filter(each ->
                                texts.contains(each.wireName())
                                        || each.name().equals(type.unknown()))
                        .map(Declaration.Constant::name)
                        .toList();
        return names.isEmpty() ? texts : names;
    }

    private String place(Component component) {
        return record.name() + "." + component.name();
    }

    private CodeBlock isSet(Component component, CodeBlock value) {
        return CodeBlock.of(
                "$L || $L.isNull($S)",
                EmptyValues.isWritten(component, value, service),
                remainder(),
                component.wireName());
    }

    private CodeBlock constant(int index, Object value) {
        return CodeBlock.builder()
                .addStatement("out.name($L, $L)", fields, index)
                .addStatement("out.value($L)", ChoiceCode.constant(value))
                .build();
    }

    private CodeBlock unlessReceived(int index, CodeBlock value, CodeBlock write) {
        if (!isRemote || rules.remainder().isEmpty()) {
            return write;
        }
        return when(
                CodeBlock.of("!out.unchanged($L, $L, $L, $L)", remainder(), fields, index, value),
                write);
    }

    private CodeBlock remainder() {
        return CodeBlock.of("value.$L()", rules.remainder().orElseThrow());
    }

    private static CodeBlock when(CodeBlock condition, CodeBlock statements) {
        return CodeBlock.builder()
                .beginControlFlow("if ($L)", condition)
                .add(statements)
                .endControlFlow()
                .build();
    }
}
