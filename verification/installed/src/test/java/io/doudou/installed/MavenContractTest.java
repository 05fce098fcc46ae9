package io.doudou.installed;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** The contract in a real Maven build. */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class MavenContractTest {

    @TempDir Path home;

    @Test
    void aRenameThatHasRunLocallyFailsTheBuildUntilItIsAccepted() throws Exception {
        var user = InstalledRelease.in(home);
        var project = home.resolve("shop");
        var source = project.resolve("api/src/main/java/shop/Shop.java");
        user.doudou(home, "svc", "init", "shop");
        user.doudou(project, "svc", "contract");
        user.run(project, "mvn", "-pl", "api", "compile");

        Files.writeString(source, Files.readString(source).replace("int id", "int number"));
        user.doudou(project, "run", "--check");

        assertThat(user.run(project, "mvn", "--fail-never", "-pl", "api", "compile"))
                .contains("BUILD FAILURE", "getItem.id was removed, and number is new");
        user.doudou(project, "svc", "contract", "--accept", "getItem.id");
        assertThat(user.run(project, "mvn", "-pl", "api", "compile")).contains("BUILD SUCCESS");
    }
}
