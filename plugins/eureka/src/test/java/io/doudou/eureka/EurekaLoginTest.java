package io.doudou.eureka;

import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.WorkerStatuses.lastFailures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.testkit.Certificate;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** A real server that speaks TLS, and demands a login by Spring Security. */
@Timeout(120)
@Tag("thorough")
class EurekaLoginTest {

    private static final Service USERS =
            Service.of("users", List.of(new Node("a", "http://127.0.0.1:1", Map.of())));

    @TempDir private static Path folder;

    @AutoClose private static EurekaHost server;
    private static Settings trusting;

    @BeforeAll
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    static void startServer() throws Exception {
        var certificate = Certificate.make(folder, "ip:127.0.0.1");
        var client = Certificate.client(folder, "shop");
        server = EurekaHost.locked(certificate, client);
        trusting =
                server.settings()
                        .with(EurekaOptions.TRUST, certificate.certificate().toString())
                        .with(EurekaOptions.TLS_CERTIFICATE, client.certificate().toString())
                        .with(EurekaOptions.TLS_KEY, client.key().toString())
                        .with(EurekaOptions.PASSWORD, "secret")
                        .with(EurekaOptions.CHECK, false);
    }

    @Test
    void aUserWithRightsRegistersAndLooksUp() {
        try (var registry = open(trusting.with(EurekaOptions.USER, "shop"))) {
            registry.register(USERS);
            assertThat(registry.lookup("users")).hasSize(1);
        }
    }

    @Test
    void aWrongPasswordEndsTheStartAndNamesTheSetting() {
        var wrong =
                trusting.with(EurekaOptions.USER, "shop")
                        .with(EurekaOptions.PASSWORD, "guessed wrong");
        try (var registry = open(wrong)) {
            assertThatThrownBy(() -> registry.register(USERS))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("GDD_EUREKA_PASSWORD")
                    .hasMessageNotContaining("guessed wrong");
            assertThatThrownBy(() -> registry.lookup("users"))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContaining("GDD_EUREKA_PASSWORD");
        }
    }

    @Test
    void aLoginThatIsRefusedForAWhileIsTriedAgain() {
        server.close();
        try (var registry = open(trusting.with(EurekaOptions.USER, "late"))) {
            registry.register(USERS);
            server.begin();
            eventually(() -> lastFailures(registry.workers()).contains("GDD_EUREKA_PASSWORD"));
            server.allow("late");
            eventually(() -> isRegistered(registry));
        }
    }

    private static boolean isRegistered(Registry registry) {
        try {
            return !registry.lookup("users").isEmpty();
        } catch (Unreachable notYet) {
            return false;
        }
    }

    @Test
    void aProgramWithoutALoginIsToldWhichSettingIsMissing() {
        try (var registry = open(trusting)) {
            assertThatThrownBy(() -> registry.register(USERS))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("GDD_EUREKA_USER");
        }
    }

    @Test
    void aUserWithoutRightsIsToldSo() {
        try (var registry = open(trusting.with(EurekaOptions.USER, "guest"))) {
            assertThatThrownBy(() -> registry.register(USERS))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContainingAll("GDD_EUREKA_USER", "may not");
        }
    }

    @Test
    void aServerWithAnUntrustedCertificateIsRefused() {
        try (var registry = open(trusting.with(EurekaOptions.TRUST, ""))) {
            assertThatThrownBy(registry::list)
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContaining("GDD_EUREKA_TRUST");
        }
    }

    @Test
    void aProgramWithoutAClientCertificateIsToldWhichSettingIsMissing() {
        var without =
                trusting.with(EurekaOptions.TLS_CERTIFICATE, "").with(EurekaOptions.TLS_KEY, "");
        try (var registry = open(without)) {
            assertThatThrownBy(registry::list).hasMessageContaining("GDD_EUREKA_TLS_CERTIFICATE");
        }
    }

    @Test
    void aPlainAddressIsRefusedWithTheErrorTextOfTheServer() {
        var plain = server.url().replace("https:", "http:");
        try (var registry = open(trusting.with(EurekaOptions.ADDRESS, plain))) {
            assertThatThrownBy(registry::list)
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContaining("requires TLS");
        }
    }

    private static Registry open(Settings settings) {
        return new EurekaRegistry(settings, Ticker.system(), new Random(1));
    }
}
