package io.doudou.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.fault.Unreachable;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.registry.SnapshotWatch;
import io.doudou.registry.Watch;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.Map;
import java.util.Optional;

class MergedRegistryContractTest extends RegistryContract {

    @Override
    protected Registry open() {
        return Registry.merged(List.of(Registry.inMemory(), Registry.inMemory()));
    }

    private static Service service(String... ids) {
        return Service.of(
                "usersvc",
                List.of(ids).stream().map(id -> new Node(id, "h:" + id, Map.of())).toList());
    }

    @Test
    void nodesOfAllRegistriesAreFoundAndOneThatTwoKnowCountsOnce() {
        var old = Registry.inMemory();
        var young = Registry.inMemory();
        old.register(service("1", "2"));
        young.register(service("2", "3"));
        try (var both = Registry.merged(List.of(old, young))) {
            assertThat(both.lookup("usersvc"))
                    .singleElement()
                    .extracting(Service::nodes)
                    .isEqualTo(service("1", "2", "3").nodes());
            both.register(service("4"));
            assertThat(old.lookup("usersvc").getFirst().nodes()).hasSize(3);
            assertThat(young.lookup("usersvc").getFirst().nodes()).hasSize(3);
            both.deregister(service("2"));
            assertThat(both.lookup("usersvc").getFirst().nodes())
                    .extracting(Node::id)
                    .containsExactly("1", "4", "3");
        }
    }

    @Test
    void aWatchSeesChangesInEachRegistry() throws InterruptedException {
        var old = Registry.inMemory();
        var young = Registry.inMemory();
        old.register(service("1"));
        try (var both = Registry.merged(List.of(old, young));
                var watch = both.watch("usersvc")) {
            assertThat(watch.next()).hasValue(List.of(service("1")));
            young.register(service("2"));
            assertThat(watch.next()).hasValue(List.of(service("1", "2")));
            old.deregister(service("1"));
            assertThat(watch.next()).hasValue(List.of(service("2")));
        }
    }

    @Test
    @Timeout(60)
    void aWatchGoesOnWithoutARegistryThatIsDownAndAddsItsNodesLater() throws InterruptedException {
        var here = Registry.inMemory();
        var silent = new SnapshotWatch(_ -> {});
        here.register(service("1"));
        try (var both =
                        Registry.merged(
                                List.of(new UnavailableRegistry(Optional.of(silent)), here));
                var watch = both.watch("usersvc")) {
            assertThat(watch.next()).hasValue(List.of(service("1")));
            here.register(service("2"));
            assertThat(watch.next()).hasValue(List.of(service("1", "2")));
            silent.offer(List.of(service("0")));
            assertThat(watch.next()).hasValue(List.of(service("0", "1", "2")));
        }
    }

    /** The parts never end their watches here, so no background thread can do it in time. */
    @Test
    void closingEndsTheWatchesWithoutWaitingForThoseOfTheParts() throws InterruptedException {
        var lasting = new SnapshotWatch(_ -> {});
        lasting.offer(List.of(service("1")));
        var both =
                Registry.merged(
                        List.of(
                                new UnavailableRegistry(Optional.of(lasting)),
                                new UnavailableRegistry()));
        try (var watch = both.watch("usersvc")) {
            both.close();
            assertThat(watch.next()).isEmpty();
        }
    }

    @Test
    void anOperationFailsOnlyWhenAllRegistriesAreDown() {
        var here = Registry.inMemory();
        try (var both = Registry.merged(List.of(new UnavailableRegistry(), here))) {
            both.register(service("1"));
            assertThat(both.lookup("usersvc")).isEqualTo(List.of(service("1")));
            assertThat(both.list()).containsExactly("usersvc");
        }
        try (var none =
                Registry.merged(List.of(new UnavailableRegistry(), new UnavailableRegistry()))) {
            assertThatThrownBy(() -> none.lookup("usersvc"))
                    .isInstanceOf(Unreachable.class)
                    .hasMessage("the registry is away")
                    .satisfies(failure -> assertThat(failure.getSuppressed()).hasSize(1));
        }
    }

    /** A registry whose server cannot be reached; it may still open a watch, which waits. */
    private record UnavailableRegistry(Optional<Watch> waiting) implements Registry {

        UnavailableRegistry() {
            this(Optional.empty());
        }

        private static Unreachable unavailable() {
            return new Unreachable("the registry is away");
        }

        @Override
        public void register(Service service) {
            throw unavailable();
        }

        @Override
        public void deregister(Service service) {
            throw unavailable();
        }

        @Override
        public List<Service> lookup(String name) {
            throw unavailable();
        }

        @Override
        public List<String> list() {
            throw unavailable();
        }

        @Override
        public Watch watch(String name) {
            return waiting.orElseThrow(UnavailableRegistry::unavailable);
        }

        @Override
        public void close() {}
    }
}
