package io.doudou.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.selector.NodeFilter;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Nodes of one version keep their own endpoints, however a registry groups them. */
class MixedEndpointsTest {

    private final List<Service> registrations =
            List.of(
                    node("old", "Get"),
                    node("new", "Get", "Count"),
                    node("newest", "Count", "Sum"));

    @Test
    void inMemory() {
        try (var registry = Registry.inMemory()) {
            registrations.forEach(registry::register);
            assertKept(registry.lookup("users"));
        }
    }

    @Test
    void inTheFormOfGoMicro() {
        assertKept(
                MicroForm.restored(
                        registrations.stream()
                                .map(each -> MicroForm.of(each, each.nodes().getFirst(), "etcd"))
                                .toList()));
    }

    @Test
    void inSeveralRegistries() {
        var parts = List.of(Registry.inMemory(), Registry.inMemory());
        for (int i = 0; i < registrations.size(); i++) {
            parts.get(i % 2).register(registrations.get(i));
        }
        try (var registry = Registry.merged(parts)) {
            assertKept(
                    registry.lookup(
                            "users",
                            all -> all.stream().anyMatch(each -> each.nodes().size() == 3)));
        }
    }

    private static void assertKept(List<Service> versions) {
        assertThat(versions).hasSize(1);
        assertThat(offering(versions.getFirst(), "Get")).containsOnly("old", "new");
        assertThat(offering(versions.getFirst(), "Count")).containsOnly("new", "newest");
        assertThat(offering(versions.getFirst(), "Sum")).containsOnly("newest");
    }

    private static Stream<String> offering(Service version, String endpoint) {
        return version.nodes().stream()
                .filter(node -> NodeFilter.endpoint(endpoint).admits(version, node))
                .map(Node::id);
    }

    private static Service node(String id, String... names) {
        var endpoints =
                Stream.of(names)
                        .map(name -> new Endpoint(name, Shape.NONE, Shape.NONE, Map.of()))
                        .toList();
        return new Service(
                "users",
                "1",
                Map.of(),
                endpoints,
                List.of(new Node(id, "http://127.0.0.1:1", Map.of())));
    }
}
