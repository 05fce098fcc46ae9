package io.doudou.app;

import io.doudou.call.Attribution;
import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.http.Attempt;
import io.doudou.http.Outgoing;
import io.doudou.http.TenantCheck;
import io.doudou.http.client.CallFilters;
import io.doudou.http.client.Client;
import io.doudou.http.client.Clients;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.socket.TimeLimit;
import io.doudou.registry.Node;
import io.doudou.registry.Service;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Calls a service of another application in a test. The caller's filters decide which credentials
 * it sends, and the service sees only the caller that these prove, as it would over the network.
 *
 * @param target dispatches in the other application
 * @param isAsProduction false for earlier defaults, with which every caller is passed on
 */
record NeighbourClient(
        String service,
        Client target,
        CallCredentials credentials,
        CallFilters filters,
        boolean isAsProduction)
        implements Client {

    /**
     * Stands for the token of a caller that a test has made up, and is passed on where a token is.
     */
    private static final String TEST_TOKEN = "Test caller";

    private static final String AUTHORIZATION = "Authorization";

    /** Gives a token to a caller that a test has made up. The tenant of the work stays. */
    static CallScope withTestToken(CallScope scope) {
        var caller = scope.caller();
        return caller.isKnown() && caller.authorization().isEmpty()
                ? Attribution.of(scope).in(scope.with(caller.withAuthorization(TEST_TOKEN)))
                : scope;
    }

    @Override
    public NodeResponse send(Outgoing request, TimeLimit limit, NodeResponse.Shape shape) {
        var caller = credentials.caller();
        var attempt =
                new Attempt(
                        service,
                        new Node(service, service + " in this process", Map.of()),
                        1,
                        request.withHeaders(request.headers().copy()));
        if (isAsProduction) {
            return filters.runInProcess(attempt, sent -> arrive(caller, sent, limit, shape));
        }
        if (!credentials.actsAsProgram(caller, service)) {
            return target.send(request, limit, shape);
        }
        var responses = new ArrayList<NodeResponse>(1);
        credentials.withServiceLogin(
                attempt,
                () -> {
                    responses.add(target.send(attempt.request(), limit, shape));
                    attempt.answered(responses.getLast().status());
                });
        return responses.getLast();
    }

    /**
     * The same with the retries, circuit breakers and time limits of production.
     *
     * @param registered tell which methods take effect once, and so may be retried
     */
    Client through(Clients clients, List<Service> registered) {
        var metadata =
                registered.stream()
                        .filter(it -> registered.size() == 1 || it.name().equals(service))
                        .flatMap(it -> it.nodes().stream())
                        .map(Node::metadata)
                        .findFirst()
                        .orElse(Map.of());
        return clients.inProcess(
                service,
                metadata,
                (request, limit, shape) -> arrive(credentials.caller(), request, limit, shape));
    }

    /** A program without a login has no tokens, so its test may name any caller. */
    private NodeResponse arrive(
            Caller caller, Outgoing request, TimeLimit limit, NodeResponse.Shape shape) {
        var headers = request.headers().copy();
        boolean hasTestToken = TEST_TOKEN.equals(headers.get(AUTHORIZATION));
        if (hasTestToken) {
            headers.remove(AUTHORIZATION);
        }
        // In production the program has a login, whose filter names the tenant.
        var tenant = Attribution.of(CallScope.current()).sentTenant();
        tenant.ifPresent(it -> headers.set(Attribution.TENANT_HEADER, it.id()));
        var seen =
                caller.isKnown() && (hasTestToken || !credentials.hasLogin())
                        ? caller
                        : Caller.UNKNOWN;
        if (seen.isKnown()) {
            credentials.checkTenant(service, request);
        }
        // A service without a login of its own in the test would not compare them.
        if (tenant.isPresent() && seen.tenant().isPresent() && !tenant.equals(seen.tenant())) {
            throw TenantCheck.denied();
        }
        return Attribution.of(seen)
                .in(CallScope.current().with(seen))
                .call(() -> target.send(request.withHeaders(headers), limit, shape));
    }
}
