package io.doudou.http;

import io.doudou.codec.MessageShape;
import io.doudou.codec.ServiceShapes;
import io.doudou.codec.binary.Encodings;
import io.doudou.codec.binary.MessageAssembly;
import io.doudou.http.text.HeaderNames;
import io.doudou.http.text.QueryParameters;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Serves one of a method's {@link io.doudou.service.HttpRules}: makes the request message from
 * path, query and body, and gives it to the method's own handler. Immutable.
 */
final class RuleRoute implements Filter {

    private static final Pattern RULE = Pattern.compile("([A-Z]+) (/\\S*)(?: (\\S+))?");
    private static final Pattern VARIABLE = Pattern.compile("\\{([^{}=]+)(?:=([^{}]+))?}|\\*");

    private final String verb;
    private final String path;
    private final String body;
    private final Supplier<MessageShape> shape;

    /** The segments of each field in the path: {@code rooms} and {@code {name.2}}. */
    private final Map<String, List<String>> fields = new LinkedHashMap<>();

    private RuleRoute(String rule, Supplier<MessageShape> shape) {
        var parts = RULE.matcher(rule);
        if (!parts.matches() || rule.contains("**")) {
            throw new IllegalArgumentException(
                    "the HTTP rule '"
                            + rule
                            + "' is not valid: write one such as GET /v1/{name=rooms/*}");
        }
        this.shape = shape;
        this.verb = parts.group(1);
        this.body = Objects.requireNonNullElse(parts.group(3), "");
        this.path =
                VARIABLE.matcher(parts.group(2))
                        .replaceAll(each -> Matcher.quoteReplacement(bind(each)));
    }

    /** The route of a rule, with the name and the access rule of the method's own route. */
    static Route of(Route own, String rule, Supplier<ServiceShapes> shapes) {
        var procedure =
                own.procedure()
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "no RPC protocol can call "
                                                + own.name()
                                                + ": remove its @HttpRules"))
                        .name();
        var parsed =
                new RuleRoute(
                        rule, () -> shapes.get().procedure(procedure).orElseThrow().request());
        var handler = parsed.around(EncodingNegotiation.addTo(own, shapes).handler());
        var bodies = new BinaryBodies(procedure, shapes, parsed::bodyMessage);
        var marked = own.isStreaming() ? own : own.taking(bodies);
        return new Route(
                own.name(),
                parsed.verb,
                parsed.path,
                parsed.body.isEmpty() ? Optional.empty() : Optional.of(MediaType.JSON),
                // Callers may also accept only another encoding's JSON.
                own.produces().map(type -> type == MediaType.JSON ? MediaType.ANY : type),
                Optional.empty(),
                marked.with(handler).handler(),
                own.invalidStatus());
    }

    private Optional<MessageShape> bodyMessage(MessageShape request) {
        return body.isEmpty() ? Optional.empty() : new MessageAssembly(request).message(body);
    }

    /** Records a variable of the template, and returns its part of the route's path. */
    private String bind(MatchResult variable) {
        var field = variable.group(1);
        if (field == null) {
            return "{" + variable.start() + "}";
        }
        var segments = Objects.requireNonNullElse(variable.group(2), "*").split("/", -1);
        for (int i = 0; i < segments.length; i++) {
            if (segments[i].equals("*")) {
                segments[i] = "{" + field + (segments.length == 1 ? "" : "." + (i + 1)) + "}";
            }
        }
        fields.put(field, List.of(segments));
        return String.join("/", segments);
    }

    @Override
    public Response filter(Request request, Handler next) throws Exception {
        if (isWholeMessage(request.body())) {
            return next.handle(request.withQuery(""));
        }
        var message = new MessageAssembly(shape.get());
        if (!body.isEmpty()) {
            message.body(
                    body,
                    request.body() instanceof Body.Bytes bytes ? bytes.content() : new byte[0]);
        }
        fields.forEach((field, segments) -> message.path(field, value(segments, request)));
        QueryParameters.of(request.query()).forEach(message::query);
        var encoded =
                new EncodedMessage(new Encoding(Encodings.ofRoutes(), shape.get()), message.json());
        return next.handle(
                request.withQuery("")
                        .with(HeaderNames.CONTENT_TYPE, MediaType.JSON.text())
                        .with(new Body.Bytes(encoded)));
    }

    /** Such a body needs no assembly, and so no JSON. */
    private boolean isWholeMessage(Body sent) {
        return body.equals("*")
                && fields.isEmpty()
                && sent instanceof Body.Bytes bytes
                && bytes.message() != null;
    }

    /** Among several segments a slash stays escaped, so that the value still fits its pattern. */
    private static String value(List<String> segments, Request request) {
        return segments.stream()
                .map(each ->
                        each.startsWith("{")
                                ? request.pathVariables()
                                        .getOrDefault(each.substring(1, each.length() - 1), "")
                                : each)
                .map(each -> segments.size() == 1 ? each : each.replace("/", "%2F"))
                .collect(Collectors.joining("/"));
    }
}
