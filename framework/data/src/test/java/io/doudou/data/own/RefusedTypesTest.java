package io.doudou.data.own;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A pair of type and place that cannot work is reported by the compiler, with what to do. */
class RefusedTypesTest {

    private static final String ID = "io.doudou.data.own.Kind.OrderId";
    private static final String EMAIL = "io.doudou.data.own.Kind.Email";

    /** Each declaration, and a part of its message. */
    private static final List<List<String>> CASES =
            List.of(
                    service("@ValueType record V(int a, int b) {} V get();", "one component"),
                    service(
                            "@ValueType record V(List<String> a) {} V get();",
                            "must stand for a string"),
                    service("@ValueType record V(byte[] a) {} V get();", "must stand for a string"),
                    service("@ValueType record V(@Nullable String a) {} V get();", "is never null"),
                    service("@ValueType record V(V a) {} V get();", "stands for itself"),
                    service(
                            "@ValueType record V(@Default(\"1\") int a) {} V get();",
                            "no name or default"),
                    service(
                            "@ValueType record V(int a) { @AssertTrue public boolean isOdd() {"
                                    + " return true; } } V get();",
                            "@AssertTrue"),
                    service(
                            "sealed interface S {} @ValueType record V(int a) implements S {} S"
                                    + " get();",
                            "remove @ValueType"),
                    service("void put(@Content(\"text/plain\") " + EMAIL + " text);", "@Content"),
                    service(
                            "@Once void put(@Header(\"Idempotency-Key\") " + EMAIL + " key);",
                            "must be a String"),
                    service("Period get();", "@ConvertedBy"),
                    table("@Id @GeneratedValue " + EMAIL + " id", "only integers and UUIDs"),
                    table(
                            "@Id long id, @jakarta.persistence.Version " + ID + " version",
                            "a plain number"),
                    table("@Id long id, @CreatedAt LocalDate day", "needs a time"),
                    table("@Id long id, @CreatedAt @ChangedAt Instant at", "a column of its own"),
                    table(
                            "@Id @GeneratedValue(strategy = GenerationType.SEQUENCE) long id",
                            "write @SequenceGenerator"),
                    table("@Id @SequenceGenerator(sequenceName = \"s\") long id", "nothing uses"),
                    table(
                            "@Id @GeneratedValue @SequenceGenerator(sequenceName = \"s'\") long id",
                            "letters, digits"),
                    table(
                            "@Id long id, @Column(columnDefinition = \"text[]\") Map<String,"
                                    + " String> a",
                            "an array column"),
                    table(
                            "@Id long id, @Column(columnDefinition = \"integer[]\")"
                                    + " List<io.doudou.data.own.Legacy.Grade> a",
                            "names of an enum's constants"),
                    table(
                            "@Id long id, @io.doudou.data.TenantId Optional<String> tenant",
                            "every row has"),
                    table(
                            "@Id long id, @io.doudou.data.TenantId long a, @io.doudou.data.TenantId"
                                    + " long b",
                            "one tenant"),
                    table(
                            "@Id long id, @io.doudou.data.TenantId long tenant, @OneToMany"
                                    + " List<io.doudou.data.own.Memo> memos",
                            "tenant of its owner"),
                    table("@Id long id, @io.doudou.data.CreatedBy long user", "write String"),
                    table("@Id long id, @Enumerated int a", "is an enum"),
                    table(
                            "@Id long id, @Convert(converter ="
                                    + " io.doudou.data.own.Legacy.Negated.class) String a",
                            "converts Integer, not String"),
                    List.of(
                            "@Table public record $Name(@Id long id, $Name.Mail a) { public record"
                                    + " Mail(String value) {} }",
                            "write @ValueType"),
                    List.of(
                            "@Table public record $Name(@Id long id, Character a) {}"
                                + " @jakarta.persistence.Converter(autoApply = true) abstract class"
                                + " Auto implements AttributeConverter<Character, String> {}",
                            "write @Convert(converter = Auto.class)"));

    private static List<String> service(String members, String message) {
        return List.of("@Service public interface $Name { " + members + " }", message);
    }

    private static List<String> table(String components, String message) {
        return List.of("@Table public record $Name(" + components + ") {}", message);
    }

    @Test
    void eachIsReportedInItsFile() {
        var files = new HashMap<String, String>();
        for (int i = 0; i < CASES.size(); i++) {
            files.put("bad.Case" + i, CASES.get(i).getFirst().replace("$Name", "Case" + i));
        }

        var problems = Sources.compile(false, files).problems();

        for (int i = 0; i < CASES.size(); i++) {
            var file = " Case" + i + ".java:";
            var message = CASES.get(i).getLast();
            assertThat(problems.stream().filter(it -> it.contains(file)))
                    .as(CASES.get(i).getFirst())
                    .anyMatch(it -> it.contains(message));
        }
    }

    @Test
    void anOlderProjectKeepsTheNamesOfAnEnumWithValues() throws IOException {
        var old =
                Sources.compile(
                        false,
                        Map.of(
                                "old.Row",
                                "@Table public record Row(@Id long id,"
                                        + " io.doudou.data.own.Legacy.Grade grade) {}"),
                        "-Adoudou.defaults=0.4.0");

        assertThat(old.problems())
                .singleElement()
                .asString()
                .contains("WARNING", "@EnumeratedValue");
        assertThat(old.resource("old/Row.table.json")).contains("\"ENUM\"");
    }

    @Test
    void anOmittedValueIsZeroAndConstraintsReachThroughTheType() throws Exception {
        var source =
                """
                @JsonRecord public record Line(Count count, @Max(5) @Default("2") Count boxes, Id<Line> id) {
                    @ValueType public record Count(int value) {}
                    @ValueType public record Id<T>(long value) {}
                }
                """;
        var sources =
                Sources.compile(false, Map.of("omit.Line", source), "-Adoudou.omitEmpty=true");
        assertThat(sources.problems()).isEmpty();
        var json = sources.type("omit.LineJson");

        var line = Sources.call(json, "read", "{}".getBytes(UTF_8));

        assertThat(line)
                .hasToString("Line[count=Count[value=0], boxes=Count[value=2], id=Id[value=0]]");
        assertThat((byte[]) Sources.call(json, "write", line))
                .asString(UTF_8)
                .isEqualTo("{\"boxes\":2}");
        assertThatThrownBy(() -> Sources.call(json, "read", "{\"boxes\":6}".getBytes(UTF_8)))
                .hasMessageContaining("must be at most 5");
    }
}
