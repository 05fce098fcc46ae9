package io.doudou.cli;

import static io.doudou.cli.CommandRun.succeeding;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The commands notice a {@code doudou.defaults} that the compiler has not got. */
class UnappliedDefaultsTest {

    private static final String WARNING = "is 0.4.0, but the classes have the rules of 0.1.0";

    private static final String OTHER_DEFAULTS =
            """
            <build><plugins><plugin><artifactId>maven-compiler-plugin</artifactId><configuration>
              <compilerArgs><arg>-Adoudou.defaults=0.1.0</arg></compilerArgs>
            </configuration></plugin></plugins></build></project>
            """;

    @Test
    void aPropertyThatDiffersFromTheClassesIsReportedOnce(@TempDir Path folder) throws IOException {
        succeeding(folder, "svc", "init", "shop");
        var project = folder.resolve("shop");
        var pom = project.resolve("pom.xml");
        var right = Files.readString(pom).replaceFirst("(<doudou.defaults>)[^<]*", "$10.4.0");

        Files.writeString(pom, right.replace("</project>", OTHER_DEFAULTS));
        assertThat(succeeding(project, "run", "--check")).containsOnlyOnce(WARNING);
        assertThat(succeeding(project, "svc", "contract")).containsOnlyOnce(WARNING);

        Files.writeString(pom, right);
        assertThat(succeeding(project, "svc", "contract")).doesNotContain("the classes have");
    }
}
