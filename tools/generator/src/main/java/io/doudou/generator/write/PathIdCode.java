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
import java.util.stream.Stream;

/**
 * Generates the check that a body has the id of its path. A name, unlike an id, may change.
 *
 * @param locals gives the variable of a parameter
 */
record PathIdCode(Service service, FlatValues flat, Function<Parameter, String> locals) {

    private static final Set<ScalarKind> KINDS =
            Set.of(ScalarKind.INT, ScalarKind.LONG, ScalarKind.STRING, ScalarKind.UUID);

    CodeBlock of(Method method) {
        var code = CodeBlock.builder();
        for (var body : method.parameters()) {
            if (body.place() == Place.BODY
                    && body.use().value().type() instanceof Type.RecordRef type) {
                for (var id : method.parameters()) {
                    if (id.place() == Place.PATH && id.name().matches("id|.*[a-z]I[dD]")) {
                        componentFor(id, method, service.record(type))
                                .ifPresent(it -> code.add(check(method, id, body, it)));
                    }
                }
            }
        }
        return code.build();
    }

    private static Optional<Component> componentFor(
            Parameter id, Method method, Declaration.RecordType body) {
        var collection = collectionOf(id, method);
        var ofSameName =
                id.name().equals("id")
                        ? body.components().stream()
                                .filter(it -> isIdOf(collection, it.name()))
                                .findFirst()
                        : named(body, id.name());
        var own = named(body, "id").filter(_ -> isIdOfBody(id, method, body));
        return (id.name().equals("id") ? own.or(() -> ofSameName) : ofSameName.or(() -> own))
                .filter(it -> !body.foreign().readOnly().contains(it.name()))
                .filter(it -> haveOneType(id.use(), it.use()));
    }

    /** In {@code POST /orders/{id}/items}, the body's {@code id} is that of an item. */
    private static boolean isIdOfBody(Parameter id, Method method, Declaration.RecordType body) {
        var collection = collectionOf(id, method);
        var path = method.path().replaceAll("/(update|edit|save)$", "");
        boolean isUpdate =
                !path.equals(method.path())
                        || method.verb() == Verb.PUT
                        || method.verb() == Verb.PATCH
                        || isIdOf(collection, thingOf(body) + "Id");
        return isUpdate
                && path.endsWith("{" + id.wireName() + "}")
                && (id.name().equals("id")
                        || id.name().equalsIgnoreCase(thingOf(body) + "Id")
                        || isIdOf(collection, id.name()));
    }

    /** {@code User} for {@code UpdateUserRequest}. */
    private static String thingOf(Declaration.RecordType body) {
        return body.name()
                .replaceAll("^(Update|Edit|Save)|(Update|Edit)?(Dto|DTO|Request|Form|Input)?$", "");
    }

    /** The segment before a variable. */
    private static String collectionOf(Parameter id, Method method) {
        int end = Math.max(0, method.path().indexOf("/{" + id.wireName() + "}"));
        return method.path().substring(method.path().lastIndexOf('/', end - 1) + 1, end);
    }

    /** As {@code lineItemId} is of {@code line-items}. */
    private static boolean isIdOf(String collection, String name) {
        if (!name.matches(".+I[dD]")) {
            return false;
        }
        var thing = name.substring(0, name.length() - 2);
        return Stream.of(thing, thing + "s", thing + "es", thing.replaceAll("y$", "ies"))
                .anyMatch(collection.replaceAll("[-_]", "")::equalsIgnoreCase);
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

    private CodeBlock check(Method method, Parameter id, Parameter body, Component component) {
        var local = locals.apply(body);
        var value =
                FlatValues.fromJava(
                        component.use(), CodeBlock.of("$L.$L()", local, component.name()));
        return CodeBlock.builder()
                .addStatement(
                        "input.checkPathId($S, $S, $L, $L, $L, $L)",
                        method.verb() + " " + method.path(),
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
