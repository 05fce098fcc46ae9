package io.doudou.generator;

import static io.doudou.generator.Compilation.Compiler.ECLIPSE;
import static io.doudou.generator.Compilation.Compiler.JAVAC;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sources in {@code unapplied} have a part of a line's message after {@code // !} if it is
 * always an error, and after {@code // ?} if older projects get a warning. Other lines get none.
 */
class UnappliedAnnotationsTest {

    private static final Path SOURCES = Path.of("src/test/resources/unapplied");
    private static final Pattern MARK = Pattern.compile("// ([!?]) (.*)");

    @TempDir private Path output;

    @Test
    void hidingAndGuardingAreErrorsInOldProjectsAndTheRestAreWarnings() throws IOException {
        var compilation = api(JAVAC);
        assertMarked(compilation.errors(), "api", "!");
        assertMarked(compilation.problems(), "api", "!?");
    }

    @Test
    void allAreErrorsInNewProjectsWithBothCompilers() throws IOException {
        var errors = api(JAVAC, "-Adoudou.defaults=0.3.0").errors();
        assertMarked(errors, "api", "!?");
        assertThat(messages(api(ECLIPSE, "-Adoudou.defaults=0.3.0").errors()))
                .containsExactlyInAnyOrderElementsOf(messages(errors));
    }

    @Test
    void typesAndInterfacesMayComeFromAnotherModule() throws IOException {
        assertThat(Compilation.of(JAVAC, SOURCES.resolve("library"), output).problems()).isEmpty();
        var compilation = Compilation.of(JAVAC, SOURCES.resolve("program"), output);
        assertMarked(compilation.errors(), "program", "!");
        assertMarked(compilation.problems(), "program", "!?");
    }

    @Test
    void theOtherModuleMayKeepItsAnnotationLibrariesToItself() throws IOException {
        Compilation.of(JAVAC, SOURCES.resolve("library"), output);
        var without =
                Stream.of(Compilation.classPath(output).split(File.pathSeparator))
                        .filter(each ->
                                !each.contains("jackson-annotations")
                                        && !each.contains("spring-security"))
                        .collect(Collectors.joining(File.pathSeparator));
        var readers = List.of(SOURCES.resolve("program/Readers.java"));
        assertThat(
                        String.join(
                                "\n",
                                Compilation.of(
                                                JAVAC,
                                                readers,
                                                output,
                                                "-classpath",
                                                without,
                                                "-Xlint:-classfile")
                                        .errors()))
                .contains("does not apply @JsonIgnore", "does not apply @PreAuthorize");
    }

    @Test
    void messagesThatAreNotUsedGetAWarning() throws IOException {
        var source =
                Files.writeString(
                        output.resolve("Notes.java"),
                        """
                        package notes;
                        import jakarta.validation.constraints.*;
                        @io.doudou.service.Service public interface Notes {
                            String getNote(@NotNull(message = "say which") String name,
                                    @Max(value = 9, message = "${validatedValue} is too much") int page,
                                    @Max(value = 9, message = "at most ${value}") int price);
                        }
                        """);
        assertThat(String.join("\n", Compilation.of(JAVAC, List.of(source), output).problems()))
                .contains(
                        ":4 the message of @NotNull is not used",
                        ":5 the message of @Max is not used")
                .doesNotContain(":6 ");
    }

    @Test
    void anonymousAndLocalClassesAreAuditedToo() throws IOException {
        Compilation.of(JAVAC, SOURCES.resolve("library"), output);
        var compilation = Compilation.of(JAVAC, SOURCES.resolve("local"), output);
        assertMarked(compilation.errors(), "local", "!");
        assertMarked(compilation.problems(), "local", "!?");
    }

    @Test
    void constraintsThatWouldRefuseNullGetAWarningBesideNullable() throws IOException {
        var compilation = Compilation.of(JAVAC, SOURCES.resolve("nullable"), output);
        assertMarked(compilation.problems(), "nullable", "?");
    }

    @Test
    void transactionalIsNamedInAClassThatIsNoBean() throws IOException {
        var source =
                Files.writeString(
                        output.resolve("Ledger.java"),
                        """
                        package notes;
                        import jakarta.transaction.Transactional;
                        class Ledger { @Transactional("") void book() {} }
                        @org.springframework.stereotype.Service class Bean { @Transactional("") void book() {} }
                        @io.doudou.service.HandledElsewhere(Transactional.class) class Made { @Transactional("") void book() {} }
                        interface Repository { @Transactional("") void book(); }
                        """);
        var annotation = standIn("jakarta.transaction", "Transactional", "METHOD", "String");
        var compilation =
                Compilation.of(
                        JAVAC, List.of(source, annotation), output, "-Adoudou.defaults=0.3.0");
        assertThat(compilation.problems())
                .filteredOn(line -> !line.contains("-Werror"))
                .singleElement()
                .asString()
                .contains(
                        ":3 ", "call database.transaction", "an error from doudou.defaults 0.4.0");
    }

    @Test
    void anAccessRuleIsRefusedInAClassThatIsNoService() throws IOException {
        var source =
                Files.writeString(
                        output.resolve("Refunds.java"),
                        """
                        package notes;
                        import jakarta.annotation.security.RolesAllowed;
                        class Refunds { @RolesAllowed("admin") void refund() {} }
                        @org.springframework.stereotype.Service class Bean { @RolesAllowed("admin") void refund() {} }
                        @io.doudou.service.HandledElsewhere(RolesAllowed.class) class Made { @RolesAllowed("admin") void refund() {} }
                        """);
        var compilation = Compilation.of(JAVAC, List.of(source), output, "-Adoudou.defaults=0.6.0");
        assertThat(compilation.errors())
                .singleElement()
                .asString()
                .contains(":3 ", "on the service's interface");
    }

    private Compilation api(Compilation.Compiler compiler, String... options) throws IOException {
        var sources = new ArrayList<>(Compilation.files(SOURCES.resolve("api"), ".java"));
        sources.add(standIn("javax.annotation.security", "RolesAllowed", "METHOD", "String"));
        sources.add(standIn("javax.validation.constraints", "Min", "TYPE_USE", "long"));
        return Compilation.of(compiler, sources, output, options);
    }

    private Path standIn(String owner, String name, String target, String value)
            throws IOException {
        return Files.writeString(
                output.resolve(name + ".java"),
                "package %s; import java.lang.annotation.*; @Target(ElementType.%s) public @interface %s { %s value(); }"
                        .formatted(owner, target, name, value));
    }

    private static List<String> messages(List<String> lines) {
        return lines.stream().map(line -> line.replaceFirst("\\S+ (\\w+\\.\\w+: )?", "")).toList();
    }

    private static void assertMarked(List<String> reported, String folder, String marks)
            throws IOException {
        var expected = new TreeMap<String, String>();
        for (var file : Compilation.files(SOURCES.resolve(folder), ".java")) {
            var lines = Files.readAllLines(file);
            for (int i = 0; i < lines.size(); i++) {
                var mark = MARK.matcher(lines.get(i));
                if (mark.find() && marks.contains(mark.group(1))) {
                    expected.put(file.getFileName() + ":" + (i + 1), mark.group(2));
                }
            }
        }
        var own = reported.stream().filter(line -> !line.contains("-Werror")).toList();
        assertThat(own)
                .as(String.join("\n", own))
                .map(line -> line.split(" ", 2)[0])
                .containsExactlyInAnyOrderElementsOf(expected.keySet());
        own.forEach(line -> assertThat(line).contains(expected.get(line.split(" ", 2)[0])));
    }
}
