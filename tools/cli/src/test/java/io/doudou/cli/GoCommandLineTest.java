package io.doudou.cli;

import static io.doudou.cli.CommandRun.succeeding;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The command lines of go-doudou work as its users type them. */
@Tag("thorough")
class GoCommandLineTest {

    @TempDir private Path folder;
    private Path project;
    private Path pom;

    @BeforeEach
    void aNewProject() {
        succeeding(folder, "svc", "init", "helloworld");
        project = folder.resolve("helloworld");
        pom = project.resolve("pom.xml");
    }

    private static CommandRun type(Path where, String line) {
        return CommandRun.of(new ProjectShell(), where, line.split(" "));
    }

    @Test
    void theDocumentFollowsTheOptionsOfTheProject() throws IOException {
        succeeding(project, "svc", "http", "--case", "snake");
        succeeding(project, "svc", "http", "-r", "1");
        var saved = Files.readString(pom);

        succeeding(project, "svc", "http");

        assertThat(project.resolve("openapi.json"))
                .content()
                .contains("\"/helloworld/pageitems\"", "\"has_next\"");
        assertThat(saved)
                .contains(
                        """
                                  <compilerArgs combine.children="append">
                                    <arg>-Adoudou.case=snake</arg>
                                    <arg>-Adoudou.routePattern=1</arg>
                                  </compilerArgs>
                        """);
        assertThat(succeeding(project, "svc", "http", "-r", "1")).doesNotContain("pom.xml");
        assertThat(type(project, "svc http -r 0").output())
                .contains("the project has -Adoudou.routePattern=1");
        assertThat(pom).hasContent(saved);
    }

    @Test
    void flagsThatLeaveTheWireAloneChangeNoPom() throws IOException {
        var before = Files.readString(pom);

        var run = type(project, "svc http -c go -e USERS -r 0 --case lowerCamel");

        assertThat(run.status()).isZero();
        assertThat(run.output()).contains("generate one in go", "application.client(\"USERS\")");
        assertThat(pom).hasContent(before);
    }

    @Test
    void aFlagOfTheWireThatCannotBeHonouredIsRefused() throws IOException {
        var own = Files.readString(pom).replace("</project>", "<build></build></project>");
        Files.writeString(pom, own);
        succeeding(folder, "svc", "init", "cargo", "--system");
        succeeding(folder.resolve("cargo"), "svc", "init", "booking");

        for (var where : new Path[] {project, folder.resolve("cargo/booking")}) {
            var run = type(where, "svc http -o");
            assertThat(run.status()).isOne();
            assertThat(run.output()).contains("<arg>-Adoudou.omitEmpty=true</arg>");
        }
        assertThat(type(project, "svc http --case kebab").status()).isEqualTo(2);
        assertThat(type(project, "svc http client -o").output()).contains("leave out --omit");
        assertThat(pom).hasContent(own);
    }

    @Test
    void nameRefusesToOmitEmptyValuesOfOneFileUnlessTheProjectIsOlder() throws IOException {
        var file = Files.writeString(project.resolve("Tea.java"), "record Tea(int leafCount) {}");

        assertThat(type(project, "name -f Tea.java -s snake -o").output())
                .contains("run doudou svc http -o");
        assertThat(file).content().doesNotContain("leaf_count");

        Files.writeString(
                pom, Files.readString(pom).replaceFirst("(?<=<doudou.defaults>)[^<]+", "0.5.0"));
        assertThat(type(project, "name -f Tea.java -s snake -o").status()).isZero();
        assertThat(file).content().contains("leaf_count");
    }

    @Test
    void aFolderAfterTheCommandIsTheProject() throws IOException {
        succeeding(folder, "svc", "http", "helloworld", "--doc");
        Files.move(project.resolve("openapi.json"), project.resolve("users_openapi3.json"));

        var output = succeeding(folder, "svc", "http", "client", "helloworld", "-l", "go");

        assertThat(output).contains("the client is in Java, not in go", "Client.of(");
        assertThat(type(folder, "svc http nowhere").status()).isEqualTo(2);
    }

    @Test
    void helpIsACommand() {
        assertThat(succeeding(folder, "help")).isEqualTo(succeeding(folder, "--help"));
        assertThat(succeeding(folder, "help", "svc", "run"))
                .isEqualTo(succeeding(folder, "svc", "run", "--help"));
    }
}
