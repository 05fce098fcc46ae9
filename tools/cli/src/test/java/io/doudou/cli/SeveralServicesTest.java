package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.shell.Outcome;
import io.doudou.cli.shell.Program;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** {@code svc run} in a repository in which each of several services has a folder. */
@Tag("thorough")
class SeveralServicesTest {

    @TempDir Path folder;
    private Path repository;
    private final List<Program> ran = new ArrayList<>();
    private final List<Program> started = new ArrayList<>();
    private final StringWriter output = new StringWriter();
    private Outcome maven = new Outcome(0, List.of());

    private void makeTwoServices(String... options) throws IOException {
        repository = folder.toRealPath();
        for (var name : List.of("orders", "users")) {
            var command = Stream.concat(Stream.of("svc", "init", name), Stream.of(options));
            doudou(repository, command.toArray(String[]::new));
        }
        Files.writeString(
                repository.resolve("pom.xml"),
                """
                <project>
                  <artifactId>shop</artifactId>
                  <version>1</version>
                  <modules>
                    <module>orders</module>
                    <module>users</module>
                  </modules>
                </project>
                """);
        ran.clear();
    }

    @Test
    void theServiceOfTheFolderRunsAndTheOtherNeedNotCompile() throws IOException {
        makeTwoServices();
        Files.writeString(
                repository.resolve("users/service/src/main/java/users/service/Main.java"),
                "this does not compile");

        assertThat(doudou(repository.resolve("orders"), "svc", "run"))
                .as(output::toString)
                .isZero();

        assertThat(started).hasSize(1);
        assertThat(started.getFirst().folder()).isEqualTo(repository.resolve("orders"));
        assertThat(started.getFirst().command()).contains("orders.service.Main");
        assertThat(ran.getFirst().command())
                .containsSequence(
                        "--projects", ".,orders,orders/api,orders/service", "--also-make");
    }

    @Test
    void aFolderWithinAServiceMeansThatService() throws IOException {
        makeTwoServices();
        doudou(repository.resolve("users/api"), "svc", "run");

        assertThat(started.getFirst().command()).contains("users.service.Main");
    }

    @Test
    void aProgramMayHaveOtherProgramsInIt() throws IOException {
        makeTwoServices();
        var pom = repository.resolve("orders/service/pom.xml");
        var needsUsers =
                "<dependencies><dependency><groupId>x</groupId>"
                        + "<artifactId>users-service</artifactId></dependency>";
        Files.writeString(pom, Files.readString(pom).replaceFirst("<dependencies>", needsUsers));

        assertThat(doudou(repository.resolve("orders"), "svc", "run"))
                .as(output::toString)
                .isZero();
        assertThat(started.getFirst().command()).contains("orders.service.Main");
    }

    @Test
    void eachServiceHasItsOwnTables() throws IOException {
        makeTwoServices("--db");
        assertThat(doudou(repository.resolve("orders"), "ddl")).as(output::toString).isZero();

        assertThat(output.toString())
                .contains("create the table t_order", repository.resolve("orders/data") + "")
                .doesNotContain("create the table t_user");
    }

    @Test
    void theRepositoryRootIsRejectedBeforeAnyBuild() throws IOException {
        makeTwoServices();
        assertThat(doudou(repository, "svc", "run")).isEqualTo(1);

        assertThat(output.toString())
                .contains(
                        "there are several programs (orders-service, users-service); run the"
                                + " command in the folder of one of them");
        assertThat(ran).isEmpty();
    }

    @Test
    void settingsNeedNoDashesBeforeThem() throws IOException {
        makeTwoServices();
        doudou(repository.resolve("orders"), "svc", "run", "--port", "6061", "--mem-seed=a:1");

        assertThat(started.getFirst().command()).endsWith("--port", "6061", "--mem-seed=a:1");
    }

    @Test
    void aBuildWithoutOurAnnotationProcessorIsToldWhatItLacks() throws IOException {
        makeTwoServices();
        var pom = repository.resolve("orders/pom.xml");
        Files.writeString(pom, Files.readString(pom).replace("doudou-parent", "company-parent"));
        maven =
                new Outcome(
                        1,
                        List.of(
                                "[ERROR] /x/Main.java:[9,48] cannot find symbol",
                                "  symbol:   variable OrdersRoutes"));

        assertThat(doudou(repository.resolve("orders"), "svc", "run")).isEqualTo(1);
        assertThat(output.toString())
                .contains(
                        "OrdersRoutes is written by the annotation processor"
                                + " io.doudou:doudou-generator");
    }

    private int doudou(Path where, String... arguments) {
        var run = CommandRun.of(new Recording(), where, arguments);
        output.write(run.output());
        return run.status();
    }

    /**
     * Records the calls of Maven, and starts a program that ends at once in place of each service.
     */
    private final class Recording extends ProjectShell {

        @Override
        public Outcome run(Program program) {
            ran.add(program);
            return maven.succeeded() || !program.command().getFirst().equals("mvn")
                    ? super.run(program)
                    : maven;
        }

        @Override
        public Process start(Program program) {
            started.add(program);
            var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
            return super.start(Program.in(program.folder(), java, "-version"));
        }

        @Override
        public Process start(Program program, Path log) {
            return start(program);
        }
    }
}
