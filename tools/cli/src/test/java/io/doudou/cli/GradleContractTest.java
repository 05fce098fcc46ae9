package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.ModuleContract;
import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Shell;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** The contract in a real Gradle build, which is incremental and copies no resources first. */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@ExtendWith(GradleHome.Shared.class)
class GradleContractTest {

    private static final String BUILD =
            """
            plugins { id 'java' }
            def libraries = files(file('libraries').readLines())
            dependencies {
                implementation libraries
                annotationProcessor libraries
            }
            """;

    private static final String WITH_COMMON =
            """
            project(':common') {
                apply plugin: 'java'
                dependencies { implementation libraries }
            }
            dependencies { implementation project(':common') }
            apply plugin: 'application'
            application { mainClass = 'shop.Main' }
            """;

    private static final String READS_A_TRANSFER =
            """
            class Main {
                void main() {
                    var json = "{'from':1,'to':2,'currency':'eur'}".replace("'", "\\"");
                    var problems = new io.doudou.fault.Problems();
                    IO.println(io.doudou.codec.JsonReader.readAnswer(json.getBytes(), PayJson.TRANSFER, problems));
                }
            }
            """;

    @TempDir private Path project;
    private String wrapper;
    private final Shell shell = new ChangedShell(this::withGradle);

    @BeforeEach
    void prepare(GradleHome gradle) throws IOException {
        wrapper = gradle.wrapper("");
        Files.write(
                project.resolve("libraries"),
                ProjectTests.LIBRARIES.stream().map(Path::toString).toList());
    }

    @Test
    void aRenameFailsTheBuildUntilItIsAccepted() throws IOException {
        Files.writeString(project.resolve("settings.gradle"), "");
        Files.writeString(project.resolve("build.gradle"), BUILD);
        write("Orders", "@io.doudou.service.Service public interface Orders { Order getOrder(); }");
        write("Stock", "@io.doudou.service.Service public interface Stock { int getCount(); }");
        write("Order", "public record Order(long cents) {}");
        assertThat(CommandRun.of(shell, project, "svc", "contract").output()).contains("wrote");
        assertThat(build()).contains("BUILD SUCCESSFUL");

        write("Order", "public record Order(long amount) {}");

        assertThat(build()).contains("Order.java:1: error: Order.cents was removed", "1 error");
        assertThat(
                        CommandRun.of(shell, project, "svc", "contract", "--accept", "Order.cents")
                                .output())
                .contains("Accepted");
        assertThat(project.resolve(ModuleContract.PATH)).content().contains("amount long #2");
    }

    @Test
    void reorderedTypesOfAnotherProjectKeepTheirValuesWithTheBuildCache() throws IOException {
        Files.writeString(project.resolve("settings.gradle"), "include 'common'");
        Files.writeString(project.resolve("build.gradle"), BUILD + WITH_COMMON);
        write(
                "Pay",
                "@io.doudou.service.Service public interface Pay { void postPay(money.Transfer it);"
                        + " }");
        write("Main", READS_A_TRANSFER);
        assertThat(runWith("long from, long to", "@JsonName(\"usd\") USD, @JsonName(\"eur\") EUR"))
                .contains("Transfer[from=1, to=2, currency=EUR]");

        assertThat(runWith("long to, long from", "@JsonName(\"eur\") EUR, @JsonName(\"usd\") USD"))
                .contains("Task :compileJava FROM-CACHE", "Transfer[to=2, from=1, currency=EUR]");
    }

    private String runWith(String components, String constants) throws IOException {
        FileTree.write(
                project.resolve("common/src/main/java/money/Transfer.java"),
                """
                package money;
                import io.doudou.service.JsonName;
                public record Transfer(%s, Currency currency) { public enum Currency { %s } }
                """
                        .formatted(components, constants));
        var gradle = Program.in(project, "gradle", "--build-cache", "clean", "run");
        return String.join("\n", shell.run(gradle).lines());
    }

    private String build() {
        return String.join("\n", shell.run(Program.in(project, "gradle", "compileJava")).lines());
    }

    private Program withGradle(Program program) {
        return Program.in(project, "sh", "-c", wrapper).with(program.command());
    }

    private void write(String name, String source) throws IOException {
        FileTree.write(
                project.resolve("src/main/java/shop/" + name + ".java"), "package shop; " + source);
    }
}
