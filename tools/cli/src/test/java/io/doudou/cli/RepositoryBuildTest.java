package io.doudou.cli;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.project.Compilers;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Libraries;
import io.doudou.cli.project.Maven;
import io.doudou.cli.project.Module;
import io.doudou.cli.project.Reactor;
import io.doudou.cli.project.Repository;
import io.doudou.cli.project.RepositoryBuild;
import io.doudou.cli.shell.Outcome;
import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Terminal;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** After an update, the classes of a program are those of its files. */
@Timeout(300)
class RepositoryBuildTest {

    private static final FileTime LONG_AGO = FileTime.from(Instant.EPOCH);

    private static final String ROOT =
            """
            <project>
              <parent>
                <groupId>io.doudou</groupId><artifactId>doudou-parent</artifactId><version>1</version>
              </parent>
              <artifactId>shop</artifactId>
              <modules><module>api</module><module>service</module></modules>
            </project>
            """;

    private static final String MODULE =
            """
            <project>
              <parent><groupId>shop</groupId><artifactId>shop</artifactId><version>1</version></parent>
              <artifactId>%s</artifactId>%s
            </project>
            """;

    private static final String PROGRAM =
            """
            <properties><doudou.main>Main</doudou.main></properties>
            <dependencies>
              <dependency><groupId>shop</groupId><artifactId>api</artifactId></dependency>
            </dependencies>
            """;

    @TempDir private Path folder;
    @AutoClose private final Compilers compilers = new Compilers("1");
    private RepositoryBuild build;
    private Module program;

    @BeforeEach
    void create() throws IOException {
        write("pom.xml", ROOT);
        write("api/pom.xml", MODULE.formatted("api", ""));
        write("service/pom.xml", MODULE.formatted("service", PROGRAM));
        write("api/src/main/java/Texts.java", "interface Texts { String NAME = \"first\"; }");
        write("service/src/main/java/Main.java", "class Main { String name = Texts.NAME; }");
        write("service/src/main/resources/db/V1__old.sql", "");
        try (var files = Files.walk(folder)) {
            for (var file : files.toList()) {
                Files.setLastModifiedTime(file, LONG_AGO);
            }
        }
        open(folder);
    }

    private void open(Path root) {
        var repository = Repository.in(root);
        var out = new PrintWriter(Writer.nullWriter());
        var terminal = new Terminal(out, out, false, true, () -> Instant.EPOCH);
        var reactor = new Reactor(repository, new Maven(new ProjectShell()), folder);
        build = new RepositoryBuild(repository, reactor, compilers, terminal, _ -> {});
        program = repository.programs().getFirst();
        update();
    }

    @Test
    void aRenamedResourceIsGoneUnderItsOldName() throws IOException {
        var foreign = write("service/target/classes/static/bundle.js", "of another tool");
        var old = program.resources().resolve("db/V1__old.sql");
        Files.move(old, old.resolveSibling("V1__new.sql"));
        update();

        assertThat(program.classes().resolve("db/V1__old.sql")).doesNotExist();
        assertThat(program.classes().resolve("db/V1__new.sql")).exists();
        assertThat(foreign).exists();
    }

    @Test
    void aFileThatIsRestoredWithItsOldTimeIsCompiled() throws IOException {
        var texts =
                write(
                        "api/src/main/java/Texts.java",
                        "interface Texts { String NAME = \"backup\"; }");
        Files.setLastModifiedTime(texts, LONG_AGO);
        build.changed(List.of(texts));
        update();

        assertThat(Files.readAllBytes(program.classes().resolve("Main.class")))
                .asString()
                .contains("backup");
    }

    @Test
    void anEditorsFileInASharedModuleDoesNotUndoAnUpdate() throws IOException {
        update();
        write("api/src/main/java/.Texts.java.swp", "");

        assertThat(build.isBuilt(program)).isTrue();
    }

    @Test
    void aPomThatIsSavedWhileMavenRunsIsReadByTheNextRun() throws IOException {
        var pom = write("service/pom.xml", MODULE.formatted("service", PROGRAM));
        var project = Repository.in(folder).whole();
        var saving =
                new ProjectShell() {
                    @Override
                    public Outcome run(Program maven) {
                        assertThat(pom.toFile().setLastModified(Instant.now().toEpochMilli() + 1))
                                .isTrue();
                        eventually(
                                () -> pom.toFile().lastModified() < Instant.now().toEpochMilli());
                        return super.run(maven);
                    }
                };

        assertThat(new Maven(saving).libraries(project).values()).noneMatch(Libraries.NONE::equals);
        assertThat(Maven.librariesAreKnown(project)).isFalse();

        var _ = new Maven(new ProjectShell()).libraries(project);
        assertThat(Maven.librariesAreKnown(project)).isTrue();
    }

    @Test
    void aPomFromTheFutureIsBuiltWithItsLibraries() throws IOException {
        var tomorrow = FileTime.from(Instant.now().plus(Duration.ofDays(1)));
        Files.setLastModifiedTime(folder.resolve("service/pom.xml"), tomorrow);
        update();
    }

    @Test
    void aChangeOfTheParentPomCompilesItsModules() throws IOException {
        var main = write("service/target/classes/Main.class", "");
        write("pom.xml", ROOT);
        update();

        assertThat(main).isNotEmptyFile();
    }

    @Test
    void aCopyOfTheProjectUsesItsOwnModules(@TempDir Path copy) throws IOException {
        FileTree.copy(folder, copy);
        var original = "   shop:api:jar:1:compile:" + folder.resolve("api/target/classes");
        for (var module : List.of(".", "api", "service")) {
            Files.setLastModifiedTime(copy.resolve(module, "pom.xml"), LONG_AGO);
            var list = module.equals("service") ? original : "";
            Files.writeString(copy.resolve(module, "target/doudou/libraries"), list);
        }
        open(copy);

        assertThat(build.jars(program)).isEmpty();
        assertThat(build.classes(program)).contains(copy.resolve("api/target/classes"));
    }

    private void update() {
        build.update(List.of(program), () -> {});
        assertThat(build.errors(program)).isEmpty();
        assertThat(build.isBuilt(program)).isTrue();
    }

    private Path write(String path, String text) throws IOException {
        FileTree.write(folder.resolve(path), text);
        return folder.resolve(path);
    }
}
