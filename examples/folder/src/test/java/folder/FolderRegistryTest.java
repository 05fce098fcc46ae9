package folder;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.plugin.Lease;
import io.doudou.plugin.Plugin;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.testkit.Eventually;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.ServiceLoader;
import java.util.concurrent.FutureTask;

/** Behaviour that is specific to a folder: its files, and a folder that is unavailable. */
class FolderRegistryTest {

    private static final Lease LEASE = new Lease(Duration.ofSeconds(30), Duration.ofSeconds(10));
    private static final Service USERS =
            Service.of("usersvc", List.of(new Node("a", "http://127.0.0.1:6060", Map.of())));

    @TempDir private Path tempDir;

    private final ManualTicker ticker = new ManualTicker();
    private final List<Registry> registries = new ArrayList<>();

    @AfterEach
    void closeAll() {
        registries.forEach(Registry::close);
    }

    private Registry open(Path folder, ManualTicker clock) {
        var registry = new FolderRegistry(folder, LEASE, clock, new Random(1));
        registries.add(registry);
        return registry;
    }

    @Test
    void aNodeThatStopsRenewingExpiresAfterItsTtl() throws InterruptedException {
        var dead = new ManualTicker();
        open(tempDir, dead).register(USERS);
        var registry = open(tempDir, ticker);
        ticker.advance(LEASE.ttl().minusMillis(1));
        assertThat(registry.lookup("usersvc")).containsExactly(USERS);
        ticker.advance(Duration.ofMillis(1));
        assertThat(registry.lookup("usersvc")).isEmpty();
        assertThat(registry.list()).isEmpty();
    }

    @Test
    void aFileThatIsLostIsWrittenAgain() throws IOException, InterruptedException {
        open(tempDir, ticker).register(USERS);
        var file = tempDir.resolve("usersvc@a.node");
        Files.delete(file);
        ticker.awaitSleepers(1);
        ticker.advance(LEASE.interval());
        eventually(() -> Files.exists(file));
    }

    @Test
    void whileTheFolderIsMissingLookupsFailAndWatchesKeepTheirNodes() throws Exception {
        var folder = Files.createDirectory(tempDir.resolve("nodes"));
        var registry = open(folder, ticker);
        registry.register(USERS);
        try (var watch = registry.watch("usersvc")) {
            assertThat(watch.next()).contains(List.of(USERS));
            Files.move(folder, tempDir.resolve("away"));
            assertThatThrownBy(() -> registry.lookup("usersvc"))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContaining(folder.toString());
            advanceUntil(() ->
                    registry.workers().stream().allMatch(each -> each.failingSince().isPresent()));

            Files.move(tempDir.resolve("away"), folder);
            var moved = new Node("b", "http://127.0.0.1:6061", Map.of());
            registry.register(USERS.withNodes(List.of(moved)));
            var next = new FutureTask<>(watch::next);
            Thread.ofVirtual().start(next);
            advanceUntil(next::isDone);
            assertThat(next.get().orElseThrow().getFirst().nodes())
                    .containsExactly(USERS.nodes().getFirst(), moved);
        }
    }

    /** Advances the clock in small steps, and only while the renewal and the watch both sleep. */
    private void advanceUntil(Eventually.Condition<InterruptedException> condition)
            throws InterruptedException {
        eventually(() -> {
            ticker.awaitSleepers(2);
            ticker.advance(Duration.ofMillis(100));
            return condition.holds();
        });
    }

    @Test
    void malformedAndUnrelatedFilesAreIgnored() throws IOException {
        Files.writeString(tempDir.resolve("usersvc@b.node"), "half a");
        Files.writeString(tempDir.resolve("usersvc@c.node"), "id=c\\u00zz");
        Files.writeString(tempDir.resolve("README"), "nodes are here");
        var registry = open(tempDir, ticker);
        registry.register(USERS);
        assertThat(registry.lookup("usersvc")).containsExactly(USERS);
    }

    @Test
    void namesMayContainCharactersThatFileNamesCannot() {
        var service = Service.of("../a@b", List.of(new Node("c/d", "http://h", Map.of())));
        var registry = open(tempDir, ticker);
        registry.register(service);
        assertThat(registry.list()).containsExactly("../a@b");
        assertThat(registry.lookup("../a@b")).containsExactly(service);
    }

    @Test
    void theServiceLoaderFindsThePlugin() {
        var names = ServiceLoader.load(Plugin.class).stream().map(each -> each.get().name());
        assertThat(names).contains("folder");
    }

    @Test
    void theFolderIsASettingOfItsOwnOrTheAddressOfTheRegistry() {
        var plugin = new FolderPlugin();
        assertThatThrownBy(() -> plugin.open(Settings.none()))
                .hasMessage("GDD_FOLDER_PATH is empty, but must name the folder");
        var settings =
                Settings.load(
                        new String[0],
                        Map.of("MICRO_REGISTRY_ADDRESS", tempDir.toString()),
                        tempDir);
        try (var registry = plugin.open(settings)) {
            registry.register(USERS);
            assertThat(tempDir.resolve("usersvc@a.node")).exists();
        }
    }
}
