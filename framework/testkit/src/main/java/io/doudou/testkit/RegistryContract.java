package io.doudou.testkit;

import static io.doudou.testkit.Eventually.seen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.doudou.api.Spi;
import io.doudou.registry.Endpoint;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.registry.Shape;
import io.doudou.registry.Watch;
import io.doudou.selector.NodeFilter;
import io.doudou.testkit.OtherProgram.Meaning;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * The contract test for {@link Registry} implementations. Extend it and open a fresh, empty
 * registry:
 *
 * <pre>{@code
 * class ConsulRegistryContractTest extends RegistryContract {
 *     @Override
 *     protected Registry open() {
 *         return new ConsulRegistry(server.settings(), Ticker.system(), new Random(1));
 *     }
 * }
 * }</pre>
 *
 * <p>Override {@link #patience} if changes take a while to become visible, and {@link #carries} if
 * the registry does not store versions, metadata or endpoints. Override {@link #otherProgram} if
 * programs without Doudou share its server.
 */
@Spi
@Timeout(value = 2, unit = TimeUnit.MINUTES)
public abstract class RegistryContract {

    /** Parts of a service that some registries cannot store. */
    public enum Part {
        VERSIONS,
        SERVICE_METADATA,
        NODE_METADATA,
        ENDPOINTS
    }

    private static final String ADDRESS = "http://127.0.0.1:6060";

    private static final Node SECURE = new Node("secure", "https://127.0.0.1:6443", Map.of());

    private static final List<Node> WEIGHTED =
            List.of(at(6061, Map.of("weight", "9")), at(6062, Map.of("weight", "2")));

    private static final List<Node> TAGGED =
            List.of(at(6061, Map.of("tag:e-commerce", "true")), at(6062, Map.of()));

    private static final List<Node> ONE_DRAINED =
            List.of(at(6061, Map.of("doudou-serving", "false")), at(6062, Map.of()));

    private Registry registry = Registry.inMemory();

    /** Called by the implementing test class. */
    protected RegistryContract() {}

    /** A new registry without services. The contract closes it. */
    protected abstract Registry open() throws Exception;

    /** How long a change may take to become visible; zero when not overridden. */
    protected Duration patience() {
        return Duration.ZERO;
    }

    /** Whether the registry keeps this part of a service; true when not overridden. */
    protected boolean carries(Part part) {
        return true;
    }

    /** Whether the addresses of nodes may have a path; true when not overridden. */
    protected boolean hasPaths() {
        return true;
    }

    /**
     * Adds the nodes of a service to the registry. To be overridden where the system does that by
     * itself, as Kubernetes does with pods.
     */
    protected void publish(Service service) {
        registry.register(service);
    }

    /** Removes the nodes that {@link #publish} has added. */
    protected void withdraw(Service service) {
        registry.deregister(service);
    }

    /** Another user of the server that {@link #open} has prepared; none when not overridden. */
    protected Optional<OtherProgram> otherProgram() {
        return Optional.empty();
    }

    @BeforeEach
    final void openRegistry() throws Exception {
        registry.close();
        registry = open();
    }

    @AfterEach
    final void closeRegistry() {
        registry.close();
    }

    @Test
    void anUnregisteredServiceIsNotFound() {
        assertThat(registry.lookup("usersvc")).isEmpty();
        assertThat(registry.list()).isEmpty();
    }

    @Test
    void aRegisteredServiceIsFoundWithItsNodes() {
        var service = users(node("a"), node("b"));
        publish(service);
        assertThat(awaitNodes("usersvc", 2)).containsExactly(service);
        assertThat(registry.lookup("ordersvc")).isEmpty();
    }

    @Test
    void nodesThatRegisterOneByOneAreFoundTogether() {
        publish(users(node("a")));
        publish(users(node("b")));
        assertThat(ids(awaitNodes("usersvc", 2))).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void aNodeThatRegistersAgainReplacesItself() {
        publish(users(node("a")));
        var moved = new Node("a", "http://127.0.0.2:6060", Map.of());
        publish(users(moved));
        eventually(() -> assertThat(nodes(registry.lookup("usersvc"))).containsExactly(moved));
    }

    @Test
    void oneNodeMayOfferSeveralServices() {
        publish(users(node("a")));
        publish(Service.of("ordersvc", List.of(node("a"))));
        withdraw(users(node("a")));
        assertThat(ids(awaitNodes("ordersvc", 1))).containsExactly("a");
        assertThat(awaitNodes("usersvc", 0)).isEmpty();
    }

    @TestFactory
    Stream<DynamicTest> severalVersionsCoexist() {
        return ifCarried(
                Part.VERSIONS,
                () -> {
                    publish(version("1", node("a")));
                    publish(version("2", node("b")));
                    assertThat(awaitNodes("usersvc", 2))
                            .containsExactlyInAnyOrder(
                                    version("1", node("a")), version("2", node("b")));
                    publish(version("2", node("a")));
                    eventually(() ->
                            assertThat(registry.lookup("usersvc"))
                                    .extracting(Service::version)
                                    .containsExactly("2"));
                    assertThat(ids(awaitNodes("usersvc", 2))).containsExactlyInAnyOrder("a", "b");
                });
    }

    @TestFactory
    Stream<DynamicTest> theMetadataOfNodesTravels() {
        return ifCarried(
                Part.NODE_METADATA,
                () -> {
                    var node =
                            new Node(
                                    "a",
                                    "http://127.0.0.1:6060",
                                    Map.of("weight", "5", "\u00e4 \"", ""));
                    publish(users(node));
                    assertThat(nodes(awaitNodes("usersvc", 1))).containsExactly(node);
                });
    }

    @TestFactory
    Stream<DynamicTest> aWatchSeesTheMetadataOfANodeChange() {
        return ifCarried(
                Part.NODE_METADATA,
                () -> {
                    var serving = new Node("a", ADDRESS, Map.of());
                    var drained = new Node("a", ADDRESS, Map.of("doudou-serving", "false"));
                    try (var watch = registry.watch("usersvc")) {
                        for (var node : List.of(drained, serving, drained)) {
                            publish(users(node));
                            seen(watch, found -> nodes(found).equals(List.of(node)));
                        }
                    }
                });
    }

    @TestFactory
    Stream<DynamicTest> anAddressMayBeAHostAndAPort() {
        return ifCarried(
                Part.NODE_METADATA,
                () -> {
                    publish(users(new Node("a", "127.0.0.1:6060", Map.of("protocol", "mucp"))));
                    assertThat(nodes(awaitNodes("usersvc", 1)))
                            .extracting(Node::address)
                            .containsExactly("127.0.0.1:6060");
                });
    }

    @TestFactory
    Stream<DynamicTest> theMetadataOfServicesTravels() {
        return ifCarried(
                Part.SERVICE_METADATA,
                () -> {
                    var metadata = Map.of("team", "shop");
                    publish(new Service("usersvc", "", metadata, List.of(), List.of(node("a"))));
                    assertThat(awaitNodes("usersvc", 1))
                            .extracting(Service::metadata)
                            .containsExactly(metadata);
                });
    }

    @TestFactory
    Stream<DynamicTest> theEndpointsOfServicesTravel() {
        return ifCarried(
                Part.ENDPOINTS,
                () -> {
                    var shape =
                            new Shape(
                                    "query",
                                    "PageQuery",
                                    List.of(new Shape("size", "int", List.of())));
                    var endpoint =
                            new Endpoint("PageUsers", shape, Shape.NONE, Map.of("method", "POST"));
                    publish(
                            new Service(
                                    "usersvc",
                                    "",
                                    Map.of(),
                                    List.of(endpoint),
                                    List.of(node("a"))));
                    assertThat(awaitNodes("usersvc", 1))
                            .extracting(Service::endpoints)
                            .containsExactly(List.of(endpoint));
                });
    }

    @TestFactory
    Stream<DynamicTest> instancesOfAnotherProgramThatShareAnIdAreDifferentNodes() {
        return ifOtherWrites(
                Meaning.IDENTITY,
                List.of(at(6061, Map.of()), new Node("n6061", "http://127.0.0.1:6062", Map.of())),
                found -> {
                    assertThat(found).extracting(Node::id).hasSize(2).doesNotHaveDuplicates();
                    assertThat(found).extracting(Node::address).doesNotHaveDuplicates();
                });
    }

    @TestFactory
    Stream<DynamicTest> aNodeOfAnotherProgramThatDemandsTlsIsCalledWithIt() {
        return ifOtherWrites(Meaning.TLS, List.of(SECURE), RegistryContract::assertSecure);
    }

    @TestFactory
    Stream<DynamicTest> theWeightsOfAnotherProgramAreRead() {
        return ifOtherWrites(Meaning.WEIGHT, WEIGHTED, RegistryContract::assertWeighted);
    }

    @TestFactory
    Stream<DynamicTest> theTagsOfAnotherProgramAreRead() {
        return ifOtherWrites(Meaning.TAGS, TAGGED, RegistryContract::assertTagged);
    }

    @TestFactory
    Stream<DynamicTest> anUnhealthyNodeOfAnotherProgramIsNotCalled() {
        return ifOtherWrites(Meaning.HEALTH, ONE_DRAINED, RegistryContract::assertOneDrained);
    }

    @TestFactory
    Stream<DynamicTest> anotherProgramCallsANodeWithTlsIfItDemandsThat() {
        return ifOtherReads(Meaning.TLS, List.of(SECURE), RegistryContract::assertSecure);
    }

    @TestFactory
    Stream<DynamicTest> anotherProgramReadsTheWeights() {
        return ifOtherReads(Meaning.WEIGHT, WEIGHTED, RegistryContract::assertWeighted);
    }

    @TestFactory
    Stream<DynamicTest> anotherProgramReadsTheTags() {
        return ifOtherReads(Meaning.TAGS, TAGGED, RegistryContract::assertTagged);
    }

    @TestFactory
    Stream<DynamicTest> anotherProgramDoesNotCallADrainedNodeUntilItServesAgain() {
        return OptionalTest.of(
                otherReads(Meaning.HEALTH),
                "HEALTH",
                () -> {
                    for (int round = 0; round < 2; round++) {
                        publish(Service.of("sharedsvc", ONE_DRAINED));
                        eventually(() -> assertOneDrained(callableByOther()));
                        awaitNodes("sharedsvc", 2);
                        publish(Service.of("sharedsvc", List.of(at(6061, Map.of()))));
                        eventually(() -> assertThat(callableByOther()).hasSize(2));
                    }
                });
    }

    @Test
    void aServiceWithoutANodeIsRefused() {
        assertThatThrownBy(() -> registry.register(users()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("usersvc");
    }

    @Test
    void aDeregisteredNodeIsGoneAndTheOthersStay() {
        publish(users(node("a"), node("b")));
        awaitNodes("usersvc", 2);

        withdraw(users(node("a")));
        assertThat(ids(awaitNodes("usersvc", 1))).containsExactly("b");
        withdraw(users(node("b")));
        assertThat(awaitNodes("usersvc", 0)).isEmpty();
        assertThat(registry.list()).isEmpty();
    }

    @Test
    void deregisteringAnUnknownNodeIsNotAnError() {
        withdraw(users(node("a")));
        publish(users(node("b")));
        withdraw(users(node("a")));
        withdraw(users(node("a")));
        assertThat(ids(awaitNodes("usersvc", 1))).containsExactly("b");
    }

    @Test
    void theNamesOfAllServicesAreListedInOrder() {
        for (var name : List.of("c", "a", "b")) {
            publish(Service.of(name, List.of(node(name + "1"))));
        }
        eventually(() -> assertThat(registry.list()).containsExactly("a", "b", "c"));
    }

    @Test
    void aLookupResultDoesNotChangeAfterwards() {
        publish(users(node("a")));
        var before = awaitNodes("usersvc", 1);
        publish(users(node("b")));
        assertThat(awaitNodes("usersvc", 2)).hasSize(1);
        assertThat(ids(before)).containsExactly("a");
    }

    @Test
    void aWatchReturnsTheCurrentNodesAtOnce() throws Exception {
        try (var watch = registry.watch("usersvc")) {
            assertThat(watch.next()).contains(List.of());
        }
        publish(users(node("a")));
        try (var watch = registry.watch("usersvc")) {
            assertThat(ids(seen(watch, 1))).containsExactly("a");
        }
    }

    @Test
    void aWatchSeesNodesComeAndGo() throws Exception {
        try (var watch = registry.watch("usersvc")) {
            publish(users(node("a")));
            assertThat(ids(seen(watch, 1))).containsExactly("a");
            publish(users(node("b")));
            assertThat(ids(seen(watch, 2))).containsExactlyInAnyOrder("a", "b");
            withdraw(users(node("a"), node("b")));
            assertThat(seen(watch, 0)).isEmpty();
        }
    }

    @Test
    void aWatchWaitsForAChange() throws Exception {
        try (var watch = registry.watch("usersvc")) {
            seen(watch, 0);
            var next = async(() -> seen(watch, 1));
            publish(Service.of("ordersvc", List.of(node("a"))));
            publish(users(node("b")));
            assertThat(ids(next.get())).containsExactly("b");
        }
    }

    @Test
    void aWatchThatFallsBehindSkipsToTheNewest() throws Exception {
        try (var watch = registry.watch("usersvc")) {
            for (int i = 0; i < 20; i++) {
                publish(users(node("n" + i)));
            }
            for (int i = 1; i < 20; i++) {
                withdraw(users(node("n" + i)));
            }
            awaitNodes("usersvc", 1);
            assertThat(ids(seen(watch, 1))).containsExactly("n0");
        }
    }

    @Test
    void closingAWatchEndsItsWaiting() throws Exception {
        var watch = registry.watch("usersvc");
        seen(watch, 0);
        var next = async(watch::next);
        watch.close();
        assertThat(next.get()).isEmpty();
        assertThat(watch.next()).isEmpty();
        watch.close();
        publish(users(node("a")));
        assertThat(watch.next()).isEmpty();
    }

    @Test
    void closingOneWatchLeavesTheOthers() throws Exception {
        var closed = registry.watch("usersvc");
        try (var watch = registry.watch("usersvc")) {
            closed.close();
            publish(users(node("a")));
            assertThat(ids(seen(watch, 1))).containsExactly("a");
        }
    }

    @Test
    void anInterruptedReaderOfAWatchStopsWaiting() throws Exception {
        try (var watch = registry.watch("usersvc")) {
            seen(watch, 0);
            var failure = new CompletableFuture<Throwable>();
            var reader =
                    Thread.startVirtualThread(() -> failure.complete(catchThrowable(watch::next)));
            reader.interrupt();
            assertThat(failure.get()).isInstanceOf(InterruptedException.class);
        }
    }

    @Test
    void closingTheRegistryEndsEveryWatch() throws Exception {
        var first = registry.watch("usersvc");
        var second = registry.watch("ordersvc");
        seen(first, 0);
        var next = async(first::next);
        registry.close();
        assertThat(next.get()).isEmpty();
        assertThat(second.next()).isEmpty();
        assertThatCode(first::close).doesNotThrowAnyException();
    }

    @Test
    void aClosedRegistryRefusesEverythingButClosing() {
        publish(users(node("a")));
        registry.close();
        registry.close();
        var service = users(node("b"));
        assertThatIllegalStateException().isThrownBy(() -> registry.register(service));
        assertThatIllegalStateException().isThrownBy(() -> registry.deregister(service));
        assertThatIllegalStateException().isThrownBy(() -> registry.lookup("usersvc"));
        assertThatIllegalStateException().isThrownBy(() -> registry.list());
        assertThatIllegalStateException().isThrownBy(() -> registry.watch("usersvc"));
    }

    @Test
    void nodesThatComeAndGoAtOnceAreAllAccountedFor() throws Exception {
        try (var watch = registry.watch("usersvc")) {
            inParallel(20, i -> publish(users(node("n" + i))));
            awaitNodes("usersvc", 20);
            inParallel(
                    20,
                    i -> {
                        if (i % 2 == 0) {
                            withdraw(users(node("n" + i)));
                        } else {
                            publish(users(node("n" + i), node("m" + i)));
                        }
                    });
            assertThat(awaitNodes("usersvc", 20)).hasSize(1);
            // Meanwhile a watch may see as many nodes, some of which are about to be removed.
            awaitOdd(watch);
        }
    }

    private Stream<DynamicTest> ifOtherWrites(
            Meaning meaning, List<Node> written, Consumer<List<Node>> check) {
        var other = otherProgram().filter(each -> each.writes().contains(meaning));
        return OptionalTest.of(
                other.isPresent(),
                meaning.name(),
                () -> {
                    for (var node : written) {
                        other.orElseThrow().register("sharedsvc", node);
                    }
                    eventually(() -> check.accept(nodes(registry.lookup("sharedsvc"))));
                });
    }

    private Stream<DynamicTest> ifOtherReads(
            Meaning meaning, List<Node> published, Consumer<List<Node>> check) {
        return OptionalTest.of(
                otherReads(meaning),
                meaning.name(),
                () -> {
                    publish(Service.of("sharedsvc", published));
                    eventually(() -> check.accept(callableByOther()));
                });
    }

    private boolean otherReads(Meaning meaning) {
        return otherProgram().filter(each -> each.reads().contains(meaning)).isPresent();
    }

    private List<Node> callableByOther() {
        return assertDoesNotThrow(() -> otherProgram().orElseThrow().callable("sharedsvc"));
    }

    private static void assertSecure(List<Node> found) {
        assertThat(found).extracting(Node::address).containsExactly(SECURE.address());
    }

    private static void assertWeighted(List<Node> found) {
        assertThat(found)
                .extracting(node -> node.metadata().get("weight"))
                .containsExactlyInAnyOrder("9", "2");
    }

    private static void assertTagged(List<Node> found) {
        assertThat(found)
                .hasSize(2)
                .filteredOn(node -> NodeFilter.tag("e-commerce").admits(users(), node))
                .extracting(Node::id)
                .containsExactly("n6061");
    }

    private static void assertOneDrained(List<Node> found) {
        assertThat(found).extracting(Node::id).containsExactly("n6062");
    }

    private static Node at(int port, Map<String, String> metadata) {
        return new Node("n" + port, "http://127.0.0.1:" + port, metadata);
    }

    private Stream<DynamicTest> ifCarried(Part part, Executable test) {
        return OptionalTest.of(carries(part), "carries " + part, test);
    }

    /** Waits until the registry returns this total number of nodes, and returns the service. */
    private List<Service> awaitNodes(String name, int nodes) {
        // Another look-up could have another result, while changes are still arriving.
        var found = new AtomicReference<List<Service>>(List.of());
        eventually(() -> {
            found.set(registry.lookup(name));
            assertThat(nodes(found.get())).hasSize(nodes);
        });
        return Objects.requireNonNull(found.get());
    }

    /** Reads until a snapshot has the twenty nodes with odd numbers and no others. */
    private static void awaitOdd(Watch watch) throws InterruptedException {
        var ids = ids(seen(watch, 20));
        while (!ids.stream().allMatch(id -> Integer.parseInt(id.substring(1)) % 2 == 1)) {
            ids = ids(seen(watch, 20));
        }
    }

    /** Retries a check until it succeeds or {@link #patience} has elapsed. */
    private void eventually(Runnable check) {
        var time = Ticker.system();
        long end = time.nanos() + patience().toNanos();
        while (true) {
            try {
                check.run();
                return;
            } catch (AssertionError failure) {
                if (time.nanos() - end >= 0) {
                    throw failure;
                }
            }
            Eventually.pause(Duration.ofMillis(20), "interrupted while waiting for a change");
        }
    }

    private static void inParallel(int count, IntConsumer work) throws Exception {
        var futures = new ArrayList<Future<?>>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < count; i++) {
                int number = i;
                futures.add(threads.submit(() -> work.accept(number)));
            }
        }
        for (var future : futures) {
            future.get();
        }
    }

    private static <T> Future<T> async(Callable<T> work) {
        var task = new FutureTask<>(work);
        Thread.ofVirtual().start(task);
        return task;
    }

    private static Service users(Node... nodes) {
        return Service.of("usersvc", List.of(nodes));
    }

    private static Service version(String version, Node node) {
        return new Service("usersvc", version, Map.of(), List.of(), List.of(node));
    }

    private Node node(String id) {
        return new Node(id, hasPaths() ? ADDRESS + "/" + id : ADDRESS, Map.of());
    }

    private static List<Node> nodes(List<Service> services) {
        return services.stream().flatMap(service -> service.nodes().stream()).toList();
    }

    private static List<String> ids(List<Service> services) {
        return nodes(services).stream().map(Node::id).toList();
    }
}
