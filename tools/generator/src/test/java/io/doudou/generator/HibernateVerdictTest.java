package io.doudou.generator;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;

import io.doudou.fault.Fault;
import io.doudou.fault.Problem;
import io.doudou.http.Body;
import io.doudou.http.FieldList;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Routes;

import jakarta.validation.ConstraintViolation;
import jakarta.validation.Validation;
import jakarta.validation.Validator;

import org.hibernate.validator.messageinterpolation.ParameterMessageInterpolator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Generated code and Hibernate Validator judge the same values. Choose others with {@code -Dseed}.
 */
@Tag("thorough")
class HibernateVerdictTest {

    private static final long SEED = Long.getLong("seed", 1);
    private static final int RANDOM_VALUES = 25;
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Validator REFERENCE =
            Validation.byDefaultProvider()
                    .configure()
                    .messageInterpolator(new ParameterMessageInterpolator())
                    .buildValidatorFactory()
                    .getValidator();

    private static final List<String> TEXTS =
            List.of(
                    "a",
                    "b",
                    "1",
                    "2",
                    "-5",
                    "99",
                    "1.50",
                    "1e2",
                    "abab",
                    "https://clinic.example/",
                    "http://clinic.example/",
                    "x@clinic.example",
                    "x@other.example");

    /**
     * A place for a constraint. In the source, {@code @C} is the constraint, {@code TYPE} the
     * value's type and {@code #} a number; in JSON and query, {@code %s} is the value.
     */
    private record Position(String types, String parameter, String json, String query) {

        static Position inRecord(String types) {
            return new Position(types, "@Valid R# v", "{\"v\":%s}", "");
        }
    }

    private static final Position COMPONENT = Position.inRecord("record R#(@C TYPE v) {}");
    private static final Position OWN_ACCESSOR =
            Position.inRecord("record R#(@C TYPE v) { public TYPE v() { return v; } }");
    private static final Position GETTER =
            Position.inRecord("record R#(TYPE v) { @C public TYPE getW() { return v; } }");
    private static final Position PARAMETER = new Position("", "@C TYPE v", "%s", "v=%s");
    private static final Position QUERY_COMPONENT =
            new Position("record R#(@C TYPE v) {}", "@Valid R# v", "{\"v\":%s}", "v=%s");

    private static final List<Position> POSITIONS =
            List.of(
                    COMPONENT,
                    OWN_ACCESSOR,
                    GETTER,
                    PARAMETER,
                    QUERY_COMPONENT,
                    Position.inRecord(
                            "interface I# { TYPE v(); @C default TYPE getW() { return v(); } }"
                                    + " record R#(TYPE v) implements I# {}"),
                    new Position("", "List<@C TYPE> v", "[%s]", "v=%s"),
                    new Position("", "Optional<@C TYPE> v", "%s", "v=%s"),
                    new Position("", "Map<String, List<@C TYPE>> v", "{\"k\":[%s]}", ""),
                    new Position(
                            "record R#(@C TYPE v) {}", "List<@Valid R#> v", "[{\"v\":%s}]", ""));

    private record Case(Position position, String constraint, String type) {

        String source(int number) {
            var verb = position.query.isEmpty() ? "Post" : "Get";
            return "%s @%s(\"/#\") String m#(%s);\n"
                    .formatted(position.types, verb, position.parameter)
                    .replace("#", Integer.toString(number))
                    .replace("TYPE", type)
                    .replace("@C", constraint);
        }
    }

    @TempDir private Path folder;
    private final Random random = new Random(SEED);
    private final List<Case> cases = new ArrayList<>();

    @Test
    void composedAndCustomConstraintsInEveryPosition() throws Exception {
        add(
                POSITIONS,
                "String",
                "@Specific",
                "@Word(max = %d)".formatted(random.nextInt(1, 4)),
                "@Nested(%d)".formatted(random.nextInt(1, 4)),
                "@Second(\"[ab]+\")",
                "@Either",
                "@Neither",
                "@Single");
        add(
                POSITIONS,
                "Integer",
                "@Range(min = %d, max = %d)".formatted(random.nextInt(-40, 0), random.nextInt(40)));
        compare();
    }

    @Test
    void constraintsWithFewTargetsOrMoreAttributes() throws Exception {
        add(List.of(COMPONENT, OWN_ACCESSOR, QUERY_COMPONENT), "String", "@OnField", "@OnMethod");
        add(List.of(COMPONENT, PARAMETER), "int", "@Range(min = 1, max = 5)", "@Specific");
        add(
                List.of(COMPONENT, PARAMETER),
                "String",
                "@URL",
                "@URL(protocol = \"https\", host = \"clinic.example\")",
                "@URL(regexp = \"http:.*\")",
                "@Email(regexp = \".*@clinic[.]example\")");
        compare();
    }

    @Test
    void numbersAndLengthsOfStrings() throws Exception {
        add(
                List.of(COMPONENT, PARAMETER),
                "String",
                "@Digits(integer = 2, fraction = 1)",
                "@DecimalMin(value = \"1.5\", inclusive = false)",
                "@Max(2)",
                "@Positive",
                "@Length(min = 2, max = 3)");
        compare();
    }

    @Test
    void constraintsOnWholeRecordsAndSets() throws Exception {
        var wholes =
                List.of(
                        Position.inRecord("@C record R#(TYPE v) {}"),
                        Position.inRecord("@C interface I# {} record R#(TYPE v) implements I# {}"),
                        new Position("record R#(TYPE v) {}", "@C R# v", "{\"v\":%s}", ""),
                        new Position("record R#(TYPE v) {}", "@C R# v", "{\"v\":%s}", "v=%s"),
                        new Position(
                                "record S#(TYPE v) {} record R#(@C S# s) {}",
                                "@Valid R# v",
                                "{\"s\":{\"v\":%s}}",
                                "s.v=%s"));
        add(wholes, "String", "@Plain", "@AlsoPlain");
        add(List.of(new Position("", "@C Set<TYPE> v", "[%s]", "v=%s")), "String", "@Specific");
        compare();
    }

    @Test
    void valuesThatAreMissingInTolerantJson() throws Exception {
        add(List.of(COMPONENT, GETTER), "String", "@Word", "@Needed", "@Plain", "@NotBlank");
        add(List.of(COMPONENT), "int", "@Min(1)", "@Max(1)");
        var judges = compile("-Adoudou.json=tolerant");
        for (int i = 0; i < cases.size(); i++) {
            for (var json : List.of("{}", "{\"v\":null}")) {
                assertThat(judges.doudou(i, json, "").isEmpty())
                        .as("%s with %s", cases.get(i), json)
                        .isEqualTo(judges.hibernate(i, json).isEmpty());
            }
        }
    }

    @Test
    void messagesThatValidatorsBuildReachTheCaller() throws Exception {
        add(
                List.of(COMPONENT, PARAMETER),
                "String",
                "@Explained",
                "@Single",
                "@Pattern(regexp = \"a{2}\", message = \"is not {regexp} \\\\{sic\\\\}\")");
        var judges = compile();
        for (int i = 0; i < cases.size(); i++) {
            for (var text : List.of("abab", "bbbb")) {
                var position = cases.get(i).position;
                var json = position.json.formatted('"' + text + '"');
                var expected =
                        judges.hibernate(i, json).stream()
                                .map(each ->
                                        new Problem(
                                                each.getPropertyPath()
                                                        .toString()
                                                        .replaceFirst("m\\d+\\.", ""),
                                                each.getMessage()))
                                .toList();
                assertThat(judges.doudou(i, json, position.query.formatted(text)))
                        .isNotEmpty()
                        .containsExactlyInAnyOrderElementsOf(expected);
            }
        }
    }

    /** There, the OpenAPI document and earlier releases decide. */
    @Test
    void theDifferencesThatTheManualLists() throws Exception {
        add(
                List.of(Position.inRecord("record R#(@C TYPE v) { public R# { v = v.strip(); } }")),
                "String",
                "@Size(max = 1)");
        add(
                List.of(COMPONENT),
                "String",
                "@NotBlank @org.jspecify.annotations.Nullable",
                "@Size(max = 1)",
                "@Email");
        add(List.of(COMPONENT), "java.math.BigDecimal", "@Digits(integer = 1, fraction = 1)");
        var values = List.of("\"a \"", "null", "\"😀\"", "\"\"", "1.50");
        var accepted = List.of(false, true, true, false, true);
        var judges = compileWith("@SuppressWarnings(\"doudou\")");
        for (int i = 0; i < cases.size(); i++) {
            var json = COMPONENT.json.formatted(values.get(i));
            assertThat(judges.doudou(i, json, "").isEmpty())
                    .as(json)
                    .isEqualTo(accepted.get(i))
                    .isNotEqualTo(judges.hibernate(i, json).isEmpty());
        }
    }

    private void add(List<Position> positions, String type, String... constraints) {
        for (var constraint : constraints) {
            positions.forEach(each -> cases.add(new Case(each, constraint, type)));
        }
    }

    private void compare() throws Exception {
        var judges = compile();
        for (int i = 0; i < cases.size(); i++) {
            var tried = cases.get(i);
            var verdicts = new HashSet<Boolean>();
            for (var value : values(tried.type)) {
                var json = tried.position.json.formatted(JSON.writeValueAsString(value));
                var query =
                        tried.position.query.formatted(URLEncoder.encode(value.toString(), UTF_8));
                boolean isValid = judges.hibernate(i, json).isEmpty();
                assertThat(judges.doudou(i, json, query).isEmpty())
                        .as("seed %d: %s with %s", SEED, tried.source(i), json)
                        .isEqualTo(isValid);
                verdicts.add(isValid);
            }
            assertThat(verdicts).as("both verdicts occur for %s", tried).hasSize(2);
        }
    }

    private List<Object> values(String type) {
        boolean isText = type.equals("String");
        var values = new ArrayList<Object>(isText ? TEXTS : List.of(-5, 0, 1, 99));
        for (int i = 0; i < RANDOM_VALUES; i++) {
            var text = new StringBuilder();
            random.ints(random.nextInt(1, 5), 0, 8)
                    .forEach(each -> text.append("ab012.- ".charAt(each)));
            values.add(isText ? text.toString() : random.nextInt(-50, 50));
        }
        return values;
    }

    private Judges compile(String... options) throws Exception {
        return compileWith("", options);
    }

    private Judges compileWith(String annotation, String... options) throws Exception {
        var source =
                new StringBuilder(
                        """
                        package verdicts;
                        import io.doudou.service.*;
                        import jakarta.validation.Valid;
                        import jakarta.validation.constraints.*;
                        import java.util.*;
                        import org.hibernate.validator.constraints.*;
                        %s @Service public interface Forms extends Rules {
                        """
                                .formatted(annotation));
        for (int i = 0; i < cases.size(); i++) {
            source.append(cases.get(i).source(i));
        }
        var files =
                List.of(
                        Files.writeString(folder.resolve("Forms.java"), source + "}"),
                        Path.of("src/test/resources/verdicts/Rules.java"));
        var all =
                Stream.concat(Stream.of("-parameters"), Stream.of(options)).toArray(String[]::new);
        var compilation = Compilation.of(Compilation.Compiler.JAVAC, files, folder, all);
        assertThat(compilation.problems()).isEmpty();
        var compiled = new Compiled(compilation.load());
        var type = compiled.type("verdicts.Forms");
        var service =
                Proxy.newProxyInstance(
                        compiled.loader(),
                        new Class<?>[] {type},
                        (_, method, _) -> method.getName().equals("hashCode") ? 0 : "ok");
        return new Judges(type, service, compiled.routes("verdicts.Forms", service));
    }

    private record Judges(Class<?> type, Object service, Routes routes) {

        Set<ConstraintViolation<Object>> hibernate(int number, String json) throws IOException {
            var method =
                    Stream.of(type.getMethods())
                            .filter(each -> each.getName().equals("m" + number))
                            .findFirst()
                            .orElseThrow();
            Object argument =
                    method.getParameterTypes()[0] == Optional.class
                            ? Optional.of(JSON.readValue(json, Object.class))
                            : JSON.readValue(
                                    json, JSON.constructType(method.getGenericParameterTypes()[0]));
            return REFERENCE
                    .forExecutables()
                    .validateParameters(service, method, new Object[] {argument});
        }

        List<Problem> doudou(int number, String json, String query) throws Exception {
            var body = query.isEmpty() ? new Body.Bytes(json.getBytes(UTF_8)) : Response.NO_BODY;
            var request =
                    new Request(
                            query.isEmpty() ? "POST" : "GET",
                            "",
                            query,
                            Map.of(),
                            FieldList.of(),
                            body,
                            "",
                            "http");
            try {
                routes.list().get(number).handler().handle(request);
                return List.of();
            } catch (Fault refused) {
                assertThat(refused.problems()).isNotEmpty();
                return refused.problems();
            }
        }
    }
}
