package io.doudou.benchmarks.peer;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;

import java.util.ArrayList;
import java.util.List;

/** The user service: its routes, with synthetic users. */
final class UserServer extends VerticleBase {

    private static final long BODY_BYTES_MAX = 1 << 20;
    private static final long USERS = 1000;

    private final int port;
    private final PrometheusMeterRegistry registry;

    UserServer(int port, PrometheusMeterRegistry registry) {
        this.port = port;
        this.registry = registry;
    }

    @Override
    public Future<?> start() {
        var router = Router.router(vertx);
        router.get("/user").handler(UserServer::getUser);
        router.post("/page/users")
                .handler(BodyHandler.create(false).setBodyLimit(BODY_BYTES_MAX))
                .handler(UserServer::pageUsers);
        router.post("/exchange")
                .handler(BodyHandler.create(false).setBodyLimit(BODY_BYTES_MAX))
                .handler(UserServer::exchange);
        router.get("/metrics").handler(context -> context.end(registry.scrape()));
        router.route().failureHandler(Json::fail);
        return vertx.createHttpServer(options()).requestHandler(router).listen(port, "127.0.0.1");
    }

    /** With TLS if {@code CERTIFICATE} names a file, whose key is beside it. */
    private static HttpServerOptions options() {
        var file = System.getenv("CERTIFICATE");
        var options = new HttpServerOptions();
        return file == null
                ? options
                : options.setSsl(true)
                        .setUseAlpn(true)
                        .setKeyCertOptions(
                                new PemKeyCertOptions()
                                        .setCertPath(file)
                                        .setKeyPath(file + ".key"));
    }

    record Exchange(List<User> users, int size) {}

    private static void exchange(RoutingContext context) {
        Exchange exchange = Json.read(Json.EXCHANGE, context.body().buffer());
        var items = new ArrayList<User>(exchange.size());
        for (int i = 0; i < exchange.size(); i++) {
            items.add(user(i));
        }
        Json.send(context, Json.PAGE_OUT, new PageRet(items, 0, exchange.users().size()));
    }

    private static void getUser(RoutingContext context) {
        Json.send(context, Json.USER_OUT, user(Parameters.number(context, "id")));
    }

    private static void pageUsers(RoutingContext context) {
        PageQuery query = Json.read(Json.PAGE_QUERY, context.body().buffer());
        var items = new ArrayList<User>(query.size());
        for (int i = 0; i < query.size(); i++) {
            items.add(user((long) query.pageNo() * query.size() + i));
        }
        Json.send(context, Json.PAGE_OUT, new PageRet(items, query.pageNo(), USERS));
    }

    private static User user(long id) {
        return new User(id, "user" + id, "u" + id + "@example.com", 20 + (int) (id % 50));
    }
}
