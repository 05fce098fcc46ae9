package io.doudou.app;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Broker;
import io.doudou.broker.Listeners;
import io.doudou.broker.Subscription;
import io.doudou.health.Resource;
import io.doudou.http.HttpOptions;
import io.doudou.http.Routes;
import io.doudou.job.Job;
import io.doudou.job.Schedule;
import io.doudou.option.Settings;
import io.doudou.plugin.BrokerPlugin;
import io.doudou.plugin.RegistryPlugin;
import io.doudou.registry.Registry;
import io.doudou.testkit.ManualTicker;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

/** The order in which an application starts and stops its parts, as those parts see it. */
class LifecycleOrderTest {

    private static final Set<String> STEPS = Set.of("register", "deregister", "subscribe", "close");

    private final List<String> steps = new CopyOnWriteArrayList<>();
    private final ManualTicker clock = new ManualTicker();
    private final CountDownLatch jobRuns = new CountDownLatch(1);
    @AutoClose private final Application application = application();

    @Test
    void thePortOpensFirstAndResourcesCloseLast() throws Exception {
        application.use(noting("database", Resource.class, () -> {}));
        application.use(new Outbox());
        application
                .job(Job.of("slow", Schedule.every(Duration.ofHours(1)), this::work).by(clock))
                .subscribe(Listeners.none().on("orders", _ -> {}))
                .beforeStop(() -> note("first action"))
                .beforeStop(() -> note("second action"))
                .serve(Routes.of("shop", LifecycleOrderTest.class))
                .start();
        clock.awaitSleepers(1);
        clock.advance(Duration.ofHours(1));
        jobRuns.await();
        application.close();

        assertThat(steps)
                .containsExactly(
                        "registry.register, port open",
                        "broker.subscribe, port open",
                        // Only now does the node announce that it serves.
                        "registry.register, port open",
                        "job runs, port open",
                        "first action, port open",
                        "second action, port open",
                        "registry.deregister, port open",
                        "subscription.close, port open",
                        "job ends",
                        "outbox.flush",
                        "broker.close",
                        "registry.close",
                        "outbox.close",
                        "database.close");
    }

    @Test
    void anApplicationThatNeverStartedClosesItsPartsOnce() {
        application.use(new Outbox());
        application.beforeStop(() -> note("action")).close();
        application.close();

        assertThat(steps)
                .containsExactly(
                        "action", "outbox.flush", "broker.close", "registry.close", "outbox.close");
    }

    private void work() throws Exception {
        note("job runs");
        jobRuns.countDown();
        eventually(() -> !isPortOpen());
        note("job ends");
    }

    private Application application() {
        var settings =
                Local.settings(Map.of("GDD_REGISTRY", "noted", "GDD_BROKER", "noted"))
                        .with(HttpOptions.GRACE_TIMEOUT, Duration.ofMinutes(1));
        var plugins =
                new Plugins(
                        ManagementExtensions.find(),
                        new PluginSearch(List.of(new NotedRegistry(), new NotedBroker()), false),
                        Optional.empty(),
                        List.of(),
                        List.of());
        return Application.open(settings, plugins, Launch.silent(settings), null, Ticker.system());
    }

    /** Passes every call on to the real part, and notes those of its life cycle. */
    private <T> T noting(String name, Class<T> type, T real) {
        InvocationHandler handler =
                (_, method, arguments) -> {
                    if (STEPS.contains(method.getName())) {
                        note(name + "." + method.getName());
                    }
                    var result = method.invoke(real, arguments);
                    return result instanceof Subscription subscription
                            ? noting("subscription", Subscription.class, subscription)
                            : result;
                };
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private void note(String step) {
        steps.add(isPortOpen() ? step + ", port open" : step);
    }

    private boolean isPortOpen() {
        var host = InetAddress.getLoopbackAddress();
        try (var _ = new Socket(host, URI.create(application.address()).getPort())) {
            return true;
        } catch (IOException | IllegalStateException closed) {
            return false;
        }
    }

    private final class Outbox implements Resource {

        @Override
        public void flush() {
            note("outbox.flush");
        }

        @Override
        public void close() {
            note("outbox.close");
        }
    }

    private final class NotedRegistry implements RegistryPlugin {

        @Override
        public String name() {
            return "noted";
        }

        @Override
        public Registry open(Settings settings) {
            return noting("registry", Registry.class, Registry.inMemory());
        }
    }

    private final class NotedBroker implements BrokerPlugin {

        @Override
        public String name() {
            return "noted";
        }

        @Override
        public Broker open(Settings settings) {
            return noting("broker", Broker.class, Broker.inMemory(Ticker.system(), new Random(1)));
        }
    }
}
