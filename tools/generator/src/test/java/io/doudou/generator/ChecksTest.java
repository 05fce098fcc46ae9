package io.doudou.generator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.fault.Fault;
import io.doudou.http.Body;
import io.doudou.http.FieldList;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Routes;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Custom constraints are validated, and their messages are in the caller's language. */
class ChecksTest {

    private static final String VALID =
            "{\"books\":[\"1234567890\"],\"remark\":\"a\",\"reader\":\"Ada\",\"from\":1,\"to\":2}";

    @TempDir static Path output;
    private static Routes routes;

    @BeforeAll
    static void compile() throws Exception {
        for (var name : List.of("ValidationMessages", "ValidationMessages_de")) {
            var file = name + ".properties";
            Files.copy(Path.of("src/test/resources/messages", file), output.resolve(file));
        }
        var compiled = Compiled.good("checks", output);
        var service =
                Proxy.newProxyInstance(
                        compiled.loader(),
                        new Class<?>[] {compiled.type("checks.LoanService")},
                        (_, method, _) -> method.getReturnType() == int.class ? 7 : "found");
        routes = compiled.routes("checks.LoanService", service);
    }

    private static int post(String json, String language) throws Exception {
        var body = new Body.Bytes(json.getBytes(StandardCharsets.UTF_8));
        var headers = FieldList.of("Accept-Language", language);
        return send(0, new Request("POST", "", "", Map.of(), headers, body, "", "http"));
    }

    private static int send(int route, Request request) throws Exception {
        return routes.list().get(route).handler().handle(request).status();
    }

    @Test
    void validatorsDecideOnValuesAndOnWholeRecords() throws Exception {
        assertThat(post(VALID, "en")).isEqualTo(200);
        assertThatThrownBy(() -> post(VALID.replace("1234567890", "12"), "en"))
                .isInstanceOf(Fault.class)
                .hasMessageContaining("loan.books[0] must have 10 digits");
        assertThatThrownBy(() -> post(VALID.replace("\"to\":2", "\"to\":0"), "en"))
                .hasMessageContaining("loan must end after it begins");
    }

    @Test
    void constraintsThatConsistOfOthersAreChecked() {
        assertThatThrownBy(() -> post(VALID.replace("Ada", " "), "en"))
                .hasMessageContaining("loan.reader must not be blank");
    }

    @Test
    void aConstrainedMethodThatReturnsNullIsRejected() {
        assertThatThrownBy(() -> post(VALID.replace("\"1234567890\"", ""), "en"))
                .hasMessageContaining("loan librarian must not be null");
    }

    @Test
    void parametersHaveCustomConstraintsToo() throws Exception {
        var request = request("copies=10", Map.of("isbn", "1"));
        assertThatThrownBy(() -> send(1, request))
                .hasMessageContaining("isbn must have 13 digits")
                .hasMessageContaining("copies must be 9 or less");
    }

    @Test
    void messagesHaveTheLanguageOfTheCaller() {
        var wrong = VALID.replace("\"remark\":\"a\"", "\"remark\":\"too long\"");
        assertThatThrownBy(() -> post(wrong, "de-AT, en;q=0.5"))
                .hasMessageContaining("loan.remark darf höchstens 5 Zeichen haben");
        assertThatThrownBy(() -> post(wrong, "fr"))
                .hasMessageContaining("loan.remark has room for 5 letters");
    }

    @Test
    void documentsDescribeCustomConstraints() throws Exception {
        assertThat(Files.readString(output.resolve("checks/LoanService.openapi.json")))
                .contains("Must have 10 digits.", "Must end after it begins.")
                .doesNotContain("loan.remark;");
    }

    @Test
    void aCustomConstraintMayBeRepeated(@TempDir Path folder) throws Exception {
        var members =
                """
                @Repeatable(Nots.class)
                @Constraint(validatedBy = Check.class)
                @interface Not {
                    String value();
                    String message() default "must not hold {value}";
                    Class<?>[] groups() default {};
                }
                @interface Nots { Not[] value(); }
                final class Check implements ConstraintValidator<Not, Object> {
                    private String part;
                    @Override public void initialize(Not not) { part = not.value(); }
                    @Override public boolean isValid(Object value, ConstraintValidatorContext c) {
                        return !value.toString().contains(part);
                    }
                }
                @Not("3") @Not("4")
                record Word(String text) {
                    @Not("5") @Not("6") public String again() { return text; }
                }
                @Get("/") String find(@Not("1") @Not("2") String name, Word word);
                """;
        var small = small(folder, members);
        assertThat(get(small, "name=a&text=b")).isEqualTo(200);
        assertThatThrownBy(() -> get(small, "name=12&text=b"))
                .hasMessageContainingAll("name must not hold 1", "name must not hold 2");
        assertThatThrownBy(() -> get(small, "name=a&text=46"))
                .hasMessageContainingAll("must not hold 4", "must not hold 6");
    }

    @Test
    void aKeyThatAValidatorBuildsIsTranslatedAndTheCallersTextIsKept(@TempDir Path folder)
            throws Exception {
        Files.writeString(folder.resolve("ValidationMessages.properties"), "odd=is not {kind}");
        var members =
                """
                @Constraint(validatedBy = Check.class)
                @interface Odd { String kind(); String message() default "is odd"; }
                final class Check implements ConstraintValidator<Odd, String> {
                    @Override public boolean isValid(String value, ConstraintValidatorContext c) {
                        c.buildConstraintViolationWithTemplate("{odd}").addConstraintViolation();
                        c.buildConstraintViolationWithTemplate("is " + value).addConstraintViolation();
                        return false;
                    }
                }
                @Get("/") String find(@Odd(kind = "even") String name);
                """;
        var small = small(folder, members);
        assertThatThrownBy(() -> get(small, "name=%24%7B1*2%7D%7Bodd%7D"))
                .hasMessageContainingAll("name is odd", "name is not even", "name is ${1*2}{odd}");
    }

    @Test
    void aTolerantServiceAcceptsAMissingObjectComponent(@TempDir Path folder) throws Exception {
        var members = "record Note(Object content) {} String postNote(Note note);";
        var small = small(folder, members, "-Adoudou.json=tolerant");
        var body = new Body.Bytes("{}".getBytes(StandardCharsets.UTF_8));
        var request = new Request("POST", "", "", Map.of(), FieldList.of(), body, "", "http");
        assertThat(small.list().getFirst().handler().handle(request).status()).isEqualTo(200);
    }

    @Test
    void sizeIsNotCheckedForAnAbsentOptionalList(@TempDir Path folder) throws Exception {
        var members =
                """
                record Filter(@Nullable String name, @Size(min = 1) List<String> kinds) {}
                @Get("/")
                String find(@Nullable @Size(min = 2) List<String> tags, @Nullable Filter filter);
                """;
        var small = small(folder, members);
        assertThat(get(small, "")).isEqualTo(200);
        assertThat(get(small, "tags=a&tags=b&kinds=c")).isEqualTo(200);
        assertThatThrownBy(() -> get(small, "tags=a")).hasMessageContaining("tags must");
        assertThatThrownBy(() -> get(small, "name=a")).hasMessageContaining("kinds is required");
    }

    @Test
    void zeroHasNoDigitBeforeThePoint(@TempDir Path folder) throws Exception {
        var members =
                "String getTax(@Digits(integer = 0, fraction = 2) java.math.BigDecimal rate);";
        var small = small(folder, members);
        assertThat(get(small, "rate=0")).isEqualTo(200);
        assertThatThrownBy(() -> get(small, "rate=1")).hasMessageContaining("rate must");
    }

    @Test
    void aKeyOnTheValuesOfAStreamIsTranslatedToo(@TempDir Path folder) throws Exception {
        var words = "io.doudou.stream.Source<@Size(max = 5, message = \"{k}\") String> words";
        small(folder, "String postWords(" + words + ");");
        assertThat(folder.resolve("small/SmallServiceRoutes.java"))
                .content()
                .contains(".translated()");
    }

    @Test
    void aFloatIsCheckedAsTheCallerWroteIt(@TempDir Path folder) throws Exception {
        var small =
                small(
                        folder,
                        """
                        @Get("/a") String a(@DecimalMax("0.3") @Digits(integer = 1, fraction = 1)
                                @MultipleOf("0.1") float share);
                        """);
        assertThat(get(small, "share=0.3")).isEqualTo(200);
        assertThatThrownBy(() -> get(small, "share=0.4")).hasMessageContaining("0.3");
        assertThatThrownBy(() -> get(small, "share=0.25")).isInstanceOf(Fault.class);
    }

    /** Compiles a service with these members, whose methods all return a text. */
    private static Routes small(Path folder, String members, String... options) throws Exception {
        var source =
                """
                package small;
                import io.doudou.service.*;
                import jakarta.validation.*;
                import jakarta.validation.constraints.*;
                import java.lang.annotation.Repeatable;
                import java.util.List;
                import org.jspecify.annotations.Nullable;
                @Service public interface SmallService { %s }
                """
                        .formatted(members);
        var file = Files.writeString(folder.resolve("SmallService.java"), source);
        return Compiled.file(file, options).routesReturning("small.SmallService", "ok");
    }

    private static int get(Routes small, String query) throws Exception {
        return small.list().getFirst().handler().handle(request(query, Map.of())).status();
    }

    private static Request request(String query, Map<String, String> variables) {
        return new Request(
                "GET", "", query, variables, FieldList.of(), Response.NO_BODY, "", "http");
    }
}
