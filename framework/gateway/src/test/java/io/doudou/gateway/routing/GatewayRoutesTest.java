package io.doudou.gateway.routing;

import static io.doudou.gateway.routing.DescribedCluster.address;
import static io.doudou.gateway.routing.DescribedCluster.ask;
import static io.doudou.gateway.routing.DescribedCluster.await;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.call.HeaderList;
import io.doudou.fault.Unreachable;
import io.doudou.http.Access;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/** The table follows the registry. */
class GatewayRoutesTest {

    /** Named services are followed without a poll, so the clock can stand still. */
    private static final Map<String, String> NAMED = Map.of("GDD_GATEWAY_SERVICES", "books, loans");

    @AutoClose private final DescribedCluster cluster = new DescribedCluster();

    @Test
    void aNewServiceIsRoutedAfterHalfASecond() throws Exception {
        var gateway = cluster.gateway(Map.of());
        cluster.ticker.awaitSleepers(2);
        assertThat(ask(gateway, "GET /books/7")).isEqualTo("unknown");

        cluster.node("books", "", "a", "GET /books/{id}");
        cluster.ticker.advance(Duration.ofMillis(500));

        await(gateway, "GET /books/7", "a");
        assertThat(ask(gateway, "HEAD /books/7")).isEqualTo("a");
        assertThat(ask(gateway, "GET /books/7/")).isEqualTo("a");
        assertThat(ask(gateway, "GET /books/%zz")).isEqualTo("400");
        assertThat(gateway.route("OPTIONS", "/books/7", HeaderList.of()))
                .isInstanceOfSatisfying(
                        Routing.Refused.class,
                        refused -> assertThat(refused.allow()).isEqualTo("GET, HEAD, OPTIONS"));
    }

    @Test
    void inARollingUpgradeOnlyNodesWithTheRouteGetIt() {
        var old = cluster.node("books", "1", "a", "GET /both anyone", "GET /old");
        var gateway = cluster.gateway(NAMED);

        cluster.node("books", "2", "b", "GET /both login", "GET /new");

        await(gateway, "GET /both", "a b");
        assertThat(ask(gateway, "GET /old")).isEqualTo("a");
        assertThat(ask(gateway, "GET /new")).isEqualTo("b");
        assertThat(((Routing.Forward) gateway.route("GET", "/both", HeaderList.of())).access())
                .contains(Access.LOGGED_IN);

        cluster.registry.deregister(old);

        await(gateway, "GET /old", "unknown");
        assertThat(gateway.nodes().lookup("books").getFirst().nodes()).hasSize(1);
    }

    @Test
    void aNodeGetsNoRequestsUntilItHasDescribedItself() throws Exception {
        cluster.node("books", "", "a", "GET /books");
        cluster.register("books", "", new Node("b", address("b"), Map.of("public", "9")));
        var gateway = cluster.gateway(NAMED);
        assertThat(ask(gateway, "GET /books")).isEqualTo("a");

        cluster.ticker.awaitSleepers(2);
        cluster.descriptions.put(
                address("b"), DescribedCluster.description("books", 9, "GET /books"));
        cluster.ticker.advance(Duration.ofMillis(100));

        await(gateway, "GET /books", "a b");
    }

    @Test
    void theGatewayIsNotReadyBecauseAServiceHasFailedOnceToDescribeItself() throws Exception {
        cluster.register("books", "", new Node("b", address("b"), Map.of("public", "9")));
        var gateway = cluster.startGateway(cluster.registry, NAMED);
        cluster.ticker.awaitSleepers(2);
        cluster.node("loans", "", "a", "GET /{any}");
        eventually(() -> !gateway.nodes().lookup("loans").isEmpty());
        cluster.node("loans", "", "c", "GET /{any}");
        eventually(() -> gateway.nodes().lookup("loans").getFirst().nodes().size() == 2);

        assertThat(ask(gateway, "GET /books")).isEqualTo("503");

        // It does not wait for ever.
        eventually(() -> {
            cluster.ticker.advance(Duration.ofMillis(100));
            return gateway.isReady();
        });
    }

    @Test
    void aGrpcCallGoesOnlyToTheServiceThatItsPackageNames() {
        cluster.node("books", "", "a", "gRPC /shop.v1.Orders/Send", "gRPC /shop.v1.Books/Find");
        cluster.node("loans", "", "b", "gRPC /bank.v1.Orders/Send");
        var gateway = cluster.gateway(NAMED);

        assertThat(ask(gateway, "gRPC /shop.v1.Orders/Send")).isEqualTo("a");
        assertThat(ask(gateway, "gRPC /bank.v1.Orders/Send")).isEqualTo("b");
        assertThat(ask(gateway, "gRPC /loans.Orders/Send")).isEqualTo("b");
        assertThat(ask(gateway, "gRPC /Books/Find")).isEqualTo("a");
        assertThat(ask(gateway, "gRPC /Orders/Send")).isEqualTo("unknown");
        assertThat(ask(gateway, "gRPC /archive.Books/Find")).isEqualTo("unknown");
    }

    /** Another program may have its address by now, and a prefix would publish all of that. */
    @Test
    void aPrefixDoesNotLeadToANodeThatTheRegistryHasDropped() {
        var last = cluster.register("pay", "", new Node("p", address("p"), Map.of()));
        var withoutStatus =
                (Registry)
                        Proxy.newProxyInstance(
                                Registry.class.getClassLoader(),
                                new Class<?>[] {Registry.class},
                                (_, method, arguments) ->
                                        method.getName().equals("status")
                                                ? Optional.empty()
                                                : method.invoke(cluster.registry, arguments));
        var gateway =
                cluster.startGateway(withoutStatus, Map.of("GDD_GATEWAY_PREFIXES", "/pay=pay"));
        await(gateway, "GET /pay/cards", "p");

        cluster.registry.deregister(last);

        await(gateway, "GET /pay/cards", "503");
    }

    @Test
    void theLastNodeIsTriedForAWhileAndThenTheAnswerIs503() throws Exception {
        var last = cluster.node("books", "", "a", "GET /books");
        var gateway = cluster.gateway(NAMED);

        cluster.registry.deregister(last);
        cluster.node("loans", "", "b", "GET /books", "GET /loans");
        await(gateway, "GET /loans", "b");
        eventually(() -> gateway.nodes().lookup("books").toString().contains("suspect"));
        cluster.node("loans", "", "c", "GET /loans");
        await(gateway, "GET /loans", "b c");
        assertThat(ask(gateway, "GET /books")).isEqualTo("a");

        cluster.ticker.awaitSleepers(1);
        cluster.ticker.advance(Members.LOST_RETENTION);
        await(gateway, "GET /books", "503");

        cluster.node("books", "", "d", "GET /books");
        await(gateway, "GET /books", "d");
    }

    @Test
    void aServiceOfAnEarlierReleaseThatTakesGrpcIsReported() throws InterruptedException {
        cluster.node("books", "", "b", "GET /books");
        cluster.node("loans", "", "l", "gRPC /Loans/Lend");
        try (var log = new LogLines(GatewayRoutes.class)) {
            cluster.gateway(Map.of());

            log.await("loans runs a release before 0.3.0");
            assertThat(log.with("books runs")).isEmpty();
        }
    }

    @Test
    void everyGatewayGivesARouteToTheFirstServiceAndReportsTheOther() {
        cluster.node("loans", "", "first", "GET /items/{id}");
        var early = cluster.gateway(NAMED);
        cluster.node("books", "", "second", "GET /items/{key}", "GET /books");
        await(early, "GET /books", "second");

        for (var gateway : new GatewayRoutes[] {early, cluster.gateway(NAMED)}) {
            assertThat(ask(gateway, "GET /items/7")).isEqualTo("first");
            assertThat(gateway.conflicts())
                    .singleElement()
                    .asString()
                    .startsWith(
                            "GET /items/{key} of books is not routed: GET /items/{id} of loans was"
                                    + " there first");
            assertThat(gateway.services().getFirst().routes())
                    .extracting(PublicRoute::path)
                    .containsExactly("/books");
        }
    }

    @Test
    void theGatewayIsReadyOnceItHasReadTheRegistryAndKeepsItsRoutesInAnOutage() throws Exception {
        cluster.node("books", "", "a", "GET /books");
        var isDown = new AtomicBoolean(true);
        var gateway = cluster.startGateway(failing(_ -> isDown.get()), Map.of());
        cluster.ticker.awaitSleepers(2);
        assertThat(gateway.isReady()).isFalse();
        assertThat(ask(gateway, "GET /books")).isEqualTo("503");

        isDown.set(false);
        cluster.ticker.advance(RegistryFollower.POLL);
        eventually(gateway::isReady);
        assertThat(ask(gateway, "GET /books")).isEqualTo("a");

        cluster.ticker.awaitSleepers(2);
        isDown.set(true);
        cluster.ticker.advance(Duration.ofDays(1));
        cluster.ticker.awaitSleepers(2);
        assertThat(ask(gateway, "GET /books")).isEqualTo("a");
    }

    @Test
    void oneServiceThatCannotBeLookedUpDoesNotHoldBackTheOthers() throws Exception {
        cluster.node("books", "", "a", "GET /books");
        var gateway = cluster.startGateway(failing("loans"::equals), NAMED);

        for (int i = 0; i < 3; i++) {
            cluster.ticker.awaitSleepers(2);
            cluster.ticker.advance(RegistryFollower.POLL);
        }

        await(gateway, "GET /books", "a");
    }

    /** The registry of the cluster; the condition takes the name of the service, or nothing. */
    private Registry failing(Predicate<Object> isDown) {
        return (Registry)
                Proxy.newProxyInstance(
                        Registry.class.getClassLoader(),
                        new Class<?>[] {Registry.class},
                        (_, method, arguments) -> {
                            if (isDown.test(arguments == null ? "" : arguments[0])) {
                                throw new Unreachable("the registry is down");
                            }
                            return method.invoke(cluster.registry, arguments);
                        });
    }

    @Test
    void nodesWithoutAStampAreAskedOnlyWhereTheRegistryCarriesNone() {
        cluster.descriptions.put(
                address("a"), DescribedCluster.description("books.V1", 1, "GET /books"));
        cluster.register("books-v1", "", new Node("a", address("a"), Map.of()));

        assertThat(ask(cluster.gateway(Map.of()), "GET /books")).isEqualTo("unknown");
        assertThat(ask(cluster.gateway(Map.of("GDD_REGISTRY", "kubernetes")), "GET /books"))
                .isEqualTo("a");
    }

    @Test
    void otherGatewaysUnnamedServicesAndManagementPathsAreNotRouted() {
        cluster.node("books", "", "a", "GET /go-doudou/config", "GET /{x}/{y}");
        cluster.node("other", "", "b", "GET /other");
        cluster.descriptions.put(
                address("c"), DescribedCluster.description("loans", 1, "GET /loans"));
        cluster.register(
                "loans", "", new Node("c", address("c"), Map.of("public", "1", "gateway", "true")));

        var gateway = cluster.gateway(NAMED);

        assertThat(ask(gateway, "GET /x/y")).isEqualTo("a");
        for (var path : new String[] {"/go-doudou/config", "/other", "/loans"}) {
            assertThat(ask(gateway, "GET " + path)).isEqualTo("unknown");
        }
    }

    @Test
    void aShareOrAHeaderSelectsAVersionWhileThatHasNodes() {
        var stable = cluster.node("books", "1", "a", "GET /books");
        var gateway =
                cluster.gateway(
                        Map.of(
                                "GDD_GATEWAY_SERVICES", "books",
                                "GDD_GATEWAY_VERSIONS", "books=2 12.5%, books=2 X-Canary:yes"));
        assertThat(ask(gateway, "GET /books", "X-Canary", "yes")).isEqualTo("a");

        cluster.node("books", "2", "b", "GET /books");
        cluster.dice.set(1_249);
        await(gateway, "GET /books", "b");
        cluster.dice.set(1_250);
        assertThat(ask(gateway, "GET /books")).isEqualTo("a");
        assertThat(ask(gateway, "GET /books", "x-canary", "yes")).isEqualTo("b");
        assertThat(ask(gateway, "GET /books", "X-Canary", "no")).isEqualTo("a");

        cluster.registry.deregister(stable);
        await(gateway, "GET /books", "b");
    }

    @Test
    void aVersionWhoseNodesAreOutOfServiceLosesItsShare() {
        cluster.node("books", "1", "a", "GET /books");
        var canary = cluster.node("books", "2", "b", "GET /books");
        var gateway =
                cluster.gateway(
                        Map.of(
                                "GDD_GATEWAY_SERVICES",
                                "books",
                                "GDD_GATEWAY_VERSIONS",
                                "books=2 50%"));
        cluster.dice.set(0);
        await(gateway, "GET /books", "b");

        var node = canary.nodes().getFirst();
        var drained = new HashMap<>(node.metadata());
        drained.put("doudou-serving", "false");
        cluster.registry.register(
                canary.withNodes(List.of(new Node(node.id(), node.address(), drained))));
        await(gateway, "GET /books", "a");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "books",
                "books=2",
                "books=2 101%",
                "books=2 60%, books=3 50%",
                "books=2 X:"
            })
    void aWrongRuleForVersionsIsRefused(String rule) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.gateway(Map.of("GDD_GATEWAY_VERSIONS", rule)))
                .withMessageStartingWith("GDD_GATEWAY_VERSIONS has the invalid entry");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<html>",
                "{}",
                "{'started':1,'services':[{'name':'a\\nb'}]}",
                "{'started':1,'services':[{'routes':[{'method':'get','path':'/a'}]}]}",
                "{'started':1,'services':[{'routes':[{'method':'GET','path':'a'}]}]}",
                "{'started':1,'services':[{'routes':[{'method':'GET','path':'/{'}]}]}",
                "{'started':1,'services':[{'root':'/api','routes':[{'method':'GET','path':'/a'}]}]}"
            })
    void aMalformedDescriptionIsRefused(String json) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Description.parse(json.replace('\'', '"').getBytes(UTF_8)));
    }

    @ParameterizedTest
    @CsvSource({"GDD_GATEWAY_SERVICES, boks", "GDD_GATEWAY_VERSIONS, boks=2 10%"})
    void aNameThatMatchesNoNodeIsReported(String key, String value) throws Exception {
        try (var log = new LogLines(GatewayRoutes.class)) {
            cluster.gateway(Map.of(key, value));

            eventually(() -> !log.with(key + " has boks").isEmpty());
        }
    }

    @Test
    void aDescriptionHasLimitsAndAnUnknownRuleAdmitsNoCaller() {
        var many = new String[Description.ROUTES_MAX + 1];
        Arrays.fill(many, "GET /a");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DescribedCluster.description("books", 1, many));
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> DescribedCluster.description("books", 1, "GET " + "/a".repeat(65)));

        var later = DescribedCluster.description("books", 1, "GET /a members");
        assertThat(later.services().get("books").routes().getFirst().access())
                .contains(Access.NOBODY);
    }
}
