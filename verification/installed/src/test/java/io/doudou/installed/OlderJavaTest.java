package io.doudou.installed;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.testkit.FreePort;
import io.doudou.testkit.ServerProcess;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The manual's recipe for a caller on Java 17. */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class OlderJavaTest {

    private static final Path RECIPE = Path.of("src/test/resources/older-java");

    @TempDir private Path home;

    @Test
    void aClientFromTheDocumentCallsANewService() throws Exception {
        var user = InstalledRelease.in(home);
        var shop = home.resolve("shop");
        user.doudou(home, "svc", "init", "shop");
        user.doudou(shop, "svc", "http");
        var caller = createCaller(shop.resolve("openapi.json"));
        // Maven's own choice of the compiler plugin knows no release.
        user.run(
                caller,
                "mvn",
                "-q",
                "generate-sources",
                "org.apache.maven.plugins:maven-compiler-plugin:3.16.0:compile",
                "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies");

        int port = FreePort.find();
        var command = new ArrayList<>(List.of("env", "-C", shop.toString(), "GDD_PORT=" + port));
        command.addAll(user.command("svc", "run"));
        try (var service = new ServerProcess("shop")) {
            service.begin(command);
            try {
                service.await(() -> service.log().contains("listening on"));
                var classPath = "target/classes:target/dependency/*";
                var address = "http://127.0.0.1:" + port;
                assertThat(user.run(caller, "java", "-cp", classPath, "caller.Caller", address))
                        .contains("2 of 3", "404", "item.unknown");
            } finally {
                service.signal("TERM");
                service.awaitEnd();
            }
        }
    }

    private Path createCaller(Path document) throws IOException {
        var caller = home.resolve("caller");
        var sources = Files.createDirectories(caller.resolve("src/main/java/caller"));
        Files.copy(RECIPE.resolve("caller-pom.xml"), caller.resolve("pom.xml"));
        Files.copy(RECIPE.resolve("Caller.java"), sources.resolve("Caller.java"));
        Files.copy(document, caller.resolve("openapi.json"));
        return caller;
    }
}
