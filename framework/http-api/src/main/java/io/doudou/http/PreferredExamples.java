package io.doudou.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.TreeParser;
import io.doudou.fault.Fault;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Responds with an example from the OpenAPI document if a request asks for one with the header
 * {@code Prefer} (RFC 7240): {@code code=404}, {@code example=name}, or both.
 *
 * @param responses those of one operation, by status
 */
record PreferredExamples(Json responses) implements Filter {

    private static final Pattern PREFERENCE =
            Pattern.compile("([\\w-]++)\\s*+=\\s*+(?:\"([^\"]*+)\"|([^,;\\s]++))");

    /** The member {@code paths} of a service's document. */
    static Json paths(Routes routes) {
        var missing =
                routes.contract().getName() + " has no OpenAPI document to take examples from";
        try (var in =
                routes.document(".openapi.json")
                        .orElseThrow(() -> new IllegalStateException(missing))) {
            return TreeParser.lenient().parse(in.readAllBytes()).at("paths");
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** The route with this filter around its handler. */
    static Route addTo(Route route, Json paths) {
        var operation = paths.at(route.path(), route.method().toLowerCase(Locale.ROOT));
        return route.with(new PreferredExamples(operation.at("responses")).around(route.handler()));
    }

    /** One example; its name is empty if the document gives it none. */
    private record Example(String status, String type, String name, Json value) {

        Response response(int code) {
            var body = type.endsWith("json") ? value.compact() : value.text();
            return Response.of(code, type, body.getBytes(UTF_8));
        }
    }

    @Override
    public Response filter(Request request, Handler next) throws Exception {
        var code = preference(request, "code").map(PreferredExamples::status);
        var name = preference(request, "example");
        if (code.isEmpty() && name.isEmpty()) {
            return next.handle(request);
        }
        var examples = examples(code);
        var accepted = String.join(",", request.headers().all("Accept"));
        var chosen =
                examples.stream()
                        .filter(each -> name.isEmpty() || name.get().equals(each.name()))
                        .min(Comparator.comparing(each -> !accepted.contains(each.type())));
        if (chosen.isPresent()) {
            return uncached(chosen.get().response(code.orElseGet(() -> lowest(chosen.get()))));
        }
        if (name.isPresent()) {
            throw unknown("example " + name.get(), examples.stream().map(Example::name).toList());
        }
        return withoutExample(code.orElseThrow(), request, next);
    }

    private static Optional<String> preference(Request request, String name) {
        return request.headers().all("Prefer").stream()
                .flatMap(header -> PREFERENCE.matcher(header).results())
                .filter(each -> each.group(1).equalsIgnoreCase(name))
                .map(each -> each.group(2) == null ? each.group(3) : each.group(2))
                .findFirst();
    }

    private static int status(String text) {
        if (!text.matches("[2-5]\\d\\d")) {
            throw new Fault(400, "example.unknown", "Prefer: code must be from 200 to 599.");
        }
        return Integer.parseInt(text);
    }

    /** The status of an example, which may be for a range such as {@code 4XX}, or the default. */
    private static int lowest(Example example) {
        var status = example.status().replace('X', '0');
        return status.matches("[2-5]\\d\\d") ? Integer.parseInt(status) : 500;
    }

    /** The key of the response for a status; the default one describes errors only. */
    private String key(int code) {
        var range = code / 100 + "XX";
        if (responses.has(String.valueOf(code))) {
            return String.valueOf(code);
        }
        return responses.has(range) || code < 400 ? range : "default";
    }

    private List<Example> examples(Optional<Integer> code) {
        var all = new ArrayList<Example>();
        for (var status : code.map(each -> List.of(key(each))).orElseGet(this::statuses)) {
            for (var media : responses.at(status).at("content").members().entrySet()) {
                values(media.getValue())
                        .forEach(each ->
                                all.add(
                                        new Example(
                                                status,
                                                media.getKey(),
                                                each.getKey(),
                                                each.getValue())));
            }
        }
        all.removeIf(each -> !each.type().endsWith("json") && !(each.value() instanceof Json.Text));
        return all;
    }

    private List<String> statuses() {
        return List.copyOf(responses.members().keySet());
    }

    private static List<Map.Entry<String, Json>> values(Json media) {
        if (media.has("example")) {
            return List.of(Map.entry("", media.at("example")));
        }
        return media.at("examples").members().entrySet().stream()
                .filter(each -> each.getValue().has("value"))
                .map(each -> Map.entry(each.getKey(), each.getValue().at("value")))
                .toList();
    }

    /** An error is a fault in the service's format, and a body comes from the method. */
    private Response withoutExample(int status, Request request, Handler next) throws Exception {
        var response = responses.at(key(status));
        if (status >= 400) {
            var description = response.at("description").text();
            throw new Fault(
                    status,
                    "example.preferred",
                    description.isEmpty() ? "A failure." : description);
        }
        if (response.isNull()) {
            throw unknown("response " + status, statuses());
        }
        return response.has("content") ? next.handle(request) : uncached(Response.of(status));
    }

    /** A cache must not give the example to callers that did not ask for it. */
    private static Response uncached(Response response) {
        return response.with("Cache-Control", "no-store");
    }

    private static Fault unknown(String wanted, List<String> known) {
        var names = known.stream().filter(each -> !each.isEmpty()).distinct().toList();
        var hint = names.isEmpty() ? "" : " It has: " + String.join(", ", names) + ".";
        return new Fault(400, "example.unknown", "The operation has no " + wanted + "." + hint);
    }
}
