package io.doudou.http;

import io.doudou.codec.tree.Json;
import io.doudou.contract.Attribute;
import io.doudou.contract.Contract;
import io.doudou.contract.RequestValues;
import io.doudou.http.text.MeantRoute;
import io.doudou.http.text.NeededValue;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Refuses a typed client's call that sets a value which this version of the method lacks. The
 * response says that nothing was run, so the client goes to another node whatever the verb is. The
 * contract of the interface is read at the first such call. Thread-safe.
 */
final class KnownValues {

    private final Class<?> service;

    /** By verb and path. Two threads may both read it, with the same result. */
    private volatile @Nullable Map<String, RequestValues> byRoute;

    KnownValues(Class<?> service) {
        this.service = service;
    }

    Route addTo(Route route) {
        var handler = route.handler();
        return route.with(request -> {
            var needs = request.headers().first(NeededValue.HEADER);
            var lacking =
                    needs.isEmpty() ? Optional.<NeededValue>empty() : lacking(route, needs.get());
            return lacking.isEmpty() ? handler.handle(request) : refusal(route, lacking.get());
        });
    }

    /** Routes without a contract were not generated, and nothing is known of them. */
    private Optional<NeededValue> lacking(Route route, String needs) throws IOException {
        var known = byRoute().get(route.method() + " " + route.path());
        return known == null
                ? Optional.empty()
                : Stream.of(needs.split(",", -1))
                        .flatMap(entry -> NeededValue.parse(entry).stream())
                        .filter(each -> known.count(each.name()) < each.count())
                        .findFirst();
    }

    private Map<String, RequestValues> byRoute() throws IOException {
        var known = byRoute;
        if (known == null) {
            known = read();
            byRoute = known;
        }
        return known;
    }

    private Map<String, RequestValues> read() throws IOException {
        var known = new HashMap<String, RequestValues>();
        try (var in = service.getResourceAsStream("/" + Contract.FOLDER + service.getName())) {
            var contract =
                    in == null
                            ? Contract.EMPTY
                            : Contract.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            for (var section : contract.sections()) {
                section.operations()
                        .forEach(each ->
                                known.put(
                                        each.get(Attribute.ROUTE),
                                        RequestValues.of(section, each)));
            }
        }
        return known;
    }

    private static Response refusal(Route route, NeededValue value) {
        var detail =
                "This node's version of %s lacks the value '%s', so it has not run the call. Deploy the service before its callers set that value."
                        .formatted(route.name(), value.name());
        var problem =
                Json.object()
                        .put("title", "Not Found")
                        .put("status", 404)
                        .put("code", "route.unknown")
                        .put("detail", detail);
        return Response.of(
                        404,
                        "application/problem+json",
                        problem.compact().getBytes(StandardCharsets.UTF_8))
                .with(MeantRoute.HEADER, MeantRoute.MISSING);
    }
}
