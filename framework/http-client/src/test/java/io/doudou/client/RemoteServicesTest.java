package io.doudou.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.fault.Unreachable;
import io.doudou.http.Call;
import io.doudou.http.Codecs;
import io.doudou.http.client.RawNode;
import io.doudou.option.Settings;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Typed clients without an application. */
class RemoteServicesTest {

    @Test
    void callsAreBalancedAmongAddressesAndPassFilters() throws IOException {
        var received = new CopyOnWriteArrayList<RawNode.ReceivedRequest>();
        try (var a = RawNode.responding(RawNode.ok("\"a\""), received::add);
                var b = RawNode.responding(RawNode.ok("\"b\""));
                var services = RemoteServices.at(a.address() + "," + b.address())) {
            services.filter((attempt, next) -> {
                attempt.header("Authorization", "Bearer key");
                next.run();
            });
            assertThat(List.of(name(services), name(services))).containsOnly("a", "b");
            assertThat(received.getFirst().header("Authorization")).isEqualTo("Bearer key");
        }
    }

    @Test
    void aSettingNamesTheAddressAndAnUnusedLoginIsReported(@TempDir Path folder)
            throws IOException {
        try (var node = RawNode.responding(RawNode.ok("\"a\""));
                var log = new LogLines(RemoteServices.class);
                var services =
                        RemoteServices.with(
                                Settings.load(
                                        new String[0],
                                        Map.of(
                                                "USERSVC",
                                                node.address(),
                                                "USERSVC_LOGIN",
                                                "bearer key"),
                                        folder))) {
            assertThat(name(services)).isEqualTo("a");
            assertThat(log.with("is not used without an Application")).hasSize(1);
        }
    }

    @Test
    void misspeltSettingsAreNamedButNotThoseOfTheProgram(@TempDir Path folder) {
        var flags = new String[] {"--client-retrys=1", "--client-id=7", "--register"};
        var variables =
                Map.of("GDD_CLIENT_TIMOUT", "1s", "GDD_PORT", "1", "GDD_CLIENT_GZIP", "true");
        try (var log = new LogLines(RemoteServices.class);
                var _ = RemoteServices.with(Settings.read(flags, variables, folder))) {
            assertThat(log.with("is not a setting"))
                    .containsExactly(
                            "WARNING GDD_CLIENT_TIMOUT is not a setting; did you mean"
                                    + " GDD_CLIENT_TIMEOUT?",
                            "WARNING --client-retrys is not a setting; did you mean"
                                    + " --client-retries?");
        }
    }

    @Test
    void aWrongAddressOrAMissingPluginIsRefusedAtOnce() {
        assertThatThrownBy(() -> RemoteServices.at("ftp://localhost"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("ftp://localhost");
        assertThatThrownBy(() -> RemoteServices.from("--registry=consul"))
                .hasMessageContainingAll("GDD_REGISTRY", "doudou-consul");
    }

    @Test
    void aCallAfterClosingFails() throws IOException {
        try (var node = RawNode.responding(RawNode.ok("\"a\""))) {
            var services = RemoteServices.at(node.address());
            var client = services.client("usersvc");
            services.close();
            services.close();
            assertThatThrownBy(() -> client.none(Call.of("Name", "GET", "/name")))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContaining("was closed");
        }
    }

    private static String name(RemoteServices services) {
        return services.client("usersvc").json(Call.of("Name", "GET", "/name"), Codecs.TEXT);
    }
}
