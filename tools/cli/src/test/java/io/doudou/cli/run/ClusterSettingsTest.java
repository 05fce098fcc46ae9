package io.doudou.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.cli.project.FileTree;
import io.doudou.cli.shell.Terminal;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** The ports and variables that keep a run apart from everything else on its machine. */
class ClusterSettingsTest {

    private static final RunOptions DEFAULTS = RunOptions.of(false, List.of(), List.of(), Map.of());

    @Test
    void twoRunsShareNeitherPortsNorACluster() {
        try (var one = Ports.claim(21_000, 50);
                var other = Ports.claim(21_000, 50)) {
            var first = cluster(Path.of("shop"), DEFAULTS, one).ofGateway();
            var second = cluster(Path.of("bank"), DEFAULTS, other).ofGateway();

            assertThat(other.gateway() / Ports.BLOCK).isNotEqualTo(one.gateway() / Ports.BLOCK);
            for (var key : List.of("GDD_PORT", "GDD_MEM_SEED", "GDD_MEM_LABEL")) {
                assertThat(first.get(key)).as(key).isNotEqualTo(second.get(key));
            }
            assertThat(one.node("users")).isEqualTo(one.node("users")).isNotEqualTo(one.node("b"));
            assertThatThrownBy(() -> Ports.claim(OptionalInt.of(one.gateway())))
                    .hasMessageEndingWith("is in use; choose others with --port");
        }
    }

    @Test
    void aNodeStaysOnLoopbackAndKeepsOnlyWhatLiesOutsideTheRun(@TempDir Path folder)
            throws IOException {
        service(folder, "users", "GDD_SERVICE_NAME=usersvc");
        service(folder, "mail", "GDD_SERVICE_NAME=mailsvc\nGDD_BROKER=nats");
        service(
                folder,
                "orders",
                "GDD_HOST=\nUSERSVC=http://localhost:6061\nMAILSVC=https://mail.example");
        var all = Plan.of(folder, Map.of()).services();
        try (var ports = Ports.claim(OptionalInt.of(0))) {
            var settings = cluster(folder, DEFAULTS, ports);

            assertThat(settings.ofNode("orders", all.get(1), all))
                    .containsEntry("GDD_HOST", "127.0.0.1")
                    .containsEntry("GDD_MEM_BIND", "127.0.0.1")
                    .containsEntry("GDD_BROKER", "http")
                    .containsEntry("USERSVC", "")
                    .doesNotContainKey("MAILSVC");
            assertThat(settings.ofNode("mail", all.get(0), all)).doesNotContainKey("GDD_BROKER");
        }
    }

    @Test
    void theKeysOfALocalIssuerAreFetchedFromTheNodeThatSigns(@TempDir Path folder)
            throws IOException {
        var issuer = "GDD_LOGIN_ISSUER=http://127.0.0.1:6060\n";
        FileTree.write(folder.resolve(".env"), issuer);
        service(folder, "mail", "GDD_LOGIN_ISSUER=http://127.0.0.1:8180/realms/city");
        service(folder, "orders", issuer);
        service(folder, "users", issuer + "GDD_LOGIN_SIGNING_KEYS=key\nGDD_ROUTE_ROOT_PATH=/api");
        var all = Plan.of(folder, Map.of()).services();
        try (var ports = Ports.claim(OptionalInt.of(0))) {
            var settings = cluster(folder, DEFAULTS, ports);
            var port = settings.ofNode("users", all.get(2), all).get("GDD_PORT");
            var keys = "http://127.0.0.1:" + port + "/api/.well-known/jwks.json";

            assertThat(port).isNotEqualTo("0");
            assertThat(settings.ofNode("orders", all.get(1), all))
                    .containsEntry("GDD_LOGIN_KEY_SET", keys);
            assertThat(settings.gatewaySettings(all).text("GDD_LOGIN_KEY_SET")).contains(keys);
            assertThat(settings.ofNode("mail", all.get(0), all))
                    .doesNotContainKey("GDD_LOGIN_KEY_SET");
        }
    }

    @Test
    void inOneProcessAServiceKeepsItsStaticFolder(@TempDir Path folder) throws IOException {
        service(folder, "front", "GDD_GATEWAY_STATIC=public");
        var all = Plan.of(folder, Map.of()).services();
        var options = RunOptions.of(true, List.of(), List.of(), Map.of());
        try (var ports = Ports.claim(OptionalInt.of(0))) {
            assertThat(cluster(folder, options, ports).ofNode("front", all.get(0), all))
                    .containsEntry("GDD_GATEWAY_STATIC", folder.resolve("front/public").toString());
        }
    }

    @Test
    void theCommandLineCannotUndoTheseSettings() {
        var options = options(List.of("orders=3"), "--port=7000", "--log-level", "debug");
        assertThat(options.port()).hasValue(7000);
        assertThat(options.nodes()).isEqualTo(Map.of("orders", 3));
        assertThat(options.arguments()).containsExactly("--log-level", "debug");

        assertThatThrownBy(() -> options(List.of(), "--host=0.0.0.0"))
                .hasMessageStartingWith("doudou run chooses --host itself");
        assertThatThrownBy(() -> options(List.of(), "--port"))
                .hasMessageStartingWith("--port must");
        assertThatThrownBy(() -> options(List.of("orders=0")))
                .hasMessageStartingWith("--nodes must");
    }

    @Test
    void aGatewayInASharedProcessFindsItsStaticFiles(@TempDir Path folder) throws IOException {
        service(folder, "door", "GDD_GATEWAY_STATIC=public");
        var found = Plan.of(folder, Map.of()).services().getFirst();
        var door = new LocalService("door", found.module(), found.home(), 1, true);
        var options = RunOptions.of(true, List.of(), List.of(), Map.of());

        try (var ports = Ports.claim(OptionalInt.of(0))) {
            var shared =
                    launcher(folder, options, ports)
                            .layouts(List.of(door), _ -> List.of())
                            .getFirst();

            assertThat(shared.nodes().get("door").variables())
                    .containsEntry("GDD_GATEWAY_STATIC", door.home().resolve("public").toString());
        }
    }

    @Test
    void aServiceInTheIdeMovesNoPortOfAnother(@TempDir Path folder) throws IOException {
        service(folder, "orders", "");
        service(folder, "users", "");
        var all = Plan.of(folder, Map.of()).services();

        try (var ports = Ports.claim(21_000, 50)) {
            var launcher = launcher(folder, DEFAULTS.debugging(true, List.of("orders")), ports);

            assertThat(launcher.layouts(all, _ -> List.of()))
                    .extracting(Launcher.Layout::name)
                    .containsExactly("users");
            assertThat(ports.node("users")).isGreaterThan(ports.node("orders"));
            assertThat(ports.debugger("orders"))
                    .isBetween(ports.gateway() + 52, ports.debugger("users") - 1);
            assertThat(launcher.debugger("users")).hasValue("127.0.0.1:" + ports.debugger("users"));
        }
        assertThatThrownBy(() -> options(List.of("orders=2")).debugging(false, List.of("orders")))
                .hasMessageStartingWith("--ide and --nodes both name 'orders'");
    }

    private static Launcher launcher(Path folder, RunOptions options, Ports ports) {
        var settings = cluster(folder, options, ports);
        return new Launcher(folder, options, settings, new FakeProcesses(), folder);
    }

    private static RunOptions options(List<String> nodes, String... settings) {
        return RunOptions.of(false, nodes, List.of(settings), Map.of());
    }

    private static void service(Path folder, String name, String settings) throws IOException {
        FileTree.write(folder.resolve(name).resolve(".env"), settings);
        FileTree.write(
                folder.resolve(name).resolve("pom.xml"),
                "<project><artifactId>%s</artifactId><properties><doudou.main>Main</doudou.main></properties></project>"
                        .formatted(name));
    }

    private static ClusterSettings cluster(Path folder, RunOptions options, Ports ports) {
        return new ClusterSettings(
                folder,
                options,
                ports,
                new DerivedSettings(folder, options, Terminal.system(Map.of())));
    }
}
