package io.doudou.http;

import io.doudou.api.Internal;
import io.doudou.broker.Receiver;
import io.doudou.call.RecordedStep;
import io.doudou.job.Job;
import io.doudou.option.Settings;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.time.Ticker;

import java.util.List;
import java.util.Optional;

/**
 * Records what an application does, for its console. As a {@link Tracing}, it also passes all work
 * on to the tracing that exports spans. Thread-safe.
 *
 * <p>The thread that sets up the application tells it what the program declares. Its call stack
 * shows which service a client, a publisher or a job belongs to.
 */
@Internal
public interface NodeRecorder extends Tracing {

    /** A management extension that has a recorder. */
    @Internal
    interface Source {

        /** A new recorder; empty if the settings switch it off. */
        Optional<NodeRecorder> recorder(Settings settings, Ticker ticker);
    }

    /** The view of an application that may have a recorder. */
    @Internal
    interface Holder {

        /** Empty if nothing is recorded. */
        Optional<NodeRecorder> recorder();
    }

    /** Passes all work on to this tracing from now on, in place of an earlier one. */
    void exportTo(Tracing exporter);

    /** Notes that the program serves a service. */
    void noteService(String name);

    /** Notes that the program has a client of a service. */
    void noteClient(String service);

    /** Notes that the program has a publisher. */
    void notePublisher(String topic);

    /** Has no effect: the queue of a subscription says which service it belongs to. */
    void noteReceiver(Receiver receiver);

    /** Returns a copy of a job whose runs are recorded. */
    Job recorded(Job job);

    /**
     * Ends the declarations.
     *
     * @param name the setting that names the program or its only service; may be empty
     */
    void start(List<Routes> services, String name);

    /** The tracing of the requests of a route. */
    Tracing requests(Route route);

    /** The tracing of the deliveries of a subscription. */
    Tracing deliveries(String topic, Optional<String> queue, Receiver receiver);

    /**
     * Begins the span of a call that stays in the process, or finds no node. It is not exported.
     */
    Span beginInProcess(String service, String method);

    /** Notes how the nodes of a called service have changed; the registry knows why they left. */
    default void noteNodes(List<Service> before, List<Service> now, Registry registry) {}

    /** The step that takes the warnings outside of requests, deliveries and jobs. */
    default Optional<RecordedStep> background() {
        return Optional.empty();
    }
}
