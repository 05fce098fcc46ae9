package io.doudou.http.client;

import io.doudou.fault.ServiceException;
import io.doudou.http.ItemBody;
import io.doudou.http.Outgoing;
import io.doudou.http.retry.RetryRules;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.socket.TimeLimit;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * A load-balancing client of one service. Thread-safe.
 *
 * <p>A call goes through steps, each of which wraps the next: {@link RetryStep}, {@link
 * ChoiceStep}, {@link BreakerStep}, {@link RecordStep} and {@link SendStep}. They ask the {@link
 * CallStrategy} wherever a gateway differs from a typed client.
 */
final class BalancedClient implements Client, AutoCloseable {

    private final Peers peers;
    private final CalledMethods methods;
    private final RetryStep steps;
    private final CallFilters filters;
    private final RandomGenerator random;

    /**
     * Creates a client; connections are opened on demand.
     *
     * @param attemptTimeout the time limit of one attempt; zero: that of the call
     */
    BalancedClient(
            Peers peers,
            Balancing balancing,
            CallFilters filters,
            RetryRules rules,
            Duration attemptTimeout,
            Ticker ticker) {
        this.peers = peers;
        this.filters = filters;
        this.random = rules.random();
        peers.reportTo(filters);
        this.methods = new CalledMethods(peers, balancing, ticker);
        var send = new SendStep(filters, attemptTimeout, ticker);
        var slowStart =
                new SlowStart(balancing.avoidsSlowNodes(), balancing.ofSubset().get(), ticker);
        var record = new RecordStep(balancing.avoidsSlowNodes(), slowStart, ticker, send);
        this.steps =
                new RetryStep(rules, ticker, new ChoiceStep(slowStart, new BreakerStep(record)));
    }

    /** Returns successful responses; throws a failure, with earlier ones as suppressed. */
    @Override
    public NodeResponse send(Outgoing request, TimeLimit limit, NodeResponse.Shape shape) {
        return send(request, limit, new TypedCall(request, shape));
    }

    NodeResponse send(Outgoing request, TimeLimit limit, CallStrategy strategy) {
        var call =
                new BalancedCall(
                        request, limit, strategy, methods.of(request), steps.retriesMax(), random);
        try {
            return steps.run(call);
        } catch (ServiceException failure) {
            if (!call.isSent()) {
                filters.recordUnsent(peers.service(), request, failure);
            }
            throw failure;
        }
    }

    @Override
    public boolean awaitRetry(
            Outgoing request, TimeLimit limit, int retries, ServiceException failure) {
        // The values that a stream has sent are gone.
        return !(request.content() instanceof ItemBody)
                && !peers.isClosed()
                && steps.awaitRetry(
                        peers.service(),
                        limit,
                        retries,
                        new RetryRules.Failed(failure, request.idempotent()));
    }

    void closeIdle() {
        peers.closeIdle();
    }

    @Override
    public void close() {
        peers.close();
    }
}
