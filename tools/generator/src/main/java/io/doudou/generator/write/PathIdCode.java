package io.doudou.generator.write;

import com.palantir.javapoet.CodeBlock;

import io.doudou.generator.model.Component;
import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.Method;
import io.doudou.generator.model.Parameter;
import io.doudou.generator.model.Place;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;
import io.doudou.generator.model.Verb;
import io.doudou.release.StricterRule;

import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Generates the check that a body has the id of its path. Only the last variable of a path counts,
 * because a body may move its row to another parent. A name, unlike an id, may change too.
 *
 * @param locals gives the variable of a parameter
 */
record PathIdCode(Service service, FlatValues flat, Function<Parameter, String> locals) {

    private static final Set<ScalarKind> KINDS =
            Set.of(ScalarKind.INT, ScalarKind.LONG, ScalarKind.STRING, ScalarKind.UUID);

    CodeBlock of(Method method) {
        var code = CodeBlock.builder();
        var id = lastId(method);
        for (var body : method.parameters()) {
            if (id.isPresent()
                    && body.place() == Place.BODY
                    && body.use().value().type() instanceof Type.RecordRef type) {
                componentFor(id.get(), method, service.record(type))
                        .ifPresent(it -> code.add(check(id.get(), body, it)));
            }
        }
        return code.build();
    }

    private static Optional<Parameter> lastId(Method method) {
        var last = method.path().substring(Math.max(0, method.path().lastIndexOf('{')));
        return method.parameters().stream()
                .filter(it -> it.place() == Place.PATH && it.name().matches("id|.*[a-z]I[dD]"))
                .filter(it -> last.startsWith("{" + it.wireName() + "}"))
                .findFirst();
    }

    /** In {@code POST /orders/{id}/items}, the body's {@code id} is that of an item. */
    private static Optional<Component> componentFor(
            Parameter id, Method method, Declaration.RecordType body) {
        boolean isOfBody =
                method.path().endsWith("}")
                        && (method.verb() == Verb.PUT || method.verb() == Verb.PATCH);
        return named(body, id.name())
                .filter(_ -> isOfBody || !id.name().equals("id"))
                .or(() -> named(body, "id").filter(_ -> isOfBody))
                .filter(it -> !body.foreign().readOnly().contains(it.name()))
                .filter(it -> haveOneType(id.use(), it.use()));
    }

    private static Optional<Component> named(Declaration.RecordType record, String name) {
        return record.components().stream().filter(it -> it.name().equals(name)).findFirst();
    }

    private static boolean haveOneType(TypeUse id, TypeUse component) {
        return id.value().type() instanceof Type.Scalar ofPath
                && component.value().type() instanceof Type.Scalar ofBody
                && KINDS.contains(ofPath.kind())
                && ofPath.kind() == ofBody.kind()
                && ofPath.wrappers().equals(ofBody.wrappers());
    }

    private CodeBlock check(Parameter id, Parameter body, Component component) {
        var local = locals.apply(body);
        var value =
                FlatValues.fromJava(
                        component.use(), CodeBlock.of("$L.$L()", local, component.name()));
        return CodeBlock.builder()
                .addStatement(
                        "input.checkPathId($S, $L, $L, $L, $L)",
                        component.wireName(),
                        flat.scalar(id.use()),
                        locals.apply(id),
                        body.required() && !body.use().nullable()
                                ? value
                                : CodeBlock.of("$L == null ? null : $L", local, value),
                        StricterRule.IDS_IN_BODIES.binds(service.options().defaults()))
                .build();
    }
}
