package io.doudou.http;

import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.MalformedJsonException;
import io.doudou.codec.tree.TreeParser;
import io.doudou.http.text.NeededValue;
import io.doudou.http.text.Percent;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * The values that a method has gained since its first release. It finds those that a call has set,
 * so that a node which lacks one refuses the call. Not thread-safe.
 */
final class AddedValues {

    private static final String NULL = "null";

    private final List<Added> all = new ArrayList<>();
    private final List<NeededValue> always = new ArrayList<>(0);
    private final List<NeededValue> withBody = new ArrayList<>(0);

    /**
     * @param unset the texts with which the value means what its absence does
     */
    private record Added(NeededValue needed, List<String> unset) {

        boolean isSetTo(String name, String text) {
            var own = needed.name();
            return (name.equals(own)
                            || name.endsWith("[" + own + "]")
                            || name.startsWith(own + "["))
                    && (text.equals(NULL) || !unset.contains(text));
        }

        boolean isSetIn(Json json) {
            var value = json.members().get(needed.name());
            return (value != null && isSetTo(value))
                    || json.members().values().stream().anyMatch(this::isSetIn)
                    || json.elements().stream().anyMatch(this::isSetIn);
        }

        private boolean isSetTo(Json value) {
            return value.isNull() ? !unset.contains(NULL) : isSetTo(needed.name(), value.text());
        }

        boolean isSetInPairs(String pairs, String separator) {
            for (var pair : pairs.split(separator, -1)) {
                var parts = pair.split("=", 2);
                if (parts.length == 2
                        && isSetTo(Percent.decodeForm(parts[0]), Percent.decodeForm(parts[1]))) {
                    return true;
                }
            }
            return false;
        }

        boolean isSetIn(Multipart.Part part) {
            return switch (part) {
                case Multipart.Text text -> isSetTo(text.name(), text.value());
                case Multipart.File file -> file.name().equals(needed.name());
            };
        }
    }

    void add(String name, int count, List<String> unset) {
        all.add(new Added(new NeededValue(name, count), unset));
    }

    void addNeeded(String name, int count) {
        always.add(new NeededValue(name, count));
    }

    void addBody(String name, int count) {
        withBody.add(new NeededValue(name, count));
    }

    /** Adds the header to a request that has set any. */
    void mark(Outgoing request, List<Multipart.Part> form, Invocation.Value body) {
        var needed = new LinkedHashSet<>(always);
        if (!(request.content() instanceof Outgoing.Nothing)) {
            needed.addAll(withBody);
        }
        if (!all.isEmpty()) {
            needed.addAll(setIn(request, form, parse(body.get())));
        }
        if (!needed.isEmpty()) {
            request.headers().set(NeededValue.HEADER, NeededValue.header(List.copyOf(needed)));
        }
    }

    /** The items of a stream may set all. */
    private List<NeededValue> setIn(Outgoing request, List<Multipart.Part> form, Json json) {
        return all.stream()
                .filter(each ->
                        request.content() instanceof ItemBody
                                || isSetInHead(each, request)
                                || form.stream().anyMatch(each::isSetIn)
                                || each.isSetIn(json))
                .map(Added::needed)
                .toList();
    }

    private static boolean isSetInHead(Added value, Outgoing request) {
        var header = request.headers().get(value.needed().name());
        var cookies = request.headers().get("Cookie");
        return value.isSetInPairs(request.query(), "&")
                || (header != null && value.isSetTo(value.needed().name(), header))
                || (cookies != null && value.isSetInPairs(cookies, "; "));
    }

    private static Json parse(byte[] body) {
        try {
            return TreeParser.lenient().parse(body);
        } catch (MalformedJsonException tooDeep) {
            throw new IllegalArgumentException(
                    "cannot send the body: " + tooDeep.getMessage(), tooDeep);
        }
    }
}
