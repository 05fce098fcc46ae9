package io.doudou.app;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.doudou.http.HttpOptions;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.option.Settings;
import io.doudou.testkit.FreePort;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The tests of this module run without {@code doudou-security}. */
@SuppressWarnings("deprecation") // Backbone
@Isolated("Application.from resets the loggers to which other tests listen")
class LoginCheckTest {

    private static final String MARK = "META-INF/doudou/needs-login";

    @TempDir private Path classes;

    @ParameterizedTest
    @ValueSource(strings = {"GDD_LOGIN_ISSUER", "GDD_LOGIN_API_KEYS", "GDD_LOGIN_PASSWORDS"})
    void aLoginThatNoModuleReadsStopsTheStart(String key) {
        var settings = Settings.load(new String[0], Map.of(key, "a:hidden"), Path.of("no/folder"));
        var cart = Route.of("GetCart", "GET", "/cart", _ -> Response.noContent());
        try (var app = Application.onFreePort(settings)) {
            app.serve(Routes.of("shop", LoginCheckTest.class).route(cart));

            assertThatIllegalArgumentException()
                    .isThrownBy(app::start)
                    .withMessageContainingAll(key, "GET /cart would be open", "doudou-security")
                    .withMessageNotContaining("hidden");
        }
    }

    @Test
    void aProgramWhoseClassesNeedALoginDoesNotStartOpen() throws Exception {
        var onFixedPort = Settings.none().with(HttpOptions.PORT, FreePort.find());
        List<Supplier<Application>> programs =
                List.of(
                        () -> Application.from("--host", "127.0.0.1", "--port", "0"),
                        () -> Application.with(onFixedPort));

        for (var program : programs) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> startMarked(program))
                    .withMessageContainingAll(MARK, "GET /cart would be open", "GDD_LOGIN_ISSUER");
        }
    }

    @Test
    void itStartsWithALoginOrWhenItIsMeantToBeOpen() {
        var local = List.of("--host", "127.0.0.1", "--port", "0");
        var open = Stream.concat(local.stream(), Stream.of("--login-default", "anyone"));

        assertThatNoException()
                .isThrownBy(() -> startMarked(() -> Application.from(open.toArray(String[]::new))));
        assertThatNoException()
                .isThrownBy(() ->
                        startMarked(() ->
                                Application.from(local.toArray(String[]::new))
                                        .authenticate(_ -> Optional.empty())));
    }

    @Test
    void itsTestsNeedNoLogin() {
        var anyPort = Settings.none().with(HttpOptions.PORT, 0).with(HttpOptions.HOST, "localhost");
        try (var backbone = Backbone.inMemory()) {
            List<Supplier<Application>> tests =
                    List.of(
                            () -> Application.onFreePort(Settings.none()),
                            () -> Application.with(anyPort),
                            () -> Application.with(Settings.none(), backbone));

            tests.forEach(test -> assertThatNoException().isThrownBy(() -> startMarked(test)));
        }
    }

    /** Starts and stops an application whose class path has the mark. */
    private void startMarked(Supplier<Application> program) throws IOException {
        Files.createDirectories(classes.resolve("META-INF/doudou"));
        Files.writeString(classes.resolve(MARK), "");
        var thread = Thread.currentThread();
        var usual = thread.getContextClassLoader();
        try (var loader = new URLClassLoader(new URL[] {classes.toUri().toURL()}, usual)) {
            thread.setContextClassLoader(loader);
            try (var app = program.get()) {
                var cart = Route.of("GetCart", "GET", "/cart", _ -> Response.noContent());
                app.serve(Routes.of("shop", LoginCheckTest.class).route(cart)).start();
            }
        } finally {
            thread.setContextClassLoader(usual);
        }
    }
}
