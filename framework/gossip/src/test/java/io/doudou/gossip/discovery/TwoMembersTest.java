package io.doudou.gossip.discovery;

import static io.doudou.gossip.GossipOptions.JOIN_TIMEOUT;
import static io.doudou.gossip.GossipOptions.SYNC_INTERVAL;
import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.Eventually.seen;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.gossip.Cluster;
import io.doudou.gossip.ClusterApplication;
import io.doudou.gossip.GossipOptions;
import io.doudou.gossip.wire.Bytes;
import io.doudou.option.Settings;
import io.doudou.registry.Endpoint;
import io.doudou.registry.Node;
import io.doudou.registry.Service;
import io.doudou.registry.Shape;
import io.doudou.registry.Sighting;
import io.doudou.testkit.FreePort;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

@Timeout(value = 1, unit = TimeUnit.MINUTES)
class TwoMembersTest {

    private static final Node NODE = new Node("a", "http://127.0.0.1:6060/api", Map.of());

    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    /** The port of the first member, which is the seed of the others. */
    private final int port = FreePort.find();

    @AfterEach
    void closeAll() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    @Test
    void aServiceIsFoundByTheOtherMemberUntilItIsDeregistered() throws Exception {
        var first = registry("first", port, 0, 1);
        var second = registry("second", 0, port, 1);
        var service = Service.of("usersvc", List.of(NODE));
        try (var watch = second.watch("usersvc")) {
            first.register(service);
            seen(watch, found -> found.equals(List.of(service)));
            first.deregister(service);
            seen(watch, List::isEmpty);
            first.register(service);
            seen(watch, found -> found.equals(List.of(service)));
        }
    }

    @Test
    void endpointsThatDoNotFitIntoTheMetadataArriveAllTheSame() throws Exception {
        var first = registry("first", port, 0, 1);
        var service = large();
        first.register(service);
        var second = registry("second", 0, port, 1);
        try (var watch = second.watch("usersvc")) {
            seen(watch, found -> found.equals(List.of(service)));
        }
    }

    /** A gateway is ready after its first listing. */
    @Test
    void theFirstListingHasTheServicesThatDoNotFitIntoTheMetadata() {
        var first = registry("first", port, 0, 1);
        var names = IntStream.range(0, 20).mapToObj(i -> "service" + i).toList();
        names.forEach(name -> first.register(Service.of(name, List.of(NODE))));
        var patient = settings("second", 0, port, 1).with(JOIN_TIMEOUT, Duration.ofMinutes(1));

        assertThat(registry(patient).list()).containsExactlyInAnyOrderElementsOf(names);
    }

    @Test
    void anOversizedOfferIsRequestedBeforeTheNextExchange() throws Exception {
        var never = Duration.ofHours(1);
        var first = registry(settings("first", port, 0, 1).with(SYNC_INTERVAL, never));
        var second = registry(settings("second", 0, port, 1).with(SYNC_INTERVAL, never));
        try (var watch = second.watch("usersvc")) {
            first.register(Service.of("usersvc", List.of(NODE)));
            seen(watch, found -> found.size() == 1);
            var service = large();
            first.register(service);
            seen(watch, found -> found.contains(service));
        }
    }

    private static Service large() {
        var endpoints =
                IntStream.range(0, 100)
                        .mapToObj(i -> new Endpoint("Get" + i, Shape.NONE, Shape.NONE, Map.of()))
                        .toList();
        return new Service("usersvc", "2", Map.of("team", "a"), endpoints, List.of(NODE));
    }

    @Test
    void theCatalogOfAMemberThatLeftIsNotRelayed() throws Exception {
        var stays = registry("stays", port, 0, 1);
        var service = large();
        stays.register(new Service("own", "1", Map.of(), service.endpoints(), List.of(NODE)));
        try (var watch = stays.watch("usersvc")) {
            var leaves = registry("leaves", 0, port, 1);
            leaves.register(service);
            seen(watch, found -> found.equals(List.of(service)));
            leaves.close();
            seen(watch, List::isEmpty);
        }
        var received = new LinkedBlockingQueue<Bytes>();
        var peer = peer("peer", port, received);
        assertThat(members(received.take())).containsExactly("stays");

        var stale = new Catalogs();
        stale.put("leaves", 1, List.of(Service.of("usersvc", List.of(NODE))));
        var responses = new LinkedBlockingQueue<Bytes>();
        var requester = peer("asker", port, responses);
        responses.take();
        peer.tell("stays", Bytes.of(stale.stateOf("leaves").orElseThrow()));
        // The response shows that the catalog has been read.
        requester.tell("stays", Bytes.of(new OfferRequest("asker").json()));
        responses.take();

        var later = new LinkedBlockingQueue<Bytes>();
        peer("later", port, later);
        assertThat(members(later.take())).containsExactly("stays");
    }

    @Test
    void aRequestForACatalogIsRepeatedUntilItComes() throws Exception {
        var caller = registry("caller", port, 0, 1);
        var offer =
                new LocalOffer(
                        "127.0.0.1", new NodeMeta("", "", 0, "", Build.current(), 0, Offer.NONE));
        offer.add(large(), 7);
        var received = new LinkedBlockingQueue<Bytes>();
        var provider = peer("provider", port, received);
        provider.updateMeta(Bytes.of(offer.json()));

        eventually(() ->
                received.stream().filter(it -> OfferRequest.read(it.toArray()).isPresent()).count()
                        >= 2);

        var catalogs = new Catalogs();
        catalogs.put("provider", 7, List.of(large()));
        provider.tellReliably("caller", Bytes.of(catalogs.state("provider")));
        eventually(() -> caller.lookup("usersvc").equals(List.of(large())));
    }

    /** A member without a registry, which collects the state of its seed, and its messages. */
    private Cluster peer(String name, int seed, BlockingQueue<Bytes> received) {
        var application =
                new ClusterApplication() {
                    @Override
                    public void merged(Bytes state, boolean joins) {
                        if (joins) {
                            received.add(state);
                        }
                    }

                    @Override
                    public void received(Bytes payload) {
                        received.add(payload);
                    }
                };
        var peer = Cluster.with(settings(name, 0, seed, 1)).application(application).start();
        open.push(peer::abandon);
        return peer;
    }

    private static List<String> members(Bytes state) {
        return Catalogs.read(state.toArray()).stream().map(Catalogs.Catalog::member).toList();
    }

    @Test
    void catalogsOfDepartedMembersMakeRoomForOneThatArrivesBeforeItsMember() {
        var catalogs = new Catalogs();
        for (int i = 0; i <= Catalogs.CATALOGS_MAX; i++) {
            catalogs.receiveEarly(new Catalogs.Catalog("pod" + i, 7, List.of()));
        }
        var newest = "pod" + Catalogs.CATALOGS_MAX;

        assertThat(catalogs.admit("pod0", 7)).isFalse();
        assertThat(catalogs.admit(newest, 7)).isTrue();
        assertThat(members(Bytes.of(catalogs.state("self")))).containsExactly(newest);
    }

    @Test
    void catalogsThatDoNotFitIntoOneStateTakeTurns() {
        var catalogs = new Catalogs();
        catalogs.put("huge", 1, servicesOf(Catalogs.STATE_BYTES_MAX));
        for (var member : List.of("a", "self", "b", "c")) {
            catalogs.put(member, 1, servicesOf(Catalogs.STATE_BYTES_MAX * 3 / 10));
        }

        assertThat(members(Bytes.of(catalogs.state("self")))).containsExactly("self", "a", "b");
        assertThat(members(Bytes.of(catalogs.state("self")))).containsExactly("self", "c");
        // A member whose own catalog is too large still relays the others.
        assertThat(members(Bytes.of(catalogs.state("huge")))).containsExactly("a", "b", "self");
    }

    private static List<Service> servicesOf(int bytes) {
        return List.of(Service.of("s".repeat(bytes), List.of(NODE)));
    }

    @Test
    void aRegistrationWaitsUntilTheMemberHasLeftAndThenRejoins() throws Exception {
        var registry = registry("first", 0, 0, 1);
        var service = Service.of("usersvc", List.of(NODE));
        registry.register(service);
        var cluster = registry.join();
        var leaves = new Thread(() -> registry.deregister(service));
        var returns = new Thread(() -> registry.register(service));
        // Leaving needs this monitor, so it stops just before it.
        synchronized (cluster) {
            leaves.start();
            eventually(() -> registry.list().isEmpty());
            returns.start();
            eventually(() -> returns.getState() == Thread.State.BLOCKED);
            assertThat(CompletableFuture.supplyAsync(registry::list).get(10, TimeUnit.SECONDS))
                    .isEmpty();
        }
        leaves.join();
        returns.join();

        assertThat(cluster.self().isPresent()).isTrue();
        assertThat(registry.list()).containsExactly("usersvc");
    }

    @Test
    void theWeightOfAMemberIsThatOfItsNodes() throws Exception {
        registry("first", port, 0, 7).register(Service.of("usersvc", List.of(NODE)));
        try (var watch = registry("second", 0, port, 1).watch("usersvc")) {
            var weighted = new Node(NODE.id(), NODE.address(), Map.of("weight", "7"));
            seen(watch, found -> found.equals(List.of(Service.of("usersvc", List.of(weighted)))));
        }
    }

    @Test
    void aMemberWithForeignMetadataHidesOnlyItself() throws Exception {
        var first = registry("first", port, 0, 1);
        first.register(Service.of("usersvc", List.of(NODE)));
        open.push(Cluster.with(settings("strange", 0, port, 1)).meta(Bytes.of("no JSON")).start());
        var second = registry("second", 0, port, 1);
        try (var watch = second.watch("usersvc")) {
            seen(watch, found -> found.size() == 1);
        }
        assertThat(second.list()).containsExactly("usersvc");
        assertThat(second.roster().sightings())
                .extracting(Sighting::node)
                .contains("first", "second", "strange");
    }

    @Test
    void aNodeThatCameBackAsAnotherMemberIsFoundWhenTheFirstOneIsGone() throws Exception {
        var caller = registry("caller", port, 0, 1);
        var now = Service.of("usersvc", List.of(new Node("a", "http://127.0.0.1:7070", Map.of())));
        try (var watch = caller.watch("usersvc")) {
            var before = registry("before", 0, port, 1);
            before.register(Service.of("usersvc", List.of(NODE)));
            seen(watch, found -> found.size() == 1);
            registry("now", 0, port, 1).register(now);
            eventually(() ->
                    caller.roster().sightings().stream()
                            .map(Sighting::address)
                            .anyMatch("http://127.0.0.1:7070"::equals));

            before.close();

            seen(watch, found -> found.equals(List.of(now)));
        }
    }

    @Test
    void aMemberIsShownAtTheAddressThatCallersUseHoweverMuchItOffers() throws Exception {
        var first = registry("first", port, 0, 1);
        var address = "https://users.example/api";
        for (int i = 0; i < 40; i++) {
            var node = new Node("node" + i, address, Map.of());
            first.register(Service.of("usersvc", List.of(node)));
        }
        var second = registry("second", 0, port, 1);
        try (var watch = second.watch("usersvc")) {
            seen(watch, found -> !found.isEmpty() && found.getFirst().nodes().size() == 40);
        }
        assertThat(second.roster().sightings())
                .filteredOn(seen -> seen.node().equals("first"))
                .extracting(Sighting::address)
                .containsExactly(address);
    }

    private GossipRegistry registry(String name, int port, int seed, int weight) {
        return registry(settings(name, port, seed, weight));
    }

    private GossipRegistry registry(Settings settings) {
        var registry = new GossipRegistry(settings, InstantSource.system());
        open.push(registry);
        registry.list();
        return registry;
    }

    private static Settings settings(String name, int port, int seed, int weight) {
        return Settings.none()
                .with(GossipOptions.NAME, name)
                .with(GossipOptions.HOST, "127.0.0.1")
                .with(GossipOptions.BIND, "127.0.0.1")
                .with(GossipOptions.PORT, port)
                .with(GossipOptions.SEED, seed == 0 ? "" : "127.0.0.1:" + seed)
                .with(GossipOptions.WEIGHT, weight);
    }
}
