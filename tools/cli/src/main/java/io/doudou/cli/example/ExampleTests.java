package io.doudou.cli.example;

import io.doudou.cli.project.Compilation;
import io.doudou.cli.project.Javac.Analysis;
import io.doudou.cli.project.Names;
import io.doudou.cli.scaffold.ExampleLogins;
import io.doudou.cli.scaffold.Skeleton;
import io.doudou.registry.Registry;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;

/**
 * Writes the first test of a service generated from an OpenAPI document. The test starts the
 * service, and calls each method with known valid arguments over HTTP through the typed client.
 */
public final class ExampleTests {

    private static final Pattern ASSERTION = Pattern.compile("(?m)(?:^ +|fault = )(assert\\w+)\\(");
    private static final String DATABASE = "io.doudou.data.Database";
    private static final int COMMENT_COLUMNS = 92;

    private final Elements elements;
    private final Types types;
    private final TypeElement service;
    private final String packageName;
    private final TypeNames names;
    private final ExampleLogins logins;
    private final ResponseExamples examples;

    private ExampleTests(
            Analysis analysis, Compilation compilation, TypeElement service, ExampleLogins logins) {
        this.examples =
                new ResponseExamples(
                        service, compilation, new BoxedTypes(analysis.task().getTypes()));
        this.elements = analysis.task().getElements();
        this.types = analysis.task().getTypes();
        this.service = service;
        this.packageName = elements.getPackageOf(service).getQualifiedName().toString();
        this.names = new TypeNames(elements, packageName);
        this.logins = logins;
    }

    /**
     * The test of a service whose implementation is about to be filled with examples; empty when
     * that has code already, whose responses are unknown.
     *
     * @param service the qualified name of its interface
     */
    public static Optional<Skeleton.File> of(
            Analysis analysis, Compilation compilation, String service, ExampleLogins logins) {
        var elements = analysis.task().getElements();
        var type = elements.getTypeElement(service);
        return Optional.ofNullable(elements.getTypeElement(service + "Impl"))
                .filter(ExampleTests::isEmpty)
                .map(_ -> new ExampleTests(analysis, compilation, type, logins).file());
    }

    /** Whether a class has no members but constructors and a database. */
    public static boolean isEmpty(TypeElement type) {
        return type.getEnclosedElements().stream()
                .allMatch(it -> it.getKind() == ElementKind.CONSTRUCTOR || isDatabase(it));
    }

    private static boolean isDatabase(Element member) {
        return member.getKind() == ElementKind.FIELD && member.asType().toString().equals(DATABASE);
    }

    /** The arguments of the implementation's constructor. */
    private String arguments() {
        var implementation = elements.getTypeElement(service.getQualifiedName() + "Impl");
        return implementation.getEnclosedElements().stream().anyMatch(ExampleTests::isDatabase)
                ? "database"
                : "";
    }

    private String database() {
        return arguments().isEmpty()
                ? ""
                : "\n        var database = service.use(%s.at(\"jdbc:h2:\" + folder.resolve(\"test\")));"
                        .formatted(names.of(DATABASE));
    }

    private Skeleton.File file() {
        var name = service.getSimpleName() + "Test";
        while (elements.getTypeElement(packageName + "." + name) != null) {
            name += "s";
        }
        var body = fields() + tests() + client();
        var text =
                """
                package %s;

                %s
                %s
                /** Calls the service over HTTP, as others do. The settings of {@code .env} do not count here. */
                class %s {

                %s}
                """
                        .formatted(packageName, staticImports(body), imports(body), name, body);
        return new Skeleton.File(
                "src/test/java/" + packageName.replace('.', '/') + "/" + name + ".java", text);
    }

    private static String staticImports(String body) {
        return ASSERTION
                .matcher(body)
                .results()
                .map(it -> "import static org.junit.jupiter.api.Assertions." + it.group(1) + ";\n")
                .distinct()
                .sorted()
                .collect(Collectors.joining());
    }

    /** The imports that the body uses; discarded example values may have registered others. */
    private String imports(String body) {
        return names.newImports().stream()
                .filter(it -> isUsed(Names.simpleName(it), body))
                .map(it -> "import " + it + ";\n")
                .collect(Collectors.joining());
    }

    private static boolean isUsed(String name, String body) {
        return Pattern.compile("(?<![\\w.])" + name + "\\b").matcher(body).find();
    }

    private boolean hasLogin() {
        return login(service).isPresent();
    }

    /** The login that satisfies the access annotation of the interface or of a method. */
    private Optional<String> login(Element element) {
        if (TestArguments.has(element.getAnnotationMirrors(), "Authenticated")) {
            return Optional.of(logins.clientLogin());
        }
        return element.getAnnotationMirrors().stream()
                .filter(it -> TestArguments.has(List.of(it), "RolesAllowed"))
                .flatMap(it -> it.getElementValues().values().stream())
                .flatMap(it ->
                        it.getValue() instanceof List<?> roles ? roles.stream() : Stream.empty())
                .findFirst()
                .map(role -> logins.clientLogin(((AnnotationValue) role).getValue().toString()));
    }

    private String fields() {
        var login =
                login(service)
                        .map(Expression::quoted)
                        .map("    private static final String LOGIN = %s;\n\n"::formatted)
                        .orElse("");
        return login
                + """
                    @%s private %s folder;
                    @%s private %s service;
                    @%3$s private %4$s caller;

                    @%s
                    void start() {
                        var settings =%s;
                        service = %4$s.onFreePort(settings);%8$s
                        service.serve(%sRoutes.of(new %7$sImpl(%9$s))).start();
                    }
                """
                        .formatted(
                                names.ofTestLibrary("org.junit.jupiter.api.io.TempDir"),
                                names.of("java.nio.file.Path"),
                                names.ofTestLibrary("org.junit.jupiter.api.AutoClose"),
                                names.of("io.doudou.app.Application"),
                                names.ofTestLibrary("org.junit.jupiter.api.BeforeEach"),
                                settings(),
                                service.getSimpleName(),
                                database(),
                                arguments());
    }

    private String settings() {
        var none = names.of("io.doudou.option.Settings") + ".none()";
        if (!hasLogin()) {
            return " " + none;
        }
        var text = new StringBuilder("\n" + " ".repeat(16) + none);
        var options = names.of("io.doudou.security.LoginOptions");
        logins.options()
                .forEach((option, value) ->
                        text.append("\n" + " ".repeat(24))
                                .append(".with(" + options + "." + option + ", ")
                                .append(Expression.quoted(value) + ")"));
        if (logins.hasSchemeRoles()) {
            text.append("\n" + " ".repeat(24) + ".with(" + options + ".SCHEME_ROLES, true)");
        }
        return text.toString();
    }

    private String tests() {
        var methods = ElementFilter.methodsIn(service.getEnclosedElements());
        var writer = new TestMethodText(types, names, methods, logins.keyNames(), examples);
        var tests = new StringBuilder();
        var unauthorizedTest = "";
        var untested = new ArrayList<String>();
        for (var method : methods) {
            var arguments = writer.arguments(method);
            if (arguments.isEmpty()) {
                untested.add(method.getSimpleName().toString());
                continue;
            }
            tests.append(writer.exampleTest(method, arguments.get(), client(method)));
            if (needsLogin(method) && unauthorizedTest.isEmpty()) {
                unauthorizedTest = writer.unauthorizedTest(method, arguments.get(), client(false));
            }
        }
        var all = tests.isEmpty() ? writer.startupTest(client(false)) : tests + unauthorizedTest;
        return all + comment(untested);
    }

    private boolean needsLogin(ExecutableElement method) {
        return hasLogin() && !TestArguments.has(method.getAnnotationMirrors(), "PermitAll");
    }

    private static String comment(List<String> untested) {
        if (untested.isEmpty()) {
            return "";
        }
        var sentence =
                "To do: these methods need values that could not be derived from the document: "
                        + String.join(", ", untested);
        var line = "(\\S.{0," + COMMENT_COLUMNS + "}|\\S+)( |$)";
        return "\n" + sentence.replaceAll(line, "    // $1\n");
    }

    private String client(ExecutableElement method) {
        return login(method)
                .filter(own -> !login(service).equals(Optional.of(own)))
                .map(own -> "client(" + Expression.quoted(own) + ")")
                .orElseGet(() -> client(needsLogin(method)));
    }

    /** The call of the test's method {@code client}. */
    private String client(boolean isLoggedIn) {
        return "client(" + (isLoggedIn ? "LOGIN" : hasLogin() ? "\"\"" : "") + ")";
    }

    private String client() {
        var type = service.getSimpleName().toString();
        var name = type.toLowerCase(Locale.ROOT).replaceFirst("(?<=.)service$", "svc");
        var key = Registry.addressKey(name);
        return """

            private %s client(%s) {
                var settings = %s.of("%s", service.address()%s);
                caller = %s.with(%s.load(new String[0], settings, folder));
                return %1$sClient.of(caller.client("%s"));
            }
        """
                .formatted(
                        type,
                        hasLogin() ? "String login" : "",
                        names.of("java.util.Map"),
                        key,
                        hasLogin() ? ", \"" + key + "_LOGIN\", login" : "",
                        names.of("io.doudou.app.Application"),
                        names.of("io.doudou.option.Settings"),
                        name);
    }
}
