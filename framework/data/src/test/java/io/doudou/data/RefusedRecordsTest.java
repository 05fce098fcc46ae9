package io.doudou.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.generator.DoudouProcessor;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.Writer;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/** A record that cannot be mapped to a table is a compile error that suggests a fix. */
@Tag("thorough")
class RefusedRecordsTest {

    private static final JavaCompiler JAVAC = ToolProvider.getSystemJavaCompiler();

    /** Shared, because indexing the libraries takes longer than a compilation. */
    @AutoClose
    private static final StandardJavaFileManager FILES =
            JAVAC.getStandardFileManager(null, Locale.ENGLISH, null);

    @TempDir private Path output;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    @Table record Wrong(long id) {}                                       | annotate its component with @Id
                    @Table record Wrong(@Id long id, @ManyToMany java.util.List<String> l) {} | keep the key, and select the rows
                    @Table record Wrong(@Id long id, @OneToMany java.util.List<String> l) {} | needs a List of records
                    @Table record Wrong(@Id long id, @OneToMany java.util.List<Wrong> l) {} | would own itself
                    @Table record Wrong(@Id long a, @Id long b, @OneToMany java.util.List<L> l) { record L(int n) {} } | needs a key of one number
                    @Table record Wrong(@Id long id, @OneToMany java.util.List<L> l) { record L(@Version int n) {} } | drop @Version from L
                    @Table record Wrong(@Id long id, @OneToMany java.util.List<L> l) { record L(int position) {} } | sort by it with @OrderBy("position")
                    @Table record Wrong(@Id long id, @OneToMany(fetch = FetchType.LAZY) java.util.List<L> l) { record L(int n) {} } | @OneToMany(fetch) is not applied
                    @Table record Wrong(@Id long id, @OneToMany(mappedBy = "n") java.util.List<L> l) { record L(@Id int id, String n) {} } | n must hold the owner's key
                    @Table record Wrong(@Id long id, @OneToMany @OrderBy("m") java.util.List<L> l) { record L(@Id int n) {} } | names "m", which the child lacks
                    @Table record Wrong(@Id long id, @ManyToOne String user) {}           | @ManyToOne(targetEntity = User.class) long userId
                    @Table record Wrong(@Id long id, @Convert String text) {}             | write @Convert(converter = ...)
                    @Table record Wrong(@Id long id, @AttributeOverride(name = "a", column = @Column) String text) {} | belongs on a component with @Embedded
                    @Table record Wrong(@Id long id, @Embedded @AttributeOverride(name = "town", column = @Column) To to) { record To(String city) {} } | names town, which is no column of to
                    @Table record Wrong(@Id long id, @Embedded @AttributeOverride(name = "city", column = @Column(nullable = true)) To to) { record To(String city) {} } | @Column(nullable) is not applied
                    @Table record Wrong(@Id long id, Object any) {}                       | Object
                    @Table record Wrong(@Id long id, State state) { interface State extends io.doudou.codec.OpenEnum {} } | write State.Known
                    @Table record Wrong(@Id long id, @Embedded String text) {}            | only a record can be embedded
                    @Table record Wrong(@Id long id, @Embedded Link link) { record Link(@Embedded Link next) {} } | Link embeds itself
                    @Table record Wrong<T>(@Id long id) {}                                | must not have type parameters
                    @Table record Wrong(@Id @GeneratedValue String id) {}                 | only integers and UUIDs
                    @Table record Wrong(@Id long id, @Column(secondPrecision = 3) java.time.Instant at) {} | timestamp(3)
                    @Table record Wrong(@Id long id, @ManyToOne(targetEntity = Wrong.class) @JoinColumn(referencedColumnName = "no") long up) {} | Wrong has no column no
                    @Table record Wrong(@Id long id, @ManyToOne(targetEntity = Wrong.class) @JoinColumn(name = "up_id") long up) {} | @Column(name = "up_id")
                    """)
    void itSaysWhatToWriteInstead(String record, String advice) throws IOException {
        assertThat(errors(record)).anyMatch(error -> error.contains(advice));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    @Entity @Table class Theirs { @Id long id; @OneToMany java.util.List<Theirs> all; }
                    @Table(name = "x") record Column(@Id String value, String title, int Column) {}
                    @Table record Wrong(@Id long wrong, @Id long dao, String cells, String row) {}
                    """)
    void jpaEntitiesAndClashingNamesCompile(String type) throws IOException {
        assertThat(errors(type)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    @Table(indexes = @Index(columnList = "id", options = "where id > 0"))  |                                       | @Index(options)
                    @Table(options = "engine = memory")                                    |                                       | @Table(options)
                    @Table | @Column(options = "default 0 unique") int n                                                           | @Column(options)
                    @Table | @Column(options = "check (n > 0) no inherit") int n                                                   | @Column(options)
                    @Table | @Column(options = "not null") java.util.Optional<String> n                                            | @Column(options)
                    @Table | @Column(nullable = true) String n                                                                     | @Column(nullable)
                    @Table | @Column(scale = 4) java.math.BigDecimal n                                                             | @Column(scale)
                    @Table | @Column(length = 9) Thread.State n                                                                    | @Column(length)
                    @Table | @GeneratedValue(strategy = GenerationType.SEQUENCE) long n                                            | @GeneratedValue(strategy)
                    @Table | @JoinColumn long n                                                                                    | @JoinColumn
                    @Table | @ManyToOne(targetEntity = Wrong.class) @JoinColumn(unique = true) long n                              | @JoinColumn(unique)
                    @Table | @ManyToOne(targetEntity = Wrong.class) @JoinColumn(foreignKey = @ForeignKey(options = "not valid")) long n | @ForeignKey(options)
                    """)
    void whatWouldNotReachTheTableIsRefused(
            String table, @Nullable String component, String attribute) throws IOException {
        var record =
                table
                        + " record Wrong(@Id long id"
                        + (component == null ? "" : ", " + component)
                        + ") {}";
        assertThat(errors(record)).anyMatch(error -> error.contains(attribute + " is not applied"));
        assertThat(diagnostics(record, "", Diagnostic.Kind.WARNING))
                .as("the warnings of a project that names no defaults")
                .anyMatch(warning -> warning.contains(attribute + " is not applied"));
        assertThat(output.resolve("sample/WrongDao.class")).exists();
    }

    @Test
    void aProjectWithEarlierDefaultsGetsItsTableWithoutWhatIsNotApplied() throws IOException {
        var record =
                """
                @Table record Old(
                    @Id long id,
                    @Column(options = "default 0 unique") int a,
                    @Column(secondPrecision = 3) java.time.Instant b,
                    @ManyToOne(targetEntity = Old.class) @JoinColumn(name = "up_id", referencedColumnName = "missing",
                        foreignKey = @ForeignKey(options = "not valid")) long up) {}
                """;

        assertThat(diagnostics(record, "0.1.0", Diagnostic.Kind.WARNING))
                .hasSize(5)
                .allMatch(warning -> warning.endsWith("(an error from doudou.defaults 0.2.0 on)"));
        assertThat(output.resolve("sample/OldDao.class")).exists();
        assertThat(output.resolve("sample/Old.table.json"))
                .content()
                .doesNotContain("default 0", "not valid", "missing");
    }

    @ParameterizedTest
    @ValueSource(strings = {"99.0.0", "latest"})
    void defaultsThatTheCompilerDoesNotKnowAreRefused(String defaults) throws IOException {
        assertThat(
                        diagnostics(
                                "@Table record Fine(@Id long id) {}",
                                defaults,
                                Diagnostic.Kind.ERROR))
                .anyMatch(error -> error.startsWith("doudou.defaults must be a release of Doudou"));
    }

    @Test
    void onlyTheDaoOfANewProjectIsStrict() throws IOException {
        diagnostics("@Table record Old(@Id long id) {}", "0.2.0", Diagnostic.Kind.ERROR);
        assertThat(diagnostics("@Table record New(@Id long id) {}", "0.3.0", Diagnostic.Kind.ERROR))
                .isEmpty();
        assertThat(output.resolve("sample/OldDao.java")).content().doesNotContain("isStrict");
        assertThat(output.resolve("sample/NewDao.java"))
                .content()
                .containsIgnoringWhitespaces("isStrict() { return true; }");
    }

    @Test
    void anIndexMayNameComponentsButColumnsComeFirst() throws IOException {
        var record =
                """
                @Table(indexes = @Index(columnList = "shopId,itemId DESC, a"),
                    uniqueConstraints = @UniqueConstraint(columnNames = {"itemId", "shop_id"}))
                record Stock(@Id long id, int shopId, int itemId,
                    @Column(name = "b") int a, @Column(name = "a") int c) {}
                """;
        assertThat(errors(record)).isEmpty();
        assertThat(output.resolve("sample/Stock.table.json"))
                .content()
                .containsIgnoringWhitespaces(
                        "[\"shop_id\", \"item_id desc\", \"a\"]", "[\"item_id\", \"shop_id\"]");
    }

    @Test
    void theOptionsThatAreAppliedCompile() throws IOException {
        var record =
                """
                @Table record Fine(
                    @Id @GeneratedValue(strategy = GenerationType.IDENTITY) long id,
                    @Column(options = "DEFAULT 'it''s (unique'::character varying collate \\"C\\" not null", nullable = false) String a,
                    @Column(options = "default null on update current_timestamp(6)") java.util.Optional<java.time.Instant> b,
                    @Column(options = "default -1.5 constraint low check (c < (9))") double c,
                    @Column(options = "generated always as (c * 2) stored") double d,
                    @ManyToOne(targetEntity = Fine.class) @JoinColumn(foreignKey = @ForeignKey(
                        options = "on delete cascade on update set null deferrable initially deferred")) long e) {}
                """;
        assertThat(errors(record)).isEmpty();
    }

    @Test
    void aHiddenMemberIsRefusedInAJsonColumnButNotInTheRow() throws IOException {
        var hidden = "@java.beans.Transient String pin";
        assertThat(errors("@Table record Row(@Id long id, " + hidden + ") {}")).isEmpty();
        assertThat(
                        errors(
                                "@Table record Owner(@Id long id, Card card) { record Card("
                                        + hidden
                                        + ") {} }"))
                .singleElement()
                .asString()
                .startsWith("Doudou does not apply @Transient");
    }

    @Test
    void aCallbackIsNamedBecauseNoDaoRunsIt() throws IOException {
        var record = "@Table record Stamped(@Id long id) { @PrePersist void stamp() {} }";
        assertThat(diagnostics(record, "0.3.0", Diagnostic.Kind.WARNING))
                .singleElement()
                .asString()
                .contains("@PrePersist", "runs no callbacks", "0.4.0");
    }

    @Test
    void twoEmbeddedAddressesNeedTheirOwnColumns() throws IOException {
        var record =
                "@Table record Sent(@Id long id, @Embedded To a, @Embedded To b) { record To(String"
                        + " city) {} }";
        assertThat(diagnostics(record, "0.4.0", Diagnostic.Kind.ERROR))
                .singleElement()
                .asString()
                .contains("two components have the column city", "@AttributeOverride");
        assertThat(diagnostics(record, "0.3.0", Diagnostic.Kind.WARNING)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"java.util.List<io.doudou.data.Book>, @ManyToOne", "To, @Embedded"})
    void aMappedRecordBecomesJsonOnlyIfItsComponentSaysSo(String type, String choice)
            throws IOException {
        var record =
                "@Table record Sent(@Id long id, %s "
                        + type
                        + " x) { @Embeddable record To(String city) {} }";
        assertThat(diagnostics(record.formatted(""), "0.4.0", Diagnostic.Kind.ERROR))
                .singleElement()
                .asString()
                .contains("@OneToMany", choice, "@Column to keep the JSON");
        assertThat(diagnostics(record.formatted("@Column"), "0.4.0", Diagnostic.Kind.ERROR))
                .isEmpty();
        assertThat(diagnostics(record.formatted(""), "0.3.0", Diagnostic.Kind.WARNING)).hasSize(1);
        assertThat(output.resolve("sample/Sent.table.json")).content().contains("\"JSON\"");
    }

    private List<String> errors(String type) throws IOException {
        return diagnostics(type, "0.2.0", Diagnostic.Kind.ERROR);
    }

    private List<String> diagnostics(String type, String defaults, Diagnostic.Kind kind)
            throws IOException {
        var name = type.replaceAll("(?s).*?(?:record|class) (\\w+).*", "$1");
        var source =
                SimpleJavaFileObject.forSource(
                        URI.create("string:///sample/" + name + ".java"),
                        "package sample;\nimport jakarta.persistence.*;\n" + type);
        var found = new DiagnosticCollector<JavaFileObject>();
        FILES.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(output));
        var options = List.of("-Adoudou.defaults=" + defaults);
        var task = JAVAC.getTask(Writer.nullWriter(), FILES, found, options, null, List.of(source));
        task.setProcessors(List.of(new DoudouProcessor()));
        task.call();
        return found.getDiagnostics().stream()
                .filter(each -> each.getKind() == kind)
                .map(each -> each.getMessage(Locale.ENGLISH))
                .toList();
    }
}
