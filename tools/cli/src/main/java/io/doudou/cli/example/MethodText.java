package io.doudou.cli.example;

import io.doudou.cli.example.Examples.Parameter;
import io.doudou.cli.example.Examples.ScopeValue;
import io.doudou.codec.tree.Json;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.lang.model.element.ExecutableElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Types;

/** Writes the implementation of an interface method, with an example value or a 501 fault. */
public final class MethodText {

    private static final int COLUMNS = 100;

    private final Types types;
    private final TypeNames names;
    private final Body body;
    private final StoreText stores;
    private final ResponseExamples examples;

    /** The body of an added method. */
    public enum Body {
        /** Returns an example, so that callers can work with the method at once. */
        EXAMPLE,
        /** Throws a fault with status 501. */
        STUB
    }

    public MethodText(
            Types types, TypeNames names, Body body, StoreText stores, ResponseExamples examples) {
        this.examples = examples;
        this.stores = stores;
        this.types = types;
        this.names = names;
        this.body = body;
    }

    /**
     * The text of the method, lines ended by a line feed.
     *
     * @param method as the interface declares it
     * @param owner the class that the method is added to
     * @param indent the indentation of that class's members
     * @param step one step of indentation
     */
    public String of(ExecutableElement method, DeclaredType owner, String indent, String step) {
        var type = (ExecutableType) types.asMemberOf(owner, method);
        var parameters = parameters(method, type);
        var result = names.of(type.getReturnType());
        var start = indent + "public " + result + " " + method.getSimpleName() + "(";
        var signature = start + String.join(", ", declarations(method, parameters)) + ") {";
        if (signature.length() > COLUMNS) {
            var deeper = indent + step + step;
            signature =
                    declarations(method, parameters).stream()
                            .map(it -> deeper + it)
                            .collect(Collectors.joining(",\n", start + "\n", ") {"));
        }
        var inner = indent + step;
        var statement = statement(method, type, parameters, inner, step);
        var body = statement.isEmpty() ? "}\n" : "\n" + statement + indent + "}\n";
        return indent + "@Override\n" + signature + body;
    }

    private static List<Parameter> parameters(ExecutableElement method, ExecutableType type) {
        var parameters = new ArrayList<Parameter>();
        for (int i = 0; i < method.getParameters().size(); i++) {
            var name = method.getParameters().get(i).getSimpleName().toString();
            parameters.add(new Parameter(name, type.getParameterTypes().get(i)));
        }
        return parameters;
    }

    private List<String> declarations(ExecutableElement method, List<Parameter> parameters) {
        var declarations = new ArrayList<String>();
        for (int i = 0; i < parameters.size(); i++) {
            var parameter = parameters.get(i);
            var last = i == parameters.size() - 1;
            declarations.add(
                    nullable(method, i)
                            + (last && method.isVarArgs()
                                    ? names.of(((ArrayType) parameter.type()).getComponentType())
                                            + "..."
                                    : names.of(parameter.type()))
                            + " "
                            + parameter.name());
        }
        return declarations;
    }

    /**
     * The {@code @Nullable} annotation of a parameter, if it belongs to the parameter and not to
     * its type.
     */
    private String nullable(ExecutableElement method, int index) {
        var parameter = method.getParameters().get(index);
        return TypeNames.isNullable(parameter.asType())
                ? ""
                : TypeNames.nullable(parameter.getAnnotationMirrors())
                        .map(it -> "@" + names.of(it) + " ")
                        .orElse("");
    }

    private String statement(
            ExecutableElement method,
            ExecutableType type,
            List<Parameter> parameters,
            String indent,
            String step) {
        if (body == Body.STUB) {
            var detail = "\"" + method.getSimpleName() + " is not implemented yet\"";
            var fault = "new " + names.of("io.doudou.fault.Fault");
            var exception = Expression.call(fault, "501", "\"not.implemented\"", detail);
            return exception.statement("throw ", indent, step);
        }
        var known = new ArrayList<>(stores.lists(method));
        var example = examples.of(method);
        if (example.isEmpty()) {
            known.addAll(Examples.known(parameters, types));
        }
        var result = new Result(type.getReturnType(), nameOfResult(method), known, example);
        var use = stores.use(method, parameters);
        return use.map(it -> guard(it, result, indent, step)).orElse("")
                + statements(use.map(StoreText.Use::call), result, indent, step);
    }

    /** The result of a method, and the values that are available to build it. */
    private record Result(
            TypeMirror type, String name, List<ScopeValue> known, Optional<Json> example) {}

    /** The early return for a request without the body that the store needs. */
    private String guard(StoreText.Use use, Result result, String indent, String step) {
        if (use.body().isEmpty()) {
            return "";
        }
        var otherwise =
                result.type().getKind() == TypeKind.VOID
                        ? indent + step + "return;\n"
                        : statements(Optional.of(use.otherwise()), result, indent + step, step);
        return "%sif (%s == null) {\n%s%1$s}\n".formatted(indent, use.body(), otherwise);
    }

    /** Calls a store, and returns its value if that is, or belongs to, the result. */
    private String statements(
            Optional<ScopeValue> call, Result result, String indent, String step) {
        var callStatement =
                call.filter(StoreText::hasEffect)
                        .map(it -> it.expression().statement("", indent, step))
                        .orElse("");
        if (result.type().getKind() == TypeKind.VOID) {
            return callStatement;
        }
        var known = Stream.concat(call.stream(), result.known().stream()).toList();
        var value =
                new Examples(types, names, known)
                        .of(result.type(), result.name(), result.example());
        boolean isUsed =
                call.filter(it -> value.flat().contains(it.expression().flat())).isPresent();
        return (isUsed ? "" : callStatement) + value.statement("return ", indent, step);
    }

    /** The part of a method name that names the result: {@code phone} for {@code getPhone}. */
    static String nameOfResult(ExecutableElement method) {
        var name =
                method.getSimpleName().toString().replaceFirst("^(get|post|put|delete|find)", "");
        return name.isEmpty() ? "value" : Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }
}
