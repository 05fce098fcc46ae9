package io.doudou.image;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.image.PublishedBase.Compression;
import io.doudou.testkit.FreePort;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Pushes images, and reports why a push fails. */
@Timeout(120)
class ImageMainTest {

    private static final int LIBRARY_BYTES = 400_000;

    @TempDir private Path folder;
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    @BeforeEach
    void makeLayers() throws IOException {
        var library = new byte[LIBRARY_BYTES];
        new Random(1).nextBytes(library);
        write("lib/library.jar", library, 1);
        write("app/app.jar", "first".getBytes(UTF_8), 2);
    }

    private void write(String path, byte[] content, long second) throws IOException {
        var file = folder.resolve(path);
        Files.createDirectories(file.getParent());
        Files.write(file, content);
        Files.setLastModifiedTime(file, FileTime.from(Instant.ofEpochSecond(second)));
    }

    @Test
    void aMissingPasswordIsReported() {
        assertThat(run(arguments(FreePort.find(), "refused"), Map.of())).isEqualTo(1);

        assertThat(out.toString())
                .startsWith("failure --user needs the password")
                .contains("DOUDOU_REGISTRY_PASSWORD");
    }

    /** Only compares names: nothing is sent. */
    @Test
    void thePasswordIsForDockerHubUnderEachOfItsNames() throws Exception {
        for (var target : List.of("docker.io/team/shop:v1", "team/shop:v1")) {
            var arguments = arguments(FreePort.find(), "hub");
            arguments.set(arguments.indexOf("--to") + 1, target);
            var spec = ImageSpec.of(arguments, Map.of(ImageSpec.PASSWORD, "secret"));

            assertThat(spec.isInTargetRegistry(target)).as(target).isTrue();
            assertThat(spec.isInTargetRegistry("127.0.0.1:5000/base:1")).isFalse();
        }
    }

    @Test
    void anUnreachableRegistryIsReported() throws IOException {
        assertThat(push(FreePort.find(), "away")).isEqualTo(1);

        assertThat(out.toString()).contains("failure the registry cannot be reached");
    }

    @Test
    void anInvalidImageNameIsReported() {
        assertThat(push(FreePort.find(), "Upper Case")).isEqualTo(1);

        assertThat(out.toString()).contains("Upper Case:v1' cannot be the name of an image");
    }

    /** With a real registry that requires a login. */
    @Nested
    @Tag("system")
    class WithRegistry {

        @AutoClose private static RegistryServer registry;

        @BeforeAll
        static void startRegistry() throws Exception {
            registry = RegistryServer.start();
        }

        @Test
        void theRegistryHasTheImageUnderEachOfItsTags() throws Exception {
            assertThat(push(registry.port(), "tags", "--tag", "latest")).as(out::toString).isZero();

            assertThat(text("tags/tags/list")).contains("\"v1\"", "\"latest\"");
            assertThat(text("tags/manifests/v1")).contains("oci.image.manifest");
            assertThat(out.toString()).contains("progress 9").contains("digest sha256:");
        }

        @Test
        void equalFilesMakeAnEqualImageOnAnotherMachine() throws Exception {
            push(registry.port(), "equal");
            var first = digest();
            write("lib/library.jar", Files.readAllBytes(folder.resolve("lib/library.jar")), 1);

            push(registry.port(), "equal", "--cache", folder.resolve("another").toString());

            assertThat(digest()).isEqualTo(first);
        }

        @Test
        void aSecondPushSendsOnlyTheLayerThatChanged() throws Exception {
            try (var proxy = new CountingProxy(registry.port())) {
                push(proxy.port(), "layers");
                assertThat(proxy.sent()).isGreaterThan(LIBRARY_BYTES);
                var first = digest();
                write("app/app.jar", "other".getBytes(UTF_8), 3);

                assertThat(push(proxy.port(), "layers")).as(out::toString).isZero();

                assertThat(proxy.sent()).isLessThan(LIBRARY_BYTES / 10);
                assertThat(digest()).isNotEqualTo(first);
            }
        }

        @Test
        void anUploadThatBreaksIsSentAgain() throws Exception {
            try (var proxy = new CountingProxy(registry.port())) {
                proxy.breakOnceAfter(LIBRARY_BYTES / 2);

                assertThat(push(proxy.port(), "broken")).as(out::toString).isZero();

                assertThat(proxy.hasBroken()).isTrue();
                assertThat(out.toString()).contains("warning retrying the push");
                assertThat(text("broken/manifests/v1")).contains("oci.image.manifest");
            }
        }

        @Test
        void aWrongPasswordIsReportedButNotShown() {
            var arguments = arguments(registry.port(), "refused");

            assertThat(run(arguments, "wrong-password")).isEqualTo(1);

            assertThat(out.toString())
                    .contains("failure no access to " + registry.image("refused; log in"))
                    .contains("DOUDOU_REGISTRY_PASSWORD")
                    .doesNotContain("wrong-password");
        }

        @Test
        void theLoginsOfDockerAndPodmanAreUsed() throws IOException {
            var login = (RegistryServer.USER + ":" + RegistryServer.PASSWORD).getBytes(UTF_8);
            var host = "127.0.0.1:" + registry.port();
            Files.writeString(
                    folder.resolve("config.json"),
                    """
                    {"auths": {"%s": {"auth": "%s"}}}
                    """
                            .formatted(host, Base64.getEncoder().encodeToString(login)));
            var arguments = arguments(registry.port(), "docker");
            arguments.removeAll(List.of("--login", RegistryServer.USER));

            assertThat(run(arguments, Map.of("DOCKER_CONFIG", folder.toString())))
                    .as(out::toString)
                    .isZero();
            var podman = Files.move(folder.resolve("config.json"), folder.resolve("podman.json"));
            assertThat(run(arguments, Map.of("REGISTRY_AUTH_FILE", podman.toString())))
                    .as(out::toString)
                    .isZero();
        }

        @Test
        void plainHttpMustBeAskedFor() {
            var arguments = arguments(registry.port(), "plain");
            arguments.remove("--insecure");

            assertThat(run(arguments, "secret")).isEqualTo(1);

            assertThat(out.toString()).contains("failure the registry has no TLS", "--insecure");
        }

        @Test
        void plainHttpForTheTargetDoesNotExtendToTheHostOfTheBase() {
            var arguments = arguments(registry.port(), "local");
            arguments.remove("--insecure");
            arguments.addAll(List.of("--insecure-host", "127.0.0.1"));
            assertThat(run(arguments, RegistryServer.PASSWORD)).as(out::toString).isZero();

            var base = "localhost:" + registry.port() + "/local:v1";
            arguments.set(1, base);

            assertThat(run(arguments, RegistryServer.PASSWORD)).isEqualTo(1);
            assertThat(out.toString()).contains("failure the registry of " + base + " has no TLS");
        }

        @Test
        void anImageForSeveralPlatformsIsAListOfThem() throws Exception {
            assertThat(push(registry.port(), "both", "--platform", "linux/arm64"))
                    .as(out::toString)
                    .isZero();

            assertThat(text("both/manifests/v1"))
                    .contains("manifest.list", "\"amd64\"", "\"arm64\"");
        }

        @Test
        void theUsualVariantOfACpuIsNoPartOfItsNameAndOthersAreRefused() throws Exception {
            assertThat(push(registry.port(), "variant", "--platform", "linux/arm64/v8"))
                    .as(out::toString)
                    .isZero();
            assertThat(text("variant/manifests/v1")).contains("\"arm64\"");

            for (var wrong : List.of("linux/arm/v7", "arm64")) {
                assertThat(push(registry.port(), "variant", "--platform", wrong)).isOne();
                assertThat(out.toString()).contains("cannot build for the platform '" + wrong);
            }
        }

        @Test
        void anOfficialImageIsExtendedForEachOfItsPlatforms() throws Exception {
            new PublishedBase(registry, "library/eclipse-temurin").push("25-jre", Compression.GZIP);
            var arguments = arguments(registry.port(), "extended");
            arguments.set(1, registry.image("library/eclipse-temurin:25-jre"));

            assertThat(run(arguments, RegistryServer.PASSWORD)).as(out::toString).isZero();
            var one = PulledImage.pull(registry, "extended", "v1", folder.resolve("root"));
            assertThat(one.root().resolve("etc/cpu")).hasContent("amd64");
            assertThat(one.root().resolve("app/app/app.jar")).hasContent("first");
            assertThat(one.configuration().get("Env").toString()).contains("JAVA_HOME=");

            arguments.addAll(List.of("--platform", "linux/arm64"));
            assertThat(run(arguments, RegistryServer.PASSWORD)).as(out::toString).isZero();
            assertThat(text("extended/manifests/v1")).contains("\"amd64\"", "\"arm64\"");

            arguments.addAll(List.of("--platform", "linux/s390x"));
            assertThat(run(arguments, RegistryServer.PASSWORD)).isEqualTo(1);
            assertThat(out.toString())
                    .contains(
                            "25-jre is not available for all of linux/amd64, linux/arm64,"
                                    + " linux/s390x")
                    .doesNotContain("retrying the push");
        }

        @Test
        void anUnreadableBaseImageIsReported() throws Exception {
            new PublishedBase(registry, "library/newer").push("1", Compression.ZSTD);
            var arguments = arguments(registry.port(), "newer");
            arguments.set(1, registry.image("library/newer:1"));

            assertThat(run(arguments, RegistryServer.PASSWORD)).isEqualTo(1);

            assertThat(out.toString())
                    .contains("library/newer:1 is compressed with Zstandard", "--base")
                    .doesNotContain("retrying the push");
        }

        @Test
        void aMissingBaseImageIsReported() {
            var arguments = arguments(registry.port(), "extended");
            arguments.set(1, registry.image("library/missing:1"));

            assertThat(run(arguments, RegistryServer.PASSWORD)).isEqualTo(1);

            assertThat(out.toString())
                    .contains("failure there is no image " + registry.image("library/missing:1"))
                    .doesNotContain("retrying the push");
        }

        @Test
        void anUnreachableBaseRegistryIsReported() throws IOException {
            var arguments = arguments(registry.port(), "extended");
            var base = "127.0.0.1:" + FreePort.find() + "/eclipse-temurin:25-jre";
            arguments.set(1, base);

            assertThat(run(arguments, RegistryServer.PASSWORD)).isEqualTo(1);

            assertThat(out.toString()).contains("the registry of " + base + " cannot be reached");
        }

        private static String text(String path) throws Exception {
            return new String(registry.get(path), UTF_8);
        }
    }

    private int push(int port, String name, String... more) {
        var arguments = arguments(port, name);
        arguments.addAll(List.of(more));
        return run(arguments, RegistryServer.PASSWORD);
    }

    private int run(List<String> arguments, String password) {
        return run(arguments, Map.of(ImageSpec.PASSWORD, password));
    }

    private int run(List<String> arguments, Map<String, String> environment) {
        out.reset();
        return ImageMain.run(arguments, environment, new PrintStream(out, true, UTF_8));
    }

    private List<String> arguments(int port, String name) {
        var arguments = new ArrayList<>(List.of("--base", "scratch", "--platform", "linux/amd64"));
        arguments.addAll(List.of("--to", "127.0.0.1:" + port + "/" + name + ":v1"));
        arguments.addAll(List.of("--login", RegistryServer.USER, "--insecure"));
        arguments.addAll(List.of("--user", "10001:10001", "--folder", "/app"));
        arguments.addAll(List.of("--created", "2000-01-01T00:00:00Z"));
        arguments.addAll(List.of("--cache", folder.resolve("cache").toString()));
        for (var layer : List.of("lib", "app")) {
            arguments.addAll(
                    List.of("--layer", layer, folder.resolve(layer).toString(), "/app/" + layer));
        }
        return arguments;
    }

    private String digest() {
        return out.toString().lines().toList().getLast();
    }
}
