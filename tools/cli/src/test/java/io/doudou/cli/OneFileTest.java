package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.fail;

import io.doudou.cli.project.CompiledFile;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.JavaFile;
import io.doudou.cli.project.Javac;
import io.doudou.cli.project.Names;
import io.doudou.cli.scaffold.FileLibraries;
import io.doudou.cli.scaffold.SingleFileProject;
import io.doudou.cli.shell.Outcome;
import io.doudou.cli.shell.Program;
import io.doudou.release.CompiledDefaults;
import io.doudou.release.ReleaseNumber;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The directives of a single-file program, and the errors for its missing parts. */
class OneFileTest {

    private static final String INTERFACE =
            """
            @io.doudou.service.Service
            interface Greetings {
                String getGreeting(String name);
            }
            """;

    private static final String IMPLEMENTATION =
            """
            class Hello implements Greetings {
                public String getGreeting(String name) {
                    return name;
                }
            }
            """;

    @TempDir private Path folder;

    private JavaFile file(String text) throws IOException {
        return JavaFile.read(Files.writeString(folder.resolve("Hello.java"), text));
    }

    private CompiledFile compiled(String text) throws IOException {
        try (var javac = new Javac()) {
            return CompiledFile.of(file(text), ProjectTests.LIBRARIES, javac);
        }
    }

    @Test
    void eachMavenRepositoryHasItsOwnListOfLibraries() {
        var caches =
                Stream.of("one", "two", "one")
                        .map(it -> Map.of("MAVEN_OPTS", "-Dmaven.repo.local=" + folder.resolve(it)))
                        .map(it -> FileLibraries.of(it, "1").cache());

        assertThat(caches.distinct()).hasSize(2);
    }

    @Test
    void aCommentNamesTheDefaultsOfTheFileAndOfItsProject() throws IOException {
        var text = "//DEFAULTS 0.3.0 // of May\r\nclass Hello { void main() {} }";
        compiled(text).write(folder);
        var names = Names.of("hello", Optional.empty());

        assertThat(folder.resolve(CompiledDefaults.PROGRAMS + "Hello")).hasContent("0.3.0");
        assertThat(new SingleFileProject(file(text), "0.4.0").files(names).getFirst().content())
                .contains("<doudou.defaults>0.3.0<");
    }

    @Test
    void theExampleNamesTheCurrentDefaultsAndOtherCommentsNameNone() throws IOException {
        var example = JavaFile.read(Path.of("../../examples/Hello.java").toAbsolutePath());
        var files = new SingleFileProject(example, "1").files(Names.of("hello", Optional.empty()));

        assertThat(example.defaults()).isEqualTo(ReleaseNumber.current());
        assertThat(files).noneMatch(file -> file.content().contains("// DEFAULTS"));
        assertThat(file("//DEFAULTS\n// DEFAULTS of the shop\nclass Hello {}").defaults())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "  // DEFAULTS 0.3.0",
                "//\tDEFAULTS  0.3.0// why",
                "// DEFAULTS\u00a00.3.0\u00a0"
            })
    void anySpacesMayStandAroundTheDefaults(String line) throws IOException {
        assertThat(file(line + "\nclass Hello {}").defaults()).contains(new ReleaseNumber(0, 3, 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {" 4", " 0.4.x", " 99.0.0", " 0.3.0\n//DEFAULTS 0.4.0"})
    void defaultsThatAreNotOneKnownReleaseAreRefused(String rest) {
        assertThatThrownBy(() -> compiled("//DEFAULTS" + rest + "\nclass Hello {}"))
                .isInstanceOf(Failure.class)
                .hasMessageContaining("Hello.java: write one line // DEFAULTS");
    }

    @Test
    void aCommentNamesLibrariesForMaven() throws IOException {
        var file =
                file(
                        """
                        //DEPS org.jsoup:jsoup:1.21.2 io.doudou:doudou-data\r
                        // DEPS not:this:1
                        //DEPS com.shop:versions:7@pom
                        class Hello {}
                        """);
        var pom = new FileLibraries(folder.resolve("a cache"), "1").project(file).root();
        assertThat(pom.resolve("pom.xml"))
                .content()
                .containsSubsequence(
                        "<artifactId>versions</artifactId>",
                        "<scope>import</scope>",
                        "<artifactId>doudou</artifactId>",
                        "<artifactId>jsoup</artifactId>",
                        "<version>1.21.2</version>",
                        "<artifactId>doudou-data</artifactId>")
                .doesNotContain("not");
    }

    /** A fake Maven that reports a cached failed lookup unless it gets --update-snapshots. */
    private static final class FailingMaven extends ChangedShell {

        private static final String CACHED =
                ". This failure was cached and resolution is not reattempted until tomorrow";

        private final List<String> commands = new ArrayList<>();

        FailingMaven() {
            // Fails the test if a real program would be started.
            super(_ -> fail("only Maven is asked"));
        }

        @Override
        public Outcome run(Program program) {
            commands.add(program.text());
            var cached = program.command().contains("--update-snapshots") ? "" : CACHED;
            return new Outcome(
                    1,
                    List.of(
                            "[ERROR] Failed to execute goal: org.jsoup:jsoup:jar:0 was not found"
                                    + cached
                                    + " -> [Help 1]",
                            "[ERROR] ",
                            "[ERROR] [Help 1] http://cwiki.apache.org/confluence"));
        }
    }

    @Test
    void aCachedFailedLookupIsRetriedAndThenReported() throws IOException {
        var terminal = CommandRun.terminal(Writer.nullWriter());
        var maven = new FailingMaven();
        var libraries = new FileLibraries(folder.resolve("cache"), "1");
        var file = file("//DEPS org.jsoup:jsoup:0");
        var failure =
                catchThrowableOfType(Failure.class, () -> libraries.of(file, maven, terminal));

        assertThat(failure.details())
                .containsExactly("Failed to execute goal: org.jsoup:jsoup:jar:0 was not found");
        assertThat(maven.commands).hasSize(2);
    }

    @Test
    void commentsThatOnlyJBangKnowsAreWarnedOf() throws IOException {
        assertThat(file("//JAVA 25\n//SOURCES Other.java\nclass Hello {}").directiveWarnings())
                .containsExactly("Hello.java: //SOURCES has no effect");
    }

    @Test
    void aLibraryMayHaveARangeAPropertyAndAComment() throws IOException {
        var file =
                file(
                        """
                        //DEPS a:one:1.2 // for HTML, b:not:1
                        //DEPS a:two:[1.1, 1.3),a:three:(,1.0],[1.2,):linux a:four:${v:4.0}
                        """);

        assertThat(file.libraries())
                .extracting(it -> it.artifact() + " " + it.version() + " " + it.classifier())
                .containsExactly(
                        "one 1.2 ", "two [1.1,1.3) ", "three (,1.0],[1.2,) linux", "four 4.0 ");
        assertThatThrownBy(() -> file("//DEPS a:one:${v}"))
                .hasMessage("Hello.java:1: 'a:one:${v}' names no library");
    }

    @Test
    void theFirstLineMayBeAShebang() throws IOException {
        assertThat(compiled("#!/usr/bin/env -S doudou run\nclass Hello {}").errors(folder))
                .isEmpty();
    }

    @Test
    void aCommentThatNamesNoLibraryIsRefusedWithItsPlace() {
        assertThatThrownBy(() -> file("\n//DEPS org.jsoup"))
                .isInstanceOf(Failure.class)
                .hasMessage("Hello.java:2: 'org.jsoup' names no library");
    }

    @Test
    void withoutAMainTheMethodToAddIsShown() throws IOException {
        assertThat(details(compiled(INTERFACE + IMPLEMENTATION)))
                .contains("Add this to the class Hello:")
                .contains("serve(GreetingsRoutes.of(this))");
        assertThat(details(compiled(INTERFACE))).contains("a class that implements Greetings");
        assertThat(details(compiled("class Hello {}"))).contains("@io.doudou.service.Service");
    }

    private static String details(CompiledFile file) {
        return String.join("\n", catchThrowableOfType(Failure.class, file::mainClass).details());
    }

    @Test
    void anInterfaceWithoutItsAnnotationIsNamed() throws IOException {
        var main = "class Hello { void main() { GreetingsRoutes.of(null); } }";
        assertThat(String.join("\n", compiled(main).errors(folder)))
                .startsWith("Hello.java:1: ")
                .contains("GreetingsRoutes is written for an interface Greetings with @Service");
    }

    @Test
    void aMainOutsideOfAClassIsExplained() throws IOException {
        var errors = compiled(INTERFACE + "void main() {}").errors(folder);
        assertThat(String.join("\n", errors)).contains("Write main into a class");
    }

    @Test
    void theClassWithTheNameOfTheFileIsStarted() throws IOException {
        var text = "class Another { void main() {} } class Hello { void main() {} }";
        assertThat(compiled(text).mainClass()).isEqualTo("Hello");
    }

    @Test
    void aPathThatIsNotAFileIsExplained() throws IOException {
        assertThatThrownBy(() -> JavaFile.read(folder)).hasMessageContaining("is a folder");
        Files.writeString(folder.resolve("pom.xml"), "");
        assertThatThrownBy(() -> JavaFile.read(folder)).hasMessageContaining("doudou svc run -w");
    }

    /** A single file is converted to a Maven project, here for Doudou version "1". */
    @Test
    void aProjectIsMadeOfIt() throws IOException {
        var text =
                """
                //DEPS org.jsoup:jsoup:1.21.2
                import io.doudou.app.Application;
                import java.util.List;

                /** Greets people. */
                """
                        + INTERFACE
                        + IMPLEMENTATION.replace(
                                "public",
                                "void main() { Application.from().serve(GreetingsRoutes.of(this));"
                                        + " } public");
        var names = Names.of("hello-service", Optional.empty());
        var files = new SingleFileProject(file(text.replace("\n", "\r\n")), "1").files(names);
        assertThat(files.getFirst().content())
                .contains(
                        "<doudou.main>helloservice.Hello</doudou.main>",
                        "<artifactId>hello-service</artifactId>",
                        "<artifactId>jsoup</artifactId>");
        var sources = files.stream().filter(file -> file.path().endsWith(".java")).toList();
        assertThat(sources.getFirst().content())
                .isEqualTo("package helloservice;\n\n/** Greets people. */\n" + INTERFACE);
        assertThat(sources.getLast().path()).isEqualTo("src/main/java/helloservice/Hello.java");
        assertThat(ProjectTests.compile(sources).messages()).isEmpty();
    }
}
