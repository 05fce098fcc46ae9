package io.doudou.kubernetes;

import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.Eventually.seen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.registry.Node;
import io.doudou.registry.Service;
import io.doudou.registry.Watch;
import io.doudou.release.ProjectDefaults;
import io.doudou.testkit.LogLines;
import io.doudou.testkit.ManualTicker;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Tests how slices become nodes, and how the registry resumes when a watch ends. */
@Timeout(60)
class KubernetesRegistryServerTest {

    @TempDir private Path account;
    private FakeApiServer api;
    private KubernetesRegistry registry;

    @BeforeEach
    void start() throws Exception {
        api = new FakeApiServer(account);
        registry = new KubernetesRegistry(api.settings(), Ticker.system());
    }

    @AfterEach
    void stop() {
        registry.close();
        api.close();
    }

    @Test
    void aNameThatKubernetesDoesNotAllowIsFoundUnderThatOfItsManifests() throws Exception {
        api.add(Service.of("order-svc", orders("a").nodes()));

        assertThat(registry.lookup("Order_svc"))
                .extracting(Service::name)
                .containsExactly("Order_svc");
        try (var watch = registry.watch("order_svc")) {
            until(watch, "a");
            api.add(Service.of("order-svc", orders("b").nodes()));
            until(watch, "a", "b");
        }
    }

    @Test
    void aBrokenWatchResumesFromItsLastVersion() throws Exception {
        try (var watch = registry.watch("orders")) {
            api.awaitWatches(1);
            api.add(orders("a"));
            until(watch, "a");
            api.breakWatches();
            api.add(orders("b"));
            until(watch, "a", "b");
        }
        assertThat(api.lists()).isEqualTo(1);
    }

    @Test
    void anExpiredVersionCausesANewList() throws Exception {
        api.add(orders("a", "b"));
        try (var watch = registry.watch("orders")) {
            until(watch, "a", "b");
            api.awaitWatches(1);
            api.respondWith(503);
            api.awaitRefusals(1);
            api.remove(orders("a"));
            api.add(orders("c"));
            api.forgetEvents();
            assertThat(ids(registry.lookup("orders"))).containsExactly("a", "b");
            api.respondWith(200);
            until(watch, "b", "c");
        }
        assertThat(api.lists()).isEqualTo(2);
    }

    @Test
    void aTokenThatHasExpiredIsReadAgain() throws Exception {
        api.add(orders("a"));
        try (var watch = registry.watch("orders")) {
            until(watch, "a");
            api.awaitWatches(1);
            api.renewToken();
            api.add(orders("b"));
            until(watch, "a", "b");
        }
    }

    @Test
    void anOutageEndsOnlyWhenTheServerAcceptsAWatch() throws Exception {
        var ticker = new ManualTicker();
        try (var log = new LogLines(SliceFollower.class);
                var own = new KubernetesRegistry(api.settings(), ticker)) {
            assertThat(own.lookup("orders")).isEmpty();
            api.awaitWatches(1);
            api.respondWith(403);
            advanceUntil(ticker, () -> api.refusals() >= 3);
            assertThat(log.with("responds again")).isEmpty();
            assertThat(own.workers()).anyMatch(worker -> worker.failingSince().isPresent());

            api.respondWith(200);

            advanceUntil(ticker, () -> !log.with("responds again").isEmpty());
            eventually(() -> own.workers().stream().allMatch(it -> it.failingSince().isEmpty()));
        }
    }

    private static void advanceUntil(ManualTicker ticker, BooleanSupplier condition) {
        eventually(() -> {
            ticker.advance(Duration.ofSeconds(1));
            return condition.getAsBoolean();
        });
    }

    @Test
    void aRefusalNamesTheRoleThatIsMissing() {
        api.respondWith(403);
        assertThatThrownBy(() -> registry.lookup("orders"))
                .isInstanceOf(Unreachable.class)
                .hasMessageContaining("a role that may list and watch endpointslices");
        api.respondWith(200);
        assertThat(registry.lookup("orders")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "true,  true,  false, ''",
        "false, true,  true,  suspect",
        "false, false, true,  none",
        "false, false, false, none",
        "null,  null,  null,  ''"
    })
    void terminatingPodsAreChosenLast(
            String ready, String serving, String terminating, String status) {
        api.put(
                "orders-1",
                "orders",
                """
                "addressType":"IPv4","ports":[{"name":"http","port":8080,"appProtocol":null}],\
                "endpoints":[{"addresses":["10.0.0.5"],"conditions":\
                {"ready":%s,"serving":%s,"terminating":%s},"targetRef":{"name":"orders-x"}}]\
                """
                        .formatted(ready, serving, terminating));
        var nodes = registry.lookup("orders").stream().flatMap(each -> each.nodes().stream());
        var metadata = status.isEmpty() ? Map.<String, String>of() : Map.of("status", status);
        var expected = new Node("orders-x", "http://10.0.0.5:8080", metadata);
        assertThat(nodes).isEqualTo(status.equals("none") ? List.of() : List.of(expected));
    }

    @Test
    void ofSeveralPortsTheNamedOneIsCalledAndEachPodOnce() {
        var ports =
                "\"ports\":[{\"name\":\"manage\",\"port\":6061},{\"name\":\"http\",\"port\":6060}]";
        api.put(
                "six",
                "orders",
                "\"addressType\":\"IPv6\",\"endpoints\":[{\"addresses\":[\"fd00::5\"],"
                        + "\"targetRef\":{\"name\":\"a\"}},{\"addresses\":[\"fd00::6\"],"
                        + "\"targetRef\":{\"name\":\"b\"}}],"
                        + ports);
        api.put(
                "four",
                "orders",
                "\"addressType\":\"IPv4\",\"endpoints\":[{\"addresses\":[\"10.0.0.5\"],"
                        + "\"targetRef\":{\"name\":\"a\"}}],"
                        + ports);
        assertThat(registry.lookup("orders").getFirst().nodes())
                .extracting(Node::address)
                .containsExactly("http://10.0.0.5:6060", "http://[fd00::6]:6060");
    }

    @Test
    void podsThatLackTheNamedPortAreNotCalledAtAnother() {
        api.add(orders("a"));
        api.put(
                "orders-exporter",
                "orders",
                """
                "addressType":"IPv4","ports":[{"name":"metrics","port":9100}],\
                "endpoints":[{"addresses":["10.0.0.9"]}]\
                """);

        assertThat(registry.lookup("orders").getFirst().nodes())
                .extracting(Node::id)
                .containsExactly("a");
    }

    @Test
    void withEarlierDefaultsAPortNamedHttpsIsCalledWithoutTls() {
        new SliceController(api)
                .register("orders", new Node("a", "https://10.0.0.5:443", Map.of()));
        var settings = api.settings().with(ProjectDefaults.SETTING, "0.3.0");
        try (var earlier = new KubernetesRegistry(settings, Ticker.system())) {
            assertThat(earlier.lookup("orders").getFirst().nodes())
                    .extracting(Node::address)
                    .containsExactly("http://10.0.0.5:443");
        }
    }

    @Test
    void aNameInAnotherNamespaceIsRefusedWithWhatToSet() {
        api.put("idle", "shop-orders", "\"addressType\":\"IPv4\"");

        assertThatThrownBy(() -> registry.lookup("billing.pay"))
                .isInstanceOf(Unreachable.class)
                .hasMessageContainingAll("another namespace", "BILLING_PAY=http://billing.pay:");
        assertThat(registry.lookup("shop.orders")).isEmpty();
        assertThat(registry.lookup("greeter.v1")).isEmpty();
    }

    @Test
    void servicesMayHaveARootPath() {
        api.add(orders("a"));
        var settings = api.settings().with(KubernetesOptions.PATH, "/shop/{service}");
        try (var other = new KubernetesRegistry(settings, Ticker.system())) {
            assertThat(other.lookup("orders").getFirst().nodes())
                    .extracting(Node::address)
                    .containsExactly("http://10.0.0.5:6060/shop/orders");
        }
    }

    @Test
    void everyClientKnowsTwoHundredNewPods() throws Exception {
        announceToTwentyClients();
    }

    @Tag("timing")
    @Test
    void everyClientKnowsTwoHundredNewPodsWithinASecond() throws Exception {
        assertThat(announceToTwentyClients()).isLessThan(Duration.ofSeconds(1));
    }

    /** Returns how long the clients took to know 200 more pods. */
    private Duration announceToTwentyClients() throws Exception {
        var clients = new ArrayList<KubernetesRegistry>();
        var watches = new ArrayList<Watch>();
        try {
            for (int i = 0; i < 20; i++) {
                clients.add(new KubernetesRegistry(api.settings(), Ticker.system()));
                watches.add(clients.getLast().watch("orders"));
            }
            api.awaitWatches(20);
            // The first pods also wait for classes to be loaded and compiled.
            addPods(watches, 0);

            return addPods(watches, 2);
        } finally {
            clients.forEach(KubernetesRegistry::close);
        }
    }

    /** Adds two slices to the present ones; returns the time until all watches have their pods. */
    private Duration addPods(List<Watch> watches, int slices) throws InterruptedException {
        var begun = System.nanoTime();
        api.put("orders-" + slices, "orders", pods(slices));
        api.put("orders-" + (slices + 1), "orders", pods(slices + 1));
        for (var watch : watches) {
            seen(watch, 100 * slices + 200);
        }
        return Duration.ofNanos(System.nanoTime() - begun);
    }

    /** A full slice: Kubernetes begins another one after 100 pods. */
    private static String pods(int slice) {
        var endpoint =
                "{\"addresses\":[\"10.0.%1$d.%2$d\"],\"targetRef\":{\"name\":\"%1$d-%2$d\"}}";
        return IntStream.rangeClosed(1, 100)
                .mapToObj(pod -> endpoint.formatted(slice, pod))
                .collect(
                        Collectors.joining(
                                ",",
                                "\"addressType\":\"IPv4\",\"ports\":[{\"port\":6060}],\"endpoints\":[",
                                "]"));
    }

    @Test
    void anUnlistedProgramLogsAWarning() throws Exception {
        var ticker = new ManualTicker();
        try (var log = new LogLines(KubernetesRegistry.class);
                var own = new KubernetesRegistry(api.settings(), ticker)) {
            own.register(orders("a"));
            api.awaitWatches(1);
            ticker.advance(Duration.ofSeconds(61));
            api.breakWatches();
            ticker.awaitSleepers(1);
            ticker.advance(Duration.ofSeconds(1));
            log.await("offers orders");
            assertThat(log.with("no pods")).isNotEmpty();
        }
    }

    @Test
    void outsideOfAPodTheAddressIsDemanded() {
        assertThatThrownBy(() -> new KubernetesRegistry(Settings.none(), Ticker.system()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("GDD_KUBERNETES_ADDRESS");
    }

    /** The best of many rounds, because other programs run on this machine, too. */
    @Tag("timing")
    @Test
    void aLookUpTakesLessThanAMicrosecond() {
        api.add(orders("a"));
        var best = Long.MAX_VALUE;
        for (int round = 0; round < 200; round++) {
            var begun = System.nanoTime();
            for (int i = 0; i < 1000; i++) {
                assert !registry.lookup("orders").isEmpty();
            }
            best = Math.min(best, (System.nanoTime() - begun) / 1000);
        }
        assertThat(best).isLessThan(1000);
    }

    /** Reads until the service has exactly these nodes. */
    private static void until(Watch watch, String... ids) throws InterruptedException {
        seen(watch, found -> ids(found).equals(List.of(ids)));
    }

    private static Service orders(String... ids) {
        return Service.of(
                "orders",
                List.of(ids).stream()
                        .map(id -> new Node(id, "http://10.0.0.5:6060", Map.of()))
                        .toList());
    }

    private static List<String> ids(List<Service> services) {
        return services.stream().flatMap(each -> each.nodes().stream()).map(Node::id).toList();
    }
}
