package io.doudou.gateway.routing;

import static io.doudou.gateway.routing.DescribedCluster.address;
import static io.doudou.gateway.routing.DescribedCluster.ask;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.doudou.call.HeaderList;
import io.doudou.registry.Node;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Map;

/** A prefix publishes a service without announced routes, but not its management pages. */
class PrefixesTest {

    @AutoClose private static final DescribedCluster CLUSTER = new DescribedCluster();
    private static GatewayRoutes gateway;

    @BeforeAll
    static void start() {
        CLUSTER.register("payments", "", new Node("p", address("p") + "/api", Map.of()));
        CLUSTER.register("shop", "", new Node("s", "s.invalid:8080", Map.of()));
        CLUSTER.node("books", "", "b", "GET /books", "GET /{a}/{b}");
        var prefixes =
                "/pay=payments, /pay/old=http://old.invalid:81/v1/, /shop/=shop keep, /gone=gone,"
                        + " /=http://rest.invalid";
        gateway = CLUSTER.gateway(Map.of("GDD_GATEWAY_PREFIXES", prefixes));
    }

    @ParameterizedTest
    @CsvSource({
        "/pay/cards?x=../health, http://p.invalid:80,    /api/cards?x=../health, /pay,     true",
        "/pay,                   http://p.invalid:80,    /api,                   /pay,     true",
        "/pay/a%2Fb/health,      http://p.invalid:80,    /api/a%2Fb/health,      /pay,     true",
        "/pay/;jsessionid=1,     http://p.invalid:80,    /api/;jsessionid=1,     /pay,     true",
        "/pay/old/cards,         http://old.invalid:81,  /v1/cards,              /pay/old, false",
        "/shop/healthy,          http://s.invalid:8080,  /shop/healthy,          '',       true",
        "http://x/shop,          http://s.invalid:8080,  /shop,                  '',       true",
        "/payday,                http://rest.invalid:80, /payday,                '',       false",
        "/books,                 http://b.invalid:80,    /books,                 '',       true"
    })
    void theLongestPrefixIsStrippedOrKept(
            String request, String node, String target, String stripped, boolean keepsHost) {
        var forward = (Routing.Forward) gateway.route("GET", request, HeaderList.of());

        assertThat(forward.destination().nodes()).extracting(Node::address).containsExactly(node);
        assertThat(forward.destination().target()).isEqualTo(target);
        assertThat(forward.destination().prefix()).isEqualTo(stripped);
        assertThat(forward.destination().keepsHost()).isEqualTo(keepsHost);
    }

    @Test
    void aServiceWithoutNodesIsUnavailable() {
        assertThat(ask(gateway, "GET /gone/x")).isEqualTo("503");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/health",
                "/health/",
                "/health/ready",
                "/HEALTH",
                "/health.json",
                "/health;a=b",
                "/%68ealth",
                "/%2568ealth",
                "/%2Fhealth",
                "/;/health",
                "/health%20",
                "/health%3Fx",
                "//health",
                "/metrics",
                "/actuator",
                "/v1/actuator/env",
                "/actuator;/env",
                "/x%2Factuator",
                "/x%5Cactuator",
                "/go-doudou/config",
                "/debug/pprof/heap",
                "/debug/vars",
                "/metric%C5%BF",
                "/.",
                "/..",
                "/./x",
                "/x/../y",
                "/%2e%2e/x",
                "/.%2E/x",
                "/..;/x",
                "/;a/admin",
                "/x%2F..%2Fy",
                "/..\\x",
                "/%252e%252e/x",
                "/%2525252525252e",
                "/%EF%BC%8E%EF%BC%8E/x",
                "/%c0%ae%c0%ae/x",
                "/%u002e%u002e/x",
                "/health%00",
                "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo"
            })
    void managementPagesAndWaysOutOfThePrefixAreClosed(String path) {
        assertThat(ask(gateway, "GET /pay" + path)).isIn("400", "404");
        assertThat(ask(gateway, "POST /shop" + path)).isIn("400", "404");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "payments",
                "pay=payments",
                "/pay=",
                "/a=x, /a/=y",
                "/a/../b=x",
                "/go-doudou=x",
                "/actuator=x keep",
                "/a=ftp://x",
                "/a=x strip"
            })
    void aWrongEntryIsRefused(String setting) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Prefix.parse(setting))
                .withMessageStartingWith("GDD_GATEWAY_PREFIXES has the invalid entry");
    }
}
