package market;

import io.doudou.app.Application;
import io.doudou.call.Caller;
import io.doudou.call.Tenant;
import io.doudou.data.DatabaseOptions;
import io.doudou.http.Access;
import io.doudou.http.AccessOptions;
import io.doudou.http.Handler;
import io.doudou.http.HttpOptions;
import io.doudou.http.MediaType;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.option.Settings;
import io.doudou.security.LoginOptions;
import io.doudou.security.TokenCookie;
import io.doudou.security.TokenSigner;

import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Nodes of the orders on real ports, with one database, and a login without passwords. */
final class MarketNodes implements AutoCloseable {
    private final List<Application> nodes = new ArrayList<>();
    private final Settings settings;

    MarketNodes() throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        settings =
                Settings.none()
                        .with(LoginOptions.ISSUER, "http://localhost")
                        .with(LoginOptions.AUDIENCE, "market")
                        .with(
                                LoginOptions.SIGNING_KEYS,
                                Base64.getEncoder()
                                        .encodeToString(
                                                generator
                                                        .generateKeyPair()
                                                        .getPrivate()
                                                        .getEncoded()))
                        .with(LoginOptions.COOKIE, true)
                        .with(AccessOptions.TENANT_CLAIM, "merchant")
                        .with(AccessOptions.TENANT_ROLE, "program")
                        .with(HttpOptions.HOST, "127.0.0.1")
                        .with(HttpOptions.GRACE_TIMEOUT, Duration.ofSeconds(1))
                        .with(
                                DatabaseOptions.URL,
                                "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    }

    Application start(int port) {
        return start(UnaryOperator.identity(), port, _ -> {});
    }

    Application start(UnaryOperator<Settings> change, int port, Consumer<Application> setup) {
        var app = Application.with(change.apply(settings).with(HttpOptions.PORT, port));
        setup.accept(app);
        nodes.add(app);
        return StoredOrders.open(app).serve(pages()).start();
    }

    String token(Caller caller) {
        return TokenSigner.of(settings).sign(caller, Duration.ofHours(1));
    }

    private Routes pages() {
        return Routes.of("pages", MarketNodes.class)
                .route(file("/", "index.html", "text/html"))
                .route(file("/orders.js", "orders.js", "text/javascript"))
                .route(
                        open(
                                "POST",
                                "/session",
                                request -> {
                                    TokenCookie.set(
                                            token(
                                                    Caller.named("ada")
                                                            .withTenant(
                                                                    Tenant.of(request.query()))));
                                    return Response.noContent();
                                }))
                .route(
                        open(
                                "DELETE",
                                "/session",
                                _ -> {
                                    TokenCookie.clear();
                                    return Response.noContent();
                                }));
    }

    private static Route file(String path, String name, String type) {
        return open(
                "GET", path, _ -> Response.content(type, Orders.class.getResourceAsStream(name)));
    }

    private static Route open(String verb, String path, Handler handler) {
        return Route.of(verb + " " + path, verb, path, handler)
                .producing(MediaType.ANY)
                .allowing(Access.ANYONE);
    }

    @Override
    public void close() {
        nodes.forEach(Application::close);
    }
}
