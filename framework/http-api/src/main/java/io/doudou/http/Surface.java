package io.doudou.http;

import io.doudou.api.Spi;
import io.doudou.broker.StoredQueue;
import io.doudou.broker.Subscription;
import io.doudou.figure.Figure;
import io.doudou.health.Check;
import io.doudou.health.LifecycleState;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.registry.Roster;
import io.doudou.registry.Service;
import io.doudou.task.WorkerStatus;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A management extension: pages and endpoints that are added to the server beside the user's
 * routes, such as those of the module {@code management}. Found through {@link
 * java.util.ServiceLoader}.
 */
@Spi
public interface Surface {

    /** The options that this extension reads, for the check of unknown names. */
    List<Option<?>> options();

    /**
     * The routes and filters to add; asked once at start.
     *
     * @param application the application that the extension belongs to
     */
    Mount mount(Mounted application);

    /**
     * The routes and filters of a management extension.
     *
     * @param routes below the root path, after the user's own in the route table
     * @param around creates the outermost filter of each route, the extension's own included. It
     *     sees faults, but not the server's earlier refusals, such as of a wrong media type
     * @param port a separate port for the routes; empty: they are on the port of the services
     */
    record Mount(List<Route> routes, Function<Route, Filter> around, Optional<OwnPort> port) {

        /** The marker for no filter; servers skip it. */
        public static final Filter NO_FILTER = (request, next) -> next.handle(request);

        /** Adds nothing, and costs requests nothing. */
        public static final Mount NOTHING = new Mount(List.of(), route -> NO_FILTER);

        /** Routes on the port of the services. */
        public Mount(List<Route> routes, Function<Route, Filter> around) {
            this(routes, around, Optional.empty());
        }
    }

    /**
     * A separate port for the routes of a management extension.
     *
     * @param option the setting with the number of the port
     * @param shared those of the routes that are on the port of the services, too
     */
    record OwnPort(Option<Integer> option, Set<Route> shared) {}

    /**
     * A subscription of the application.
     *
     * @param queue empty for a subscription that gets every message
     * @param isShared whether other programs may add to its dead letters: it has no queue, and the
     *     broker keeps the dead letters of all such subscriptions of a topic together
     */
    record Subscribed(Subscription subscription, Optional<String> queue, boolean isShared) {}

    /** Runs the critical health checks of an application. */
    @FunctionalInterface
    interface CriticalChecks {

        /** The names of those that fail; returns within a second. */
        List<String> failing() throws InterruptedException;
    }

    /** The view of the application that a management extension gets. */
    interface Mounted {

        /** The settings of the application. */
        Settings settings();

        /** Every option that some part of the application reads. */
        List<Option<?>> options();

        /** The services of the application, in the order in which they were added. */
        List<Routes> services();

        /** The registry view: all nodes and metrics that the registry shows to operators. */
        Roster roster();

        /** The services as this node has registered them; none before it has started. */
        default List<Service> announced() {
            return List.of();
        }

        /** Whether the application is {@link LifecycleState#READY}. */
        boolean ready();

        /** The state of the application. */
        default LifecycleState state() {
            return ready() ? LifecycleState.READY : LifecycleState.DRAINING;
        }

        /** Explains the state to an operator; empty when it is ready. */
        default Optional<String> whyNotReady() {
            return Optional.empty();
        }

        /** Whether the stop has begun, which an operator's drain does not imply. */
        default boolean isStopping() {
            return !ready();
        }

        /**
         * Drains the node without stopping it, or ends that.
         *
         * @return false if the registry could not be told yet
         */
        default boolean drain(boolean isDrained) {
            throw new UnsupportedOperationException("this application cannot be drained");
        }

        /** Makes the node's entry in the registry follow these checks. Called while mounting. */
        default void follow(CriticalChecks checks) {}

        /**
         * Adds to the output of the start. Called while mounting.
         *
         * @param report gets the address of the management pages on this machine
         */
        default void reportAtStart(Consumer<String> report) {}

        /** The recorder of the console; empty if nothing is recorded. */
        default Optional<NodeRecorder> recording() {
            return Optional.empty();
        }

        /** The health checks of the program, in the order in which they were added. */
        default List<Check> checks() {
            return List.of();
        }

        /**
         * Runs one of the checks on this thread, without its time limit.
         *
         * @throws Exception what the check throws
         */
        default void look(Check check) throws Exception {
            throw new IllegalArgumentException("there is no check \"" + check.name() + "\"");
        }

        /** The metrics of resources (such as a database), jobs and access control. */
        default List<Figure> figures() {
            return List.of();
        }

        /** The sources of more metrics, in the text format of Prometheus. */
        default List<Supplier<String>> libraryMetrics() {
            return List.of();
        }

        /** The state of the background work of registry, broker, clients, resources and jobs. */
        default List<WorkerStatus> workers() {
            return List.of();
        }

        /** The subscriptions that are open, in the order in which they were added. */
        default List<Subscribed> subscriptions() {
            return List.of();
        }

        /** The queues that the application's outboxes keep. May block. */
        default List<StoredQueue> storedQueues() {
            return List.of();
        }

        /** Whether the broker may keep messages in queues without members that it cannot list. */
        default boolean hidesAbandonedQueues() {
            return false;
        }

        /**
         * The authentication schemes; empty if no login is configured. If no authenticator
         * describes itself, one scheme with an empty document.
         */
        default List<LoginScheme> logins() {
            return List.of();
        }

        /** The log levels; empty if they cannot be changed. */
        default Optional<LogLevels> logLevels() {
            return Optional.empty();
        }

        /** Whether live reload is on, which happens in development only. */
        default boolean live() {
            return false;
        }

        /** The compiler error that keeps live reload from applying the latest sources. */
        default Optional<String> problem() {
            return Optional.empty();
        }
    }
}
