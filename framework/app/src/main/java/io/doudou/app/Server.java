package io.doudou.app;

import io.doudou.app.feature.Feature;
import io.doudou.app.feature.ServerPlan;
import io.doudou.figure.Metric;
import io.doudou.http.HttpOptions;
import io.doudou.http.Invocation;
import io.doudou.http.Route;
import io.doudou.http.client.Client;
import io.doudou.http.client.Clients;
import io.doudou.http.dispatch.AbandonedMethods;
import io.doudou.http.overload.LoadShedding;
import io.doudou.http.server.Listening;
import io.doudou.http.server.ServerParts;
import io.doudou.http.socket.Watchdog;
import io.doudou.process.StopStep;
import io.doudou.time.Ticker;
import io.doudou.transport.Transport;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Serves requests: on the ports, over a transport, and from callers in this process. */
final class Server implements Feature {

    private static final Logger LOG = System.getLogger(Application.class.getName());

    /** The last part of the stop delay, in which each response closes its connection. */
    private static final Duration DRAIN_TIME = Duration.ofSeconds(1);

    private final Function<ServerPlan, ServerSetup> setup;
    private final CallCredentials credentials;
    private final Ticker ticker;
    private final Watchdog watchdog;
    private final Map<String, Client> clients = new ConcurrentHashMap<>();
    private final Map<String, Set<String>> procedures = new ConcurrentHashMap<>();

    private volatile @Nullable Open open;
    private volatile Duration graceTimeout = Duration.ZERO;

    /**
     * A server that accepts requests.
     *
     * @param pagesAddress that of the management pages; empty without a port for people
     * @param routes those on the main port
     */
    record Open(
            Listening port,
            String pagesAddress,
            Optional<Transport.Arrivals> arrivals,
            AnnouncedAddress address,
            List<Route> routes,
            ServerParts parts,
            LoadShedding shedding) {}

    Server(Function<ServerPlan, ServerSetup> setup, CallCredentials credentials, Ticker ticker) {
        this.setup = setup;
        this.credentials = credentials;
        this.ticker = ticker;
        this.watchdog = new Watchdog(ticker);
    }

    @Override
    public void start(ServerPlan plan) {
        graceTimeout = plan.settings().get(HttpOptions.GRACE_TIMEOUT);
        open = setup.apply(plan).open();
        var bytesMax = Clients.limits(plan.settings()).responseBytesMax();
        for (var routes : plan.services()) {
            var name = routes.service();
            var served = procedures.computeIfAbsent(name, _ -> ConcurrentHashMap.newKeySet());
            for (var route : routes.list()) {
                route.procedure().ifPresent(each -> served.add(each.name()));
            }
            if (Clients.fixedAddresses(name, plan.settings()).isEmpty()) {
                clients.put(
                        name,
                        new InProcessClient(
                                open.parts(), name, credentials, bytesMax, watchdog, ticker));
            }
        }
    }

    @Override
    public void report(ServerPlan plan) {
        if (!open().pagesAddress().isEmpty()) {
            plan.pageReports().forEach(report -> report.accept(open().pagesAddress()));
        }
    }

    boolean hasStarted() {
        return open != null;
    }

    Open open() {
        if (open == null) {
            throw new IllegalStateException("the application was not started");
        }
        return open;
    }

    /** The client for calls that stay in the process; null if those of the service do not. */
    @Nullable Client client(String service) {
        return clients.get(service);
    }

    /**
     * Whether a call is for another program that serves a part of the same {@code .proto} package.
     */
    boolean isServedElsewhere(String service, Invocation call) {
        return !procedures.getOrDefault(service, Set.of()).contains(call.procedure())
                && call.shapes().get().isFromProto();
    }

    /** Serves during the stop delay. The last responses close their connections cleanly. */
    void keepServing(Duration delay) throws InterruptedException {
        if (delay.isPositive()) {
            var drain =
                    delay.dividedBy(2).compareTo(DRAIN_TIME) < 0 ? delay.dividedBy(2) : DRAIN_TIME;
            LOG.log(
                    Level.INFO,
                    "stopping; requests are accepted for another {0} ms",
                    delay.toMillis());
            ticker.sleep(delay.minus(drain));
            open().port().retire();
            ticker.sleep(drain);
        }
    }

    @Override
    public void stop(Duration grace) {
        var server = open;
        if (server != null) {
            StopStep.run("cannot wait for requests to finish", () -> drain(server, grace));
            StopStep.run(
                    "cannot close the transport",
                    () -> server.arrivals().ifPresent(Transport.Arrivals::close));
            StopStep.run("cannot close the server", server.port()::close);
            abandoned(server).close();
        }
        watchdog.close();
    }

    private void drain(Open server, Duration grace) throws InterruptedException {
        var endNanos = ticker.nanos() + grace.toNanos();
        var callsDrained = server.arrivals().isEmpty() || server.arrivals().get().drain(grace);
        var portDrained = server.port().drain(until(endNanos));
        if (!abandoned(server).awaitEnd(until(endNanos)) || !portDrained || !callsDrained) {
            LOG.log(
                    Level.WARNING,
                    "requests were still running after {0} ms and were cancelled",
                    graceTimeout.toMillis());
        }
    }

    private Duration until(long endNanos) {
        return Duration.ofNanos(Math.max(0, endNanos - ticker.nanos()));
    }

    private static AbandonedMethods abandoned(Open server) {
        return server.parts().dispatcher().completion().abandoned();
    }

    @Override
    public List<Metric> currentMetrics() {
        return open == null ? List.of() : open.shedding().metrics();
    }
}
