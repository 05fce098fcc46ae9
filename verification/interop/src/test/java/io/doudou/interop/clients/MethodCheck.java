package io.doudou.interop.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.interop.clients.ApiDocument.Parameter;
import io.doudou.interop.clients.Arguments.Inexpressible;
import io.doudou.interop.clients.RecordingServer.Response;
import io.doudou.service.Download;
import io.doudou.service.Reply;
import io.doudou.stream.Source;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** Calls one generated method with random arguments, and answers it with random responses. */
final class MethodCheck {

    /** The share of optional values that are set, in each call. */
    private static final List<Double> DENSITIES = List.of(0.0, 1.0, 0.8, 0.5, 0.5, 0.2);

    private static final String TEXT = "id,name\n7,Zoë\n";

    /** The status for operations whose document names no success. */
    private static final int NOT_FOUND = 404;

    private final DocumentCheck.Setup setup;
    private final ClientMethod method;
    private final RandomValues requests;
    private final RandomValues responses;
    private final Random random;
    private final Set<String> faults = new LinkedHashSet<>();

    MethodCheck(DocumentCheck.Setup setup, ClientMethod method, Random random) {
        this.setup = setup;
        this.method = method;
        this.random = random;
        this.requests = new RandomValues(setup.document(), setup.requests(), random);
        this.responses = new RandomValues(setup.document(), setup.responses(), random);
    }

    /** Makes the calls, and returns what was wrong or could not be checked. */
    Set<String> faults() throws ReflectiveOperationException, IOException {
        for (var density : DENSITIES) {
            for (var status : statuses()) {
                try {
                    call(density, status);
                } catch (Inexpressible problem) {
                    faults.add(problem.getMessage());
                }
            }
        }
        return faults;
    }

    private Set<Integer> statuses() {
        // Such a method returns the target of a redirect.
        if (method.annotations().getOrDefault("Status", "").startsWith("3")) {
            return Set.of(Integer.valueOf(method.annotations().get("Status")));
        }
        var successes = method.operation().responses().keySet();
        return successes.isEmpty() ? Set.of(NOT_FOUND) : successes;
    }

    private void call(double density, int status) throws ReflectiveOperationException, IOException {
        var given = new LinkedHashMap<Parameter, JsonNode>();
        var arguments = arguments(density, given);
        var response = response(status, density);
        setup.server().willSend(response);
        try {
            var result = method.java().invoke(method.client(), arguments);
            check(response, result).forEach(each -> faults.add("response " + status + each));
        } catch (InvocationTargetException failure) {
            if (status != NOT_FOUND || setup.server().request().isEmpty()) {
                faults.add("call with response " + status + ": " + failure.getCause());
            }
        }
        setup.server()
                .request()
                .ifPresent(request -> {
                    RequestCheck.faults(method.operation(), given, request, setup.requests())
                            .forEach(each -> faults.add("request: " + each));
                    checkAccept(request.header("Accept"), response);
                });
    }

    private @Nullable Object[] arguments(double density, Map<Parameter, JsonNode> given)
            throws ReflectiveOperationException {
        var values = new Arguments(setup.annotations(), setup.codecs());
        var arguments = new ArrayList<@Nullable Object>();
        for (var each : method.parameters()) {
            var type = method.java().getAnnotatedParameterTypes()[arguments.size()];
            var raw = method.java().getParameterTypes()[arguments.size()];
            boolean isBody = each.in().equals("body");
            var value =
                    isBody || each.isRequired() || random.nextDouble() < density
                            ? value(each, raw, density)
                            : Trees.JSON.missingNode();
            given.put(each, value);
            arguments.add(
                    value.isMissingNode() && raw == List.class
                            ? List.of()
                            : values.of(value, type, isBody ? "body" : each.name()));
        }
        return arguments.toArray();
    }

    private JsonNode value(Parameter parameter, Class<?> type, double density) {
        boolean isBody = parameter.in().equals("body");
        if (isBody && (!Trees.isJson(parameter.name()) || type == InputStream.class)) {
            return Trees.JSON.stringNode(TEXT);
        }
        var strings =
                parameter.in().matches("header|cookie") || parameter.separator().equals(" ")
                        ? RandomValues.TOKENS
                        : RandomValues.TEXTS;
        // Outside of JSON, an empty list and a null in a list have no form.
        for (int attempt = 0; attempt < 20; attempt++) {
            var value =
                    requests.valid(parameter.schema(), isBody ? density : 1, strings).orElse(null);
            if (value == null) {
                break;
            }
            if (isBody
                    || !value.isArray()
                    || (!value.isEmpty() && value.valueStream().noneMatch(JsonNode::isNull))) {
                return value;
            }
        }
        throw new Inexpressible(
                isBody ? "body" : parameter.name(), "not checked: found no valid value");
    }

    private Response response(int status, double density) {
        if (status >= 300) {
            return new Response(status, "", "");
        }
        var type = method.responseType(status);
        if (type.isEmpty() || status == 204 || method.operation().verb().equals("head")) {
            return new Response(status, "", "");
        }
        var result = method.java().getReturnType();
        if (result != Source.class && (!Trees.isJson(type) || result == InputStream.class)) {
            return new Response(status, type.contains("*") ? "text/plain" : type, TEXT);
        }
        var value =
                responses.valid(
                        method.operation().responses().get(status).get(type),
                        density,
                        RandomValues.TEXTS);
        if (value.isEmpty()) {
            throw new Inexpressible("response " + status, "not checked: found no valid value");
        }
        var frame = type.startsWith("text/event-stream") ? "data: %s\n\n" : "%s\n";
        return new Response(status, type, frame.formatted(value.get()));
    }

    private List<String> check(Response response, @Nullable Object returned) throws IOException {
        var result = returned instanceof Reply<?> reply ? reply.value() : returned;
        var type = method.java().getGenericReturnType();
        if (result != null && setup.annotations().of(method.java()).containsKey("ByStatus")) {
            for (var each : result.getClass().getRecordComponents()) {
                if (setup.annotations().member(each).equals("" + response.status())) {
                    return check(
                            response,
                            GeneratedCodecs.invoke(each.getAccessor(), result),
                            each.getGenericType());
                }
            }
        }
        return check(response, result, type);
    }

    private List<String> check(Response response, @Nullable Object result, Type type)
            throws IOException {
        if (result instanceof Download download) {
            return check(response, download.stream(), type);
        }
        if (result instanceof InputStream stream) {
            try (stream) {
                return check(response.body(), new String(stream.readAllBytes(), UTF_8));
            }
        }
        if (result instanceof Source<?> source) {
            try (source) {
                var item =
                        new Response(
                                response.status(),
                                "application/json",
                                response.body().replaceFirst("^data: ", ""));
                return check(
                        item,
                        source.next(),
                        ((ParameterizedType) type).getActualTypeArguments()[0]);
            }
        }
        if (response.status() >= 300) {
            return check(
                    setup.server().address() + RecordingServer.LOCATION, String.valueOf(result));
        }
        if (response.mediaType().isEmpty()) {
            return List.of();
        }
        if (!Trees.isJson(response.mediaType())) {
            return check(
                    response.body(),
                    result instanceof byte[] bytes ? new String(bytes, UTF_8) : result);
        }
        return ResultCheck.faults(
                        Trees.JSON.readTree(response.body()),
                        result,
                        type,
                        setup.annotations(),
                        setup.codecs())
                .stream()
                .map(each -> " " + each)
                .toList();
    }

    private static List<String> check(String sent, @Nullable Object read) {
        return sent.equals(read) ? List.of() : List.of(" is not read as it was sent: " + read);
    }

    private void checkAccept(String accept, Response response) {
        var type = response.mediaType().replaceFirst(";.*", "");
        if (Trees.isJson(type)
                && !accept.isEmpty()
                && !accept.contains(type)
                && !accept.contains("*/*")) {
            faults.add("request: Accept is '%s', without %s".formatted(accept, type));
        }
    }
}
