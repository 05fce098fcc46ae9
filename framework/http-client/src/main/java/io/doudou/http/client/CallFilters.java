package io.doudou.http.client;

import io.doudou.http.Attempt;
import io.doudou.http.CallFilter;
import io.doudou.http.Outgoing;
import io.doudou.http.Tracing;
import io.doudou.http.socket.NodeResponse;
import io.doudou.registry.Node;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/**
 * The filters around each attempt of an application's calls: the one that records its span, if
 * calls are traced, and those of the user.
 */
public final class CallFilters {

    private final List<CallFilter> list = new CopyOnWriteArrayList<>();
    private volatile @Nullable Tracing tracing;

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
            Function<Outgoing, NodeResponse> send) {
        var recorder = tracing;
        if (recorder == null && list.isEmpty()) {
            return send.apply(request);
        }
        var attempt = new Attempt(service, node, number, request);
        var chain = new Chain(attempt, send);
        return recorder == null
                ? chain.run()
                : TracedAttempt.run(recorder, attempt, false, chain::run);
    }

    /** Makes an attempt of a gateway: it is traced, but passes no filter of the program. */
    NodeResponse relay(
            String service,
            Node node,
            int number,
            Outgoing request,
            Function<Outgoing, NodeResponse> send) {
        var recorder = tracing;
        if (recorder == null) {
            return send.apply(request);
        }
        var attempt = new Attempt(service, node, number, request);
        return TracedAttempt.run(recorder, attempt, true, () -> send.apply(attempt.request()));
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
                var received = send.apply(attempt.request());
                attempt.answered(received.status());
                response = received;
            }
        }
    }
}
