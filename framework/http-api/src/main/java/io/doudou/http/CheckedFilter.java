package io.doudou.http;

import io.doudou.api.Internal;
import io.doudou.fault.Fault;
import io.doudou.http.form.UploadForm;
import io.doudou.http.items.ItemLines;
import io.doudou.http.text.HeaderNames;
import io.doudou.http.text.IdempotencyKey;
import io.doudou.http.text.PathVariables;
import io.doudou.http.text.Percent;
import io.doudou.warning.WarnOnce;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/**
 * A filter of the program, whose changes to a request take effect or fail the request. Services and
 * gateways run all their filters through it. Thread-safe.
 */
@Internal
public final class CheckedFilter implements Filter {

    /**
     * Lists the headers that filters have changed, where something else would replace them: a
     * gateway's own headers, or the parameters in the message of a procedure call.
     */
    public static final String CHANGED = "Doudou-Filtered";

    private final Filter filter;
    private final Route route;
    private final boolean relays;

    // Null if a change to another route fails the request.
    private final @Nullable WarnOnce warning;

    private CheckedFilter(Filter filter, Route route, boolean relays, @Nullable WarnOnce warning) {
        this.filter = filter;
        this.route = route;
        this.relays = relays;
        this.warning = warning;
    }

    /** A filter around the handler of a route. */
    public static Filter of(Filter filter, Route route) {
        return new CheckedFilter(filter, route, false, null);
    }

    /** Like {@link #of}, but a verb or path of another route is passed on, with one warning. */
    public static Filter lenient(Filter filter, Route route) {
        return new CheckedFilter(filter, route, false, new WarnOnce());
    }

    /** A filter around a route of a gateway, whose verb is {@code *} for a prefix. */
    public static Filter ofRelay(Filter filter, Route route) {
        return new CheckedFilter(filter, route, true, null);
    }

    /** A body that fails the request if a filter reads it. */
    public static Body unreadable(Fault refusal) {
        return new Body.Bytes(refusal);
    }

    /** The names in {@link #CHANGED}, in lower case. */
    public static List<String> changed(Request request) {
        var names = FieldList.of(request.headers()).get(CHANGED);
        return names == null ? List.of() : List.of(names.split(",", -1));
    }

    /**
     * The headers that filters have set or removed, even if that changed nothing; in lower case.
     */
    public static Set<String> decided(Request request) {
        var names = new TreeSet<>(changed(request));
        for (var it = FieldList.of(request.headers()).decided; it != null; it = it.earlier()) {
            names.add(it.name().toLowerCase(Locale.ROOT));
        }
        return names;
    }

    /** Whether {@link #CHANGED} lists a header. */
    public static boolean hasChanged(Request request, String header) {
        var names = changed(request);
        return !names.isEmpty() && names.contains(header.toLowerCase(Locale.ROOT));
    }

    /** The failure of a request whose filter has done something that cannot take effect. */
    public static Fault refusal(String sentence) {
        return new Fault(500, "filter.invalid", sentence);
    }

    /** The {@link #refusal} of a verb or path that the route does not have. */
    public static Fault otherRoute() {
        return refusal(
                "A filter has changed the verb or path, so that the request no longer matches its"
                    + " route. The route and its access rule are chosen before filters run: respond"
                    + " with a redirect instead.");
    }

    @Override
    public Response filter(Request request, Handler next) throws Exception {
        var shown =
                request.body() instanceof Body.Stream stream && needsWatching(stream.content())
                        ? request.with(
                                new Body.Stream(stream.size(), new WatchedInput(stream.content())))
                        : request;
        return filter.filter(
                shown,
                passed ->
                        next.handle(
                                withUsableBody(
                                        request, shown, checked(shown, withKey(shown, passed)))));
    }

    /** A filter may choose another idempotency key, but without any, {@code @Once} would be off. */
    private Request withKey(Request before, Request after) {
        if (relays || !route.isOnce() || after.headers().first(IdempotencyKey.HEADER).isPresent()) {
            return after;
        }
        var keys = before.headers().all(IdempotencyKey.HEADER);
        return keys.size() == 1 ? after.with(IdempotencyKey.HEADER, keys.getFirst()) : after;
    }

    /** A stream with marks was put there by a filter, and may be read and reset. */
    private static boolean needsWatching(InputStream body) {
        return !(body instanceof WatchedInput
                || body instanceof UploadForm
                || body.markSupported());
    }

    @SuppressWarnings("ReferenceEquality") // Most filters pass on the request that they got.
    private Request checked(Request before, Request after) {
        if (after == before) {
            return after;
        }
        // The short constructor of Request forgets the protocol.
        var isCall = before.arguments() != null || before.protocol().isCallWithHeaders();
        if (before.arguments() != null || (isCall && relays)) {
            checkSameTarget(before, after);
        }
        var origin = isCall && after.protocol() == Request.Protocol.HTTP ? before : after;
        return new Request(
                after.method(),
                after.path(),
                after.query().equals(before.query()) ? after.query() : encoded(after.query()),
                variables(before, after),
                isCall || relays ? withChangesListed(before, after) : after.headers(),
                after.body(),
                after.remoteAddress(),
                after.scheme(),
                origin.protocol(),
                arguments(before, after),
                origin.answerEncoding(),
                after.prefix(),
                after.root());
    }

    private void checkSameTarget(Request before, Request after) {
        var hasMoved =
                !after.method().equals(before.method()) || !after.path().equals(before.path());
        // The values of path variables are in the message, where a changed path would not reach
        // them.
        if ((hasMoved && (route.path().contains("{") || !toleratesOtherRoute()))
                || !after.query().equals(before.query())
                || !after.pathVariables().equals(before.pathVariables())) {
            throw refusal(
                    "A filter has changed the verb, path or query of a procedure call, whose"
                            + " parameters are in its message. Pass the value in a header or in the"
                            + " CallScope, or check request.protocol() first.");
        }
    }

    /** Encodes the characters that a request line cannot hold. */
    private static String encoded(String query) {
        var text = new StringBuilder();
        query.codePoints()
                .forEach(c ->
                        text.append(
                                c > ' ' && c <= '~' && c != '#'
                                        ? Character.toString(c)
                                        : Percent.encode(Character.toString(c))));
        return text.toString();
    }

    /** Handlers read the variables, so these follow a changed path. */
    private Map<String, String> variables(Request before, Request after) {
        // A prefix and the static files of a gateway read the path itself.
        if (route.method().equals("*")
                || (route.path().contains("{") && before.pathVariables().isEmpty())) {
            return after.pathVariables();
        }
        if (!after.method().equals(before.method())
                && !after.method().equals(route.method())
                && !toleratesOtherRoute()) {
            throw otherRoute();
        }
        if (after.path().equals(before.path())) {
            return after.pathVariables();
        }
        var ofPath = matched(relays ? before.root() + after.path() : after.path());
        if (ofPath == null && !toleratesOtherRoute()) {
            throw otherRoute();
        }
        return ofPath != null && after.pathVariables().equals(before.pathVariables())
                ? ofPath
                : after.pathVariables();
    }

    private boolean toleratesOtherRoute() {
        if (warning != null && warning.isDue()) {
            System.getLogger(CheckedFilter.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "a filter has changed the verb or path of {0} {1}, whose method still"
                                + " runs; with doudou.defaults 0.3.0 the request fails, so respond"
                                + " with a redirect, or pass the value in a header",
                            route.method(),
                            route.path());
        }
        return warning != null;
    }

    /** Null if the route does not have the path. */
    private @Nullable Map<String, String> matched(String path) {
        var pattern = route.path().split("/", -1);
        var segments = path.split("/", -1);
        if (segments.length != pattern.length) {
            return null;
        }
        var variables = new HashMap<String, String>();
        for (int i = 0; i < pattern.length; i++) {
            var suffix = PathVariables.suffix(pattern[i]);
            int end = segments[i].length() - suffix.length();
            if (PathVariables.isVariable(pattern[i]) && end > 0 && segments[i].endsWith(suffix)) {
                variables.put(PathVariables.name(pattern[i]), segments[i].substring(0, end));
            } else if (!pattern[i].equals(segments[i])) {
                return null;
            }
        }
        return variables;
    }

    private static Headers withChangesListed(Request before, Request after) {
        if (after.headers().equals(before.headers())) {
            return after.headers();
        }
        var headers = FieldList.of(after.headers()).copy();
        var names = new TreeSet<>(headers.names());
        names.addAll(FieldList.of(before.headers()).names());
        names.removeIf(name ->
                name.equalsIgnoreCase(CHANGED)
                        || headers.all(name).equals(before.headers().all(name)));
        names.addAll(changed(before));
        if (!names.isEmpty()) {
            headers.set(CHANGED, String.join(",", names));
        }
        return headers;
    }

    private static @Nullable Arguments arguments(Request before, Request after) {
        if (before.arguments() == null
                || (after.arguments() != null && after.arguments() != before.arguments())) {
            return after.arguments();
        }
        return after.body() instanceof Body.Bytes message && !message.equals(before.body())
                ? Arguments.in(message)
                : before.arguments();
    }

    private Request withUsableBody(Request received, Request shown, Request passed) {
        var content = content(passed);
        if (content instanceof WatchedInput watched && watched.isUsed()) {
            throw refusal(
                    "A filter has passed on a body that was read already, and a stream can be read"
                            + " only once. Pass on the bytes with request.with(new"
                            + " Body.Bytes(bytes)).");
        }
        if (content(received) instanceof ItemLines || content(received) instanceof UploadForm) {
            if (content != content(shown)) {
                throw refusal(
                        "A filter of Routes.filtered has replaced a stream of values or an upload."
                                + " Add that filter with Application.filter.");
            }
            return content instanceof WatchedInput watched
                    ? passed.with(new Body.Stream(OptionalLong.empty(), watched.take()))
                    : passed;
        }
        return passed.body().equals(shown.body()) ? passed : inFormOfRoute(passed);
    }

    private static @Nullable InputStream content(Request request) {
        return request.body() instanceof Body.Stream stream ? stream.content() : null;
    }

    /** A handler takes a body in the other form for a missing one. */
    private Request inFormOfRoute(Request request) {
        var type = route.consumes().orElse(MediaType.ANY);
        if (type == MediaType.ITEMS && request.body() instanceof Body.Bytes bytes) {
            return request.with(
                    new Body.Stream(
                            OptionalLong.empty(), new ByteArrayInputStream(bytes.content())));
        }
        var isWhole =
                request.arguments() != null
                        || type == MediaType.JSON
                        || (type == MediaType.FORM && !isMultipart(request));
        if (isWhole && request.body() instanceof Body.Stream) {
            throw refusal(
                    "A filter has passed a stream to a method that reads its body whole. Pass on"
                            + " Body.Bytes.");
        }
        return request;
    }

    private static boolean isMultipart(Request request) {
        return request.headers()
                .first(HeaderNames.CONTENT_TYPE)
                .orElse("")
                .toLowerCase(Locale.ROOT)
                .startsWith("multipart/");
    }
}
