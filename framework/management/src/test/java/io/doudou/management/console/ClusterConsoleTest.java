package io.doudou.management.console;

import static io.doudou.management.console.Nodes.LOGIN;
import static io.doudou.management.console.Nodes.column;
import static io.doudou.management.console.Nodes.id;
import static io.doudou.management.console.Nodes.row;
import static io.doudou.management.console.Nodes.send;
import static io.doudou.management.console.Nodes.service;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.codec.tree.Json;
import io.doudou.health.Check;
import io.doudou.http.Call;
import io.doudou.http.Response;
import io.doudou.http.Routes;
import io.doudou.job.Job;
import io.doudou.job.Schedule;
import io.doudou.testkit.FreePort;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * The console of a gossip cluster with a password. {@code web} calls {@code orders}, whose process
 * also has {@code stock}, a root path and a port for its pages; that calls {@code billing}, which
 * has two nodes and fails. {@code mailer} only subscribes.
 */
@Timeout(300)
@Tag("thorough")
class ClusterConsoleTest {

    private static final System.Logger LOG = System.getLogger("com.shop");
    private static final Nodes NODES = new Nodes();
    private static final AtomicBoolean MAIL_FAILS = new AtomicBoolean(true);
    private static final AtomicInteger MAILS = new AtomicInteger();

    private static Application web;
    private static Application orders;
    private static Application billing;
    private static Application otherBilling;

    @BeforeAll
    static void start() throws Exception {
        web = NODES.member("GDD_CLIENT_RETRIES=0");
        web.serve(service("web", _ -> call(web, "orders"))).start();
        billing = billing("GDD_SERVICE_VERSION=1.0");
        NODES.member("GDD_SERVICE_NAME=mailer", "GDD_BROKER=http")
                .subscribe("shipped", _ -> {}, SubscriptionOptions.queue("notes"))
                .start();
        otherBilling = billing("GDD_SERVICE_VERSION=1.1");
        orders =
                NODES.member(
                        "GDD_ROUTE_ROOT_PATH=/api",
                        "GDD_SERVICE_NAME=shop",
                        "GDD_MANAGE_PORT=" + FreePort.find(),
                        "GDD_CLIENT_RETRIES=0");
        orders.serve(service("orders", _ -> call(orders, "billing")))
                .serve(service("stock"))
                .serve(Routes.of("usersvc", Class.forName("io.doudou.management.UserService")))
                .check(Check.ping("cache", ClusterConsoleTest::refuse).optional())
                .job(Job.of("cleanup", Schedule.every(Duration.ofDays(1)), () -> {}))
                .start();
        eventually(() ->
                column(get("map"), "vertices", "name").containsAll(List.of("stock", "usersvc"))
                        && get("map").at("answered").text().equals("5"));
    }

    private static Application billing(String... settings) {
        var more = Stream.concat(Stream.of(settings), Stream.of("GDD_BROKER=memory"));
        return NODES.member(more.toArray(String[]::new))
                .serve(service("billing", _ -> charge()))
                .subscribe("paid", _ -> mail(), SubscriptionOptions.queue("mail").attempts(1))
                .start();
    }

    private static Response call(Application from, String service) {
        from.client(service).none(Call.of("Get", "GET", "/" + service));
        return Response.noContent();
    }

    private static Response charge() {
        LOG.log(System.Logger.Level.INFO, "charging the card");
        throw new IllegalStateException("the card has expired");
    }

    private static void refuse() {
        throw new IllegalStateException("the cache is full");
    }

    private static void mail() {
        if (MAIL_FAILS.get()) {
            throw new IllegalStateException("no mail server");
        }
        MAILS.incrementAndGet();
    }

    @AfterAll
    static void stop() {
        NODES.close();
    }

    private static Json get(String page) throws IOException {
        return send(web, "GET /go-doudou/api/" + page, LOGIN).json();
    }

    private static Json put(String page) throws IOException {
        return send(web, "PUT /go-doudou/api/" + page, LOGIN).json();
    }

    @Test
    void theMapHasAllServicesOfEachProcess() throws Exception {
        var map = get("map");
        assertThat(map.at("missing").elements()).isEmpty();
        assertThat(map.at("answeredBy").text()).isEqualTo(id(web));
        assertThat(column(map, "vertices", "name")).contains("web", "orders", "stock", "billing");
        var vertex = row(map, "vertices", "name", "billing");
        assertThat(vertex.at("nodes").text()).isEqualTo("2");
        assertThat(vertex.at("versions")).hasToString("[1.0, 1.1]");
        assertThat(row(map, "vertices", "name", "stock").at("health").text()).isEqualTo("degraded");
    }

    @Test
    void theRegistryPageHasAllServicesOfEachProcess() throws Exception {
        var registry = send(web, "GET /go-doudou/registry.json", LOGIN).json();
        assertThat(row(registry, "nodes", "service", "orders").at("services"))
                .hasToString("[orders, stock, usersvc]");
    }

    @Test
    void aServiceHasItsNodesWithChecksAndLoad() throws Exception {
        var stock = get("service?name=stock");
        var node = stock.at("nodes").elements().getFirst();
        assertThat(column(stock, "nodes", "node")).containsExactly(id(orders));
        assertThat(node.at("services").elements()).map(Json::text).contains("orders", "usersvc");
        assertThat(node.at("heapBytes").isNumber()).isTrue();
        assertThat(row(node, "checks", "name", "cache").at("error").text()).contains("is full");
        assertThat(get("service?name=none").at("code").text()).isEqualTo("console.unknown");
    }

    @Test
    void aDocumentComesFromANodeOfItsService() throws Exception {
        assertThat(get("service?name=usersvc").at("hasDocument").isTrue()).isTrue();
        var document = get("openapi?service=usersvc");
        assertThat(document.at("paths").has("/user")).isTrue();
        assertThat(column(document, "servers", "url"))
                .containsExactly("http://" + id(orders) + "/api");
        assertThat(get("openapi?service=stock").at("code").text()).isEqualTo("document.missing");
    }

    @Test
    void settingsThatDifferAreMarkedAndSecretsAreMasked() throws Exception {
        var settings = get("settings?service=billing");
        assertThat(column(settings, "nodes", "node"))
                .containsExactlyInAnyOrder(id(billing), id(otherBilling));
        assertThat(row(settings, "settings", "key", "GDD_SERVICE_VERSION").at("differs").isTrue())
                .isTrue();
        assertThat(row(settings, "settings", "key", "GDD_BROKER").at("differs").isTrue()).isFalse();
        assertThat(column(settings, "settings", "chosen"))
                .isSortedAccordingTo(Comparator.reverseOrder());
        assertThat(row(settings, "settings", "key", "GDD_MANAGE_PASS").at("secret").isTrue())
                .isTrue();
        assertThat(settings.compact()).doesNotContain("horse");
    }

    @Test
    void aLogLevelChangesOnAllNodesOfOneService() throws Exception {
        var changed = put("log-level?service=billing&logger=console.test&level=debug&seconds=3600");
        assertThat(changed.at("changed").elements())
                .map(Json::text)
                .containsExactlyInAnyOrder(id(billing), id(otherBilling));
        assertThat(get("service?name=billing").at("nodes").elements())
                .allMatch(node -> node.at("logLevel", "level").text().equals("debug"));
        assertThat(
                        row(get("service?name=web"), "nodes", "node", id(web))
                                .at("logLevel")
                                .has("until"))
                .isFalse();

        put("log-level?service=billing&logger=console.test&level=");
        assertThat(
                        send(billing, "GET /go-doudou/log-level", LOGIN)
                                .json()
                                .at("loggers")
                                .has("console.test"))
                .isFalse();
        assertThat(put("log-level?service=billing&level=loud").at("code").text())
                .isEqualTo("console.log-level");
    }

    @Test
    void deadLettersAreReplayedOnTheNodeThatHasThem() throws Exception {
        otherBilling.broker().publish("paid", Message.of("order 7"));
        eventually(() ->
                row(get("service?name=billing"), "queues", "node", id(otherBilling))
                        .at("deadLetters")
                        .text()
                        .equals("1"));
        var queue =
                "&queue="
                        + get("service?name=billing")
                                .at("queues")
                                .elements()
                                .getFirst()
                                .at("queue")
                                .text();
        var there = "node=" + id(otherBilling) + queue;
        assertThat(get("dead-letters?node=" + id(billing) + queue).at("deadLetters").elements())
                .isEmpty();
        assertThat(column(get("dead-letters?" + there), "deadLetters", "reason"))
                .singleElement()
                .asString()
                .contains("no mail server");

        MAIL_FAILS.set(false);
        put("dead-letters/replay?all=true&" + there);
        eventually(() -> get("dead-letters/progress?" + there).at("removed").text().equals("1"));
        assertThat(MAILS).hasValue(1);
        assertThat(get("dead-letters?node=127.0.0.1:1" + queue).at("code").text())
                .isEqualTo("console.unknown");
    }

    @Test
    void aFailureThreeServicesAwayIsTheCauseOfItsTrace() throws Exception {
        eventually(() ->
                send(orders, "GET /api/orders").status() == 500
                        && column(get("traces"), "traces", "errorService").contains("billing"));
        assertThat(send(web, "GET /web", "X-Request-ID: order-7").status()).isGreaterThan(499);
        eventually(() -> get("trace?id=order-7").at("spans").elements().size() == 5);
        var trace = get("trace?id=order-7");
        assertThat(column(trace, "spans", "service"))
                .containsExactly("web", "web", "orders", "orders", "billing");
        assertThat(trace.at("gaps").elements()).isEmpty();
        assertThat(trace.at("cause", "message").text())
                .contains("billing: GET /billing failed", "the card has expired");
        assertThat(column(row(trace, "spans", "cause", "true"), "logs", "message"))
                .contains("charging the card");

        var traceId = trace.at("traceId").text();
        assertThat(column(get("trace?id=" + traceId), "spans", "spanId"))
                .isEqualTo(column(trace, "spans", "spanId"));
        for (var search :
                List.of(
                        "kind=failed",
                        "kind=slow&status=5xx",
                        "id=order-7",
                        "route=/billing",
                        "service=orders",
                        "from=service:orders&to=service:billing")) {
            assertThat(column(get("traces?" + search), "traces", "traceId"))
                    .as(search)
                    .containsOnlyOnce(traceId);
        }
        assertThat(get("traces?from=service:web&to=service:billing").at("traces").elements())
                .isEmpty();
        var listed = row(get("traces?kind=failed"), "traces", "traceId", traceId);
        assertThat(List.of(listed.at("service").text(), listed.at("errorService").text()))
                .containsExactly("web", "billing");
    }

    @Test
    void edgesAndMethodsHaveTheirErrorsAndCallers() throws Exception {
        eventually(() ->
                send(web, "GET /web").status() > 499
                        && row(get("map"), "edges", "to", "service:orders").has("p99"));
        eventually(() ->
                send(web, "GET /web").status() > 499
                        && row(
                                        row(
                                                get("service?name=billing"),
                                                "methods",
                                                "route",
                                                "GET /billing"),
                                        "callers",
                                        "from",
                                        "service:orders")
                                .at("errorShare")
                                .text()
                                .equals("1"));
        assertThat(row(get("map"), "edges", "from", "topic:paid").at("to").text())
                .isEqualTo("service:billing");
    }

    @Test
    void aProgramThatOnlySubscribesIsFoundByItsSubscription() throws Exception {
        var map = get("map");
        assertThat(row(map, "edges", "from", "topic:shipped").at("to").text())
                .isEqualTo("service:mailer");
        assertThat(column(map, "vertices", "name"))
                .noneMatch(name -> name.matches("topic:.*|.*broker"));
        assertThat(column(get("service?name=mailer"), "queues", "topic"))
                .containsExactly("shipped");
        assertThat(
                        put("log-level?service=mailer&logger=console.test&level=")
                                .at("changed")
                                .elements())
                .hasSize(1);
    }

    @Test
    void jobsAreListedWithTheirNode() throws Exception {
        var job = row(get("service?name=shop"), "jobs", "name", "cleanup");
        assertThat(job.at("node").text()).isEqualTo(id(orders));
    }

    @Test
    void theApiNeedsTheLogin() throws Exception {
        for (var page : List.of("map", "service", "settings", "traces", "trace", "openapi")) {
            assertThat(send(web, "GET /go-doudou/api/" + page).status()).as(page).isEqualTo(401);
        }
    }
}
