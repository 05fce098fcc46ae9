package io.doudou.gossip.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.registry.Endpoint;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.registry.Shape;
import io.doudou.registry.Sighting;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

class MemberServicesTest {

    private static final Service USERS =
            Service.of("usersvc", List.of(new Node("a", "http://127.0.0.1:6060", Map.of())));

    private final Registry view = Registry.inMemory();
    private final MemberServices services = new MemberServices(view);

    @Test
    void whileACatalogIsAwaitedANodeKeepsItsEndpointsAndANewOneOffersNone() {
        var known = new MemberServices(Registry.inMemory());
        var endpoints = List.of(new Endpoint("Users.Count", Shape.NONE, Shape.NONE, Map.of()));
        var whole =
                new Service(
                        "users",
                        "",
                        Map.of(),
                        endpoints,
                        List.of(new Node("1", "http://a", Map.of())));
        known.replace("a", List.of(whole));

        var drained = List.of(new Node("1", "http://a", Map.of("doudou-serving", "false")));
        assertThat(known.withKnownEndpoints("a", List.of(Service.of("users", drained))))
                .containsExactly(whole.withNodes(drained));
        var restarted = List.of(Service.of("users", List.of(new Node("2", "http://a", Map.of()))));
        for (int update = 0; update < 2; update++) {
            known.replace("a", known.withKnownEndpoints("a", restarted));
            var beside = whole.withNodesOf(List.of(whole, known.of("a").getFirst()));
            assertThat(beside.nodes())
                    .filteredOn(node -> beside.offers(node, "Users.Count"))
                    .isEqualTo(whole.nodes());
        }
    }

    @Test
    void callersLearnWhetherTheNodesOfAMemberDiedOrLeft() {
        services.replace("first", List.of(USERS));
        services.died("first");
        services.replace("first", List.of());
        assertThat(view.lookup("usersvc")).isEmpty();
        assertThat(view.status("usersvc", "a")).contains(Sighting.Status.DEAD);

        services.replace("first", List.of(USERS));
        services.replace("first", List.of());
        assertThat(view.status("usersvc", "a")).contains(Sighting.Status.LEFT);
    }
}
