package io.doudou.app.feature;

import io.doudou.http.Filter;
import io.doudou.http.HttpOptions;
import io.doudou.http.LoginScheme;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.Tracing;
import io.doudou.http.client.Clients;
import io.doudou.http.dispatch.Admission;
import io.doudou.http.loop.Engine;
import io.doudou.http.memory.MemoryBudget;
import io.doudou.http.server.Listening;
import io.doudou.http.server.ServerParts;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.registry.Registry;
import io.doudou.time.Ticker;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The description of an application's server: the program's declarations, to which each feature
 * adds its own. One thread changes it, before the port opens.
 */
public final class ServerPlan {

    private final Settings settings;
    private final Network network;
    private final List<Routes> declared;
    private final List<Filter> filters;
    private final List<Function<Route, Filter>> outerFilters = new ArrayList<>();
    private final List<Route> managementRoutes = new ArrayList<>();
    private final Map<Option<Integer>, List<Route>> managementPorts = new LinkedHashMap<>();

    private final List<Consumer<String>> pageReports = new ArrayList<>();
    private List<Routes> services;
    private Admission admission = Admission.open();
    private List<LoginScheme> logins = List.of();
    private Function<Route, Optional<Tracing>> tracing = _ -> Optional.empty();
    private Optional<PortRole> forwarding = Optional.empty();
    private Optional<LentPort> lentPort = Optional.empty();
    private Optional<MemoryBudget> sharedMemory = Optional.empty();
    private boolean receivesEvents;
    private boolean staysRegistered;
    private boolean isCold;
    private boolean staysInProcess;

    /** The means by which the application reaches other nodes. */
    public record Network(Registry registry, Engine engine, Clients clients, Ticker ticker) {}

    /** A port that outlives the application. */
    @FunctionalInterface
    public interface LentPort {
        Listening attach(ServerParts server, Option<Integer> port) throws IOException;
    }

    public ServerPlan(
            Settings settings, Network network, List<Routes> declared, List<Filter> filters) {
        this.settings = settings;
        this.network = network;
        this.declared = List.copyOf(declared);
        this.filters = List.copyOf(filters);
        this.services = this.declared;
    }

    public Settings settings() {
        return settings;
    }

    public Network network() {
        return network;
    }

    /** The services as the program has declared them. */
    public List<Routes> declared() {
        return declared;
    }

    /** The services with the changes of features, such as the default access rule. */
    public List<Routes> services() {
        return services;
    }

    public void changeServices(UnaryOperator<Routes> change) {
        services = services.stream().map(change).toList();
    }

    /** The program's filters. */
    public List<Filter> filters() {
        return filters;
    }

    /** The filters outside of the built-in ones, the outermost first. Features add to the list. */
    public List<Function<Route, Filter>> outerFilters() {
        return outerFilters;
    }

    /** The routes on the main port that belong to no service. Features add to the list. */
    public List<Route> managementRoutes() {
        return managementRoutes;
    }

    /** The routes of further ports, by the option that names the port. Features add to the map. */
    public Map<Option<Integer>, List<Route>> managementPorts() {
        return managementPorts;
    }

    /** Each is told the address of the management pages, for the output of the start. */
    public List<Consumer<String>> pageReports() {
        return pageReports;
    }

    public void admit(Admission rules, List<LoginScheme> schemes) {
        admission = rules;
        logins = schemes;
    }

    public Admission admission() {
        return admission;
    }

    /** Empty if callers cannot log in. */
    public List<LoginScheme> logins() {
        return logins;
    }

    public void trace(Function<Route, Optional<Tracing>> byRoute) {
        tracing = byRoute;
    }

    public Function<Route, Optional<Tracing>> tracing() {
        return tracing;
    }

    /** Gives the main port to a role that passes requests on to any service. */
    public void forward(PortRole role) {
        forwarding = Optional.of(role);
    }

    public Optional<PortRole> forwarding() {
        return forwarding;
    }

    /** Puts all routes on this port, so that the application opens none. */
    public void lend(LentPort port) {
        lentPort = Optional.of(port);
    }

    public Optional<LentPort> lentPort() {
        return lentPort;
    }

    /** Leaves the services in the registry at the stop, for a successor on the same port. */
    public void stayRegistered() {
        staysRegistered = true;
    }

    public boolean staysRegistered() {
        return staysRegistered;
    }

    /** Counts the memory for clients together with that of the other servers of the process. */
    public void shareMemory(MemoryBudget budget) {
        sharedMemory = Optional.of(budget);
    }

    public Optional<MemoryBudget> sharedMemory() {
        return sharedMemory;
    }

    /** Serves only the programs of this process; the port has nothing but the management pages. */
    public void stayInProcess() {
        staysInProcess = true;
    }

    public boolean staysInProcess() {
        return staysInProcess;
    }

    /** Notes that the JVM is new, and may get production's load at once. */
    public void markCold() {
        isCold = true;
    }

    public boolean isCold() {
        return isCold;
    }

    /** Notes that events must arrive on the main port. */
    public void receiveEvents() {
        receivesEvents = true;
    }

    public boolean receivesEvents() {
        return receivesEvents;
    }

    /**
     * How long a stopping node accepts requests: not at all without services or a port of its own.
     */
    public Duration stopDelay() {
        return declared.isEmpty() || lentPort.isPresent()
                ? Duration.ZERO
                : settings.get(HttpOptions.STOP_DELAY);
    }

    /** The longest time that a graceful stop takes. */
    public Duration stopLimit() {
        return stopDelay().plus(settings.get(HttpOptions.GRACE_TIMEOUT));
    }
}
