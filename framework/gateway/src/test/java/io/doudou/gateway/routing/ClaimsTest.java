package io.doudou.gateway.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.registry.Node;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The service that was first keeps all requests that its routes match. */
class ClaimsTest {

    private final Claims claims =
            new Claims(Prefix.parse("/pay=payments"), Set.of(), (_, _) -> false);

    @ParameterizedTest
    @CsvSource({
        "GET /a/{id},   GET /a/{key},  false",
        "GET /a/{id},   GET /a/export, false",
        "GET /a/{id},   HEAD /a/{id},  false",
        "GET /{x}/b,    GET /a/{y},    false",
        "GET /a,        GET /pay/{id}, false",
        "GET /a/export, GET /a/{id},   true",
        "GET /a/{y},    GET /{x}/b,    true",
        "GET /a/{id},   POST /a/{id},  true",
        "GET /a/{id},   GET /a/,       true",
        "GET /a/{id},   GET /a/{id}/b, true",
        "GET /a,        GET /payday,   true"
    })
    void aLaterRouteIsGrantedUnlessItTakesRequestsAway(
            String first, String later, boolean isGranted) {
        var grants = claims.update(Map.of("z", group("z", 1, first), "a", group("a", 2, later)), 0);

        assertThat(owners(grants)).isEqualTo(isGranted ? List.of("z", "a") : List.of("z"));
        assertThat(grants.conflicts()).hasSize(isGranted ? 0 : 1);
    }

    @Test
    void theFirstKeepsItsRouteWhenItsNodesAreReplaced() {
        var rival = group("a", 2, "GET /x");
        claims.update(Map.of("z", group("z", 1, "GET /x"), "a", rival), 0);

        assertThat(owners(claims.update(Map.of("z", group("z", 3, "GET /x"), "a", rival), 0)))
                .containsExactly("z");
    }

    @Test
    void aGatewaySaysWhenOneThatStartsNowWouldChooseTheOtherService() {
        var rival = group("a", 2, "GET /x");
        var before = Map.of("z", group("z", 1, "GET /x"), "a", rival);
        var replaced = Map.of("z", group("z", 3, "GET /x"), "a", rival);

        assertThat(claims.update(before, 0).conflicts().getFirst()).doesNotContain("disagree");
        assertThat(claims.update(replaced, 0).conflicts().getFirst())
                .contains("one that starts now sends these requests to a,");
        assertThat(owners(new Claims(List.of(), Set.of(), (_, _) -> false).update(replaced, 0)))
                .containsExactly("a");
    }

    @Test
    void anOlderServiceCannotTakeARouteByAddingIt() {
        var owner = group("a", 2, "GET /x");
        claims.update(Map.of("z", group("z", 1, "GET /y"), "a", owner), 0);

        assertThat(owners(claims.update(Map.of("z", group("z", 3, "GET /x"), "a", owner), 0)))
                .containsExactly("a");
    }

    @Test
    void aServiceWithoutNodesHoldsItsRoutesThenYieldsAndIsForgotten() {
        claims.update(Map.of("z", group("z", 1, "GET /x", "GET /y")), 0);
        var rival = Map.of("a", group("a", 2, "GET /x"));

        assertThat(owners(after(Duration.ZERO, rival))).containsExactly("z", "z");
        assertThat(owners(after(Claims.HOLD.minusSeconds(1), rival))).containsExactly("z", "z");
        assertThat(after(Claims.HOLD, rival).granted())
                .extracting(Claim::text)
                .containsExactly("GET /x of a", "GET /y of z");
        assertThat(owners(after(Claims.MEMORY, rival))).containsExactly("a");
        assertThat(claims.isExpiring()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "2, 1"})
    void overlappingRoutesOfTheSystemAreGrantedInAnyOrderOfStarts(long first, long second) {
        var groups =
                Map.of(
                        "a",
                        group("a", first, "GET /x/{id}"),
                        "z",
                        group("z", second, "GET /x/export"));

        var grants = ofSystem("a", "z").update(groups, 0);

        assertThat(owners(grants)).containsExactlyInAnyOrder("a", "z");
        assertThat(grants.conflicts()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"GET /x/{key}", "GET /x/export"})
    void anOlderServiceOutsideTheSystemTakesNoRouteOfIt(String route) {
        var groups = Map.of("a", group("a", 1, route), "z", group("z", 2, "GET /x/{id}"));

        var grants = ofSystem("z").update(groups, 0);

        assertThat(owners(grants)).containsExactly("z");
        assertThat(grants.conflicts()).singleElement().asString().contains("the gateway's system");
    }

    @Test
    void aRouteMovesWithinTheSystemWithoutAGap() {
        var system = ofSystem("a", "z");
        var heir = group("a", 2, "GET /x");

        assertThat(owners(system.update(Map.of("z", group("z", 1, "GET /x"), "a", heir), 0)))
                .containsExactly("z");
        assertThat(owners(system.update(Map.of("a", heir), 0))).containsExactly("a");
    }

    private static Claims ofSystem(String... services) {
        return new Claims(List.of(), Set.of(services), (_, _) -> false);
    }

    private Claims.Grants after(Duration time, Map<String, Members.Group> groups) {
        return claims.update(groups, time.toNanos());
    }

    private static Members.Group group(String service, long started, String... routes) {
        var node = new Node(service, DescribedCluster.address(service), Map.of());
        var description = DescribedCluster.description(service, started, routes);
        return new Members.Group(List.of(new Member(node, "", "", description)), true);
    }

    private static List<String> owners(Claims.Grants grants) {
        return grants.granted().stream().map(claim -> claim.key().service()).toList();
    }
}
