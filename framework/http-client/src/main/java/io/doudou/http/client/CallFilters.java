package io.doudou.http.client;

import io.doudou.fault.ServiceException;
import io.doudou.http.Attempt;
import io.doudou.http.CallFilter;
import io.doudou.http.NodeRecorder;
import io.doudou.http.Outgoing;
import io.doudou.http.Tracing;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.socket.RelayedProtocol;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * The filters around each attempt of an application's calls: the one that records its span, if
 * calls are traced, and those of the user.
 */
public final class CallFilters {

    private final List<CallFilter> list = new CopyOnWriteArrayList<>();
    private final TraceStart traceStart;
    private final CertificateLogin certificate;
    private volatile @Nullable Tracing tracing;

    CallFilters(TraceStart traceStart, CertificateLogin certificate) {
        this.traceStart = traceStart;
        this.certificate = certificate;
    }

    /**
     * Limits the threads without a caller on which the client certificate logs in. By default it
     * does on all, as in a program that has no callers.
     */
    public void limitCertificateTo(BooleanSupplier isOwnThread) {
        certificate.limitTo(isOwnThread);
    }

    /** Adds a filter inside of the present ones. */
    public void add(CallFilter filter) {
        list.add(filter);
    }

    /** Records a span for each attempt from now on. */
    public void trace(Tracing recorder) {
        tracing = recorder;
    }

    /**
     * Makes an attempt through all filters.
     *
     * @param number 1 for the first of a call
     */
    NodeResponse run(
            String service,
            Node node,
            int number,
            Outgoing request,
            Function<Outgoing, NodeResponse> transport) {
        var send = certificate.ofCall(service, transport);
        var recorder = tracing;
        if (recorder == null && list.isEmpty()) {
            return send.apply(traceStart.applyTo(request));
        }
        var attempt = new Attempt(service, node, number, request);
        if (recorder != null && list.isEmpty()) {
            return TracedAttempt.run(
                    recorder, attempt, null, each -> send.apply(traceStart.applyTo(each)));
        }
        var chain = new Chain(attempt, send);
        return recorder == null
                ? chain.run()
                : TracedAttempt.run(recorder, attempt, null, _ -> chain.run());
    }

    /** Makes the only attempt of a call to another application of this process. */
    public NodeResponse runInProcess(Attempt attempt, Function<Outgoing, NodeResponse> send) {
        return new Chain(attempt, send).run();
    }

    /** Makes an attempt of a gateway: it is traced, but passes no filter of the program. */
    NodeResponse relay(
            String service,
            Node node,
            int number,
            Outgoing request,
            RelayedProtocol protocol,
            Function<Outgoing, NodeResponse> transport) {
        var send = certificate.ofRelay(service, transport);
        var recorder = tracing;
        if (recorder == null) {
            return send.apply(traceStart.applyTo(request));
        }
        var attempt = new Attempt(service, node, number, request);
        return TracedAttempt.run(
                recorder, attempt, protocol, each -> send.apply(traceStart.applyTo(each)));
    }

    /** Records a call that failed without an attempt, as when its service has no node. */
    void recordUnsent(String service, Outgoing request, ServiceException failure) {
        if (tracing instanceof NodeRecorder recorder) {
            try (var span = recorder.beginInProcess(service, request.name())) {
                span.failed(failure);
            }
        }
    }

    /** Records that the registry has changed the nodes of a service. */
    void recordNodes(List<Service> before, List<Service> now, Registry registry) {
        if (tracing instanceof NodeRecorder recorder) {
            recorder.noteNodes(before, now, registry);
        }
    }

    /** One attempt on its way through the filters. */
    private final class Chain {
        private final Attempt attempt;
        private final Function<Outgoing, NodeResponse> send;
        private @Nullable NodeResponse response;

        Chain(Attempt attempt, Function<Outgoing, NodeResponse> send) {
            this.attempt = attempt;
            this.send = send;
        }

        NodeResponse run() {
            step(0);
            if (response == null) {
                throw new IllegalStateException("a call filter has not run the attempt");
            }
            return response;
        }

        private void step(int index) {
            if (index < list.size()) {
                list.get(index).around(attempt, () -> step(index + 1));
            } else {
                var received = send.apply(traceStart.applyTo(attempt.request()));
                attempt.answered(received.status());
                response = received;
            }
        }
    }
}
