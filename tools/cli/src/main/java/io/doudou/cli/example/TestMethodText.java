package io.doudou.cli.example;

import io.doudou.cli.example.StoredResource.Route;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.Types;

/** Writes the test methods for the methods of one service that responds with examples. */
final class TestMethodText {

    private static final String STEP = "    ";
    private static final String INDENT = STEP + STEP;

    /** Headers that the client sets itself, or that change what the server does. */
    private static final Pattern HTTP_HEADERS =
            Pattern.compile(
                    "(accept|content|if|proxy|sec|x-forwarded)-.*|connection|cookie|expect|host|origin"
                        + "|range|te|trailer|transfer-encoding|upgrade");

    private final Types types;
    private final TypeNames names;
    private final BoxedTypes boxes;
    private final List<StoredResource> stores;
    private final Set<String> loginNames;
    private final ResponseExamples examples;

    /** The segments of all paths; a path variable with such a value could match another route. */
    private final Set<String> segments;

    /**
     * @param methods all methods of the service
     * @param loginNames the headers, cookies and query parameters with API keys, in lower case
     */
    TestMethodText(
            Types types,
            TypeNames names,
            List<ExecutableElement> methods,
            Set<String> loginNames,
            ResponseExamples examples) {
        this.examples = examples;
        this.types = types;
        this.names = names;
        this.boxes = new BoxedTypes(types);
        this.stores = StoredResource.of(methods, boxes);
        this.loginNames = loginNames;
        this.segments =
                methods.stream()
                        .flatMap(each -> Route.of(each).stream())
                        .flatMap(route -> Arrays.stream(route.template().split("/")))
                        .map(TestMethodText::letters)
                        .collect(Collectors.toSet());
    }

    /** The arguments of a call that succeeds; empty when none are known. */
    Optional<List<Expression>> arguments(ExecutableElement method) {
        var arguments = new ArrayList<Expression>();
        for (var parameter : method.getParameters()) {
            argument(method, parameter).ifPresent(arguments::add);
        }
        boolean isCertain = arguments.size() == method.getParameters().size() && hasExample(method);
        return isCertain ? Optional.of(arguments) : Optional.empty();
    }

    private Optional<Expression> argument(ExecutableElement method, VariableElement parameter) {
        if (isReserved(parameter)) {
            return TypeNames.nullable(Examples.annotations(parameter))
                    .map(_ -> Expression.text("null"));
        }
        var variable = "{" + parameter.getSimpleName() + "}";
        boolean isInPath = Route.of(method).filter(it -> it.path().contains(variable)).isPresent();
        return new TestArguments(types, names)
                .of(parameter)
                .filter(it -> !isInPath || !segments.contains(letters(lastWord(it))));
    }

    /** Whether a parameter collides with the caller's API key or with a standard HTTP header. */
    private boolean isReserved(VariableElement parameter) {
        return loginNames.contains(parameter.getSimpleName().toString().toLowerCase(Locale.ROOT))
                || parameter.getAnnotationMirrors().stream()
                        .flatMap(each -> each.getElementValues().values().stream())
                        .map(each -> String.valueOf(each.getValue()).toLowerCase(Locale.ROOT))
                        .anyMatch(it ->
                                loginNames.contains(it) || HTTP_HEADERS.matcher(it).matches());
    }

    /** The value as it appears in a path: a string, an integer or the name of an enum constant. */
    private static String lastWord(Expression value) {
        return value.flat().replaceFirst("^[^\"]*\\.", "").replaceFirst("(?<=\\d)L$", "");
    }

    private static String letters(String text) {
        return text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }

    /** Whether the example of the result has all that its type requires. */
    private boolean hasExample(ExecutableElement method) {
        var type = method.getReturnType();
        var values = new Examples(types, names, List.of());
        boolean isNull = values.of(type, "", examples.of(method)).isNull();
        return !values.hasGaps() && (!isNull || mayReturnNothing(method));
    }

    private static boolean mayReturnNothing(ExecutableElement method) {
        var type = method.getReturnType();
        return type.getKind() == TypeKind.VOID || TypeNames.isNullable(type);
    }

    /** The test that a method responds with its example. */
    String exampleTest(ExecutableElement method, List<Expression> arguments, String client) {
        var call = Expression.call(client + "." + method.getSimpleName(), arguments);
        var type = method.getReturnType();
        if (new Examples(types, names, List.of()).of(type, "").isNull()) {
            var check = Expression.call("assertDoesNotThrow", List.of(call.after("() -> ")));
            return test(method.getSimpleName() + "Succeeds()", statement("", check));
        }
        var name = method.getSimpleName() + "RespondsWithTheExample()";
        var result = statement("var " + TestAssertions.RESULT + " = ", call) + "\n";
        return switch (boxes.name(type)) {
            case "java.io.InputStream" ->
                    test(
                            name + " throws " + names.of("java.io.IOException"),
                            result + closing(content()));
            case "io.doudou.stream.Source" ->
                    test(name, result + closing("assertDoesNotThrow(result::next)"));
            default -> test(name, result + assertions(method, arguments));
        };
    }

    private String content() {
        return "assertEquals(%s, new String(result.readAllBytes(), %s.UTF_8))"
                .formatted(
                        Expression.quoted(Examples.CONTENT),
                        names.of("java.nio.charset.StandardCharsets"));
    }

    private static String closing(String assertion) {
        return "%stry (result) {\n%1$s%s%s;\n%1$s}\n".formatted(INDENT, STEP, assertion);
    }

    private String assertions(ExecutableElement method, List<Expression> arguments) {
        var all = new TestAssertions(types, names, method, arguments, stores).all(examples);
        return all.isEmpty()
                ? statement("", Expression.call("assertNotNull", TestAssertions.RESULT))
                : all.stream().map(each -> statement("", each)).collect(Collectors.joining());
    }

    /** The test that a method is refused without a login. */
    String unauthorizedTest(ExecutableElement method, List<Expression> arguments, String client) {
        var call = Expression.call(client + "." + method.getSimpleName(), arguments);
        var fault = Expression.text(names.of("io.doudou.fault.Fault") + ".class");
        var thrown = Expression.call("assertThrows", List.of(fault, call.after("() -> ")));
        var status = Expression.call("assertEquals", "401", "fault.status()");
        return test(
                "callersWithoutALoginAreRefused()",
                statement("var fault = ", thrown) + "\n" + statement("", status));
    }

    /** The test of a service none of whose methods has known arguments. */
    String startupTest(String client) {
        return test("theServiceStarts()", statement("", Expression.call("assertNotNull", client)));
    }

    private String test(String signature, String body) {
        var annotation = names.ofTestLibrary("org.junit.jupiter.api.Test");
        return "\n%s@%s\n%1$svoid %s {\n%s%1$s}\n".formatted(STEP, annotation, signature, body);
    }

    private static String statement(String start, Expression value) {
        return value.statement(start, INDENT, STEP);
    }
}
