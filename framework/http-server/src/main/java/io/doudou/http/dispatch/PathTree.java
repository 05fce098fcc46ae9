package io.doudou.http.dispatch;

import io.doudou.http.text.PathVariables;
import io.doudou.http.text.Percent;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Matches paths against patterns, for the server and the proxy alike: one hash look-up for a fixed
 * path, a walk along the segments for one with variables. A fixed segment wins over a variable.
 * Immutable once filled.
 *
 * @param <T> the value of a pattern
 */
public final class PathTree<T> {

    private final Map<String, T> fixed = new HashMap<>();
    private final Segment<T> root = new Segment<>();

    /**
     * The value of a pattern, which is created if it has none. Patterns that differ only in the
     * names of their variables share one.
     *
     * @param names receives the names of the pattern's variables; must be empty
     */
    public T computeIfAbsent(String pattern, List<String> names, Supplier<T> created) {
        var segment = root;
        for (var text : segments(pattern)) {
            segment = segment.child(text, names);
        }
        var value = segment.value == null ? created.get() : segment.value;
        segment.value = value;
        if (names.isEmpty()) {
            fixed.put(pattern, value);
        }
        return value;
    }

    /** The value of the pattern without variables that is spelled like this path. */
    public @Nullable T fixed(String path) {
        return fixed.get(path);
    }

    /**
     * The value of the pattern that matches a path after its segments are decoded. Call {@link
     * #fixed} first.
     *
     * @param values receives the values of the pattern's variables
     * @throws io.doudou.fault.Fault 400 when the path cannot be decoded
     */
    public @Nullable T walk(String path, List<String> values) {
        if (!path.startsWith("/")) {
            return null;
        }
        var segments = segments(path);
        // An escaped colon is part of a value.
        int colon = segments.getLast().lastIndexOf(':');
        var suffix = colon > 0 ? segments.getLast().substring(colon) : "";
        segments.replaceAll(Percent::decodePath);
        return root.find(segments, 0, suffix, values);
    }

    /** The segments of a path or pattern, which begins with a slash. */
    public static List<String> segments(String path) {
        return Arrays.asList(path.substring(1).split("/", -1));
    }

    /** A node in the tree of path segments. */
    private static final class Segment<T> {

        private final Map<String, Segment<T>> named = new HashMap<>();
        private final Map<String, Segment<T>> bySuffix = new HashMap<>();
        private @Nullable T value;
        private @Nullable Segment<T> variable;

        Segment<T> child(String text, List<String> names) {
            if (!PathVariables.isVariable(text)) {
                return named.computeIfAbsent(text, name -> new Segment<>());
            }
            names.add(PathVariables.name(text));
            if (!PathVariables.suffix(text).isEmpty()) {
                return bySuffix.computeIfAbsent(PathVariables.suffix(text), _ -> new Segment<>());
            }
            if (variable == null) {
                variable = new Segment<>();
            }
            return variable;
        }

        @Nullable T find(List<String> segments, int at, String suffix, List<String> values) {
            if (at == segments.size()) {
                return value;
            }
            var text = segments.get(at);
            var next = named.get(text);
            var found = next == null ? null : next.find(segments, at + 1, suffix, values);
            return found != null ? found : viaVariable(text, segments, at, suffix, values);
        }

        private @Nullable T viaVariable(
                String text, List<String> segments, int at, String suffix, List<String> values) {
            var custom = at == segments.size() - 1 ? bySuffix.get(suffix) : null;
            if (custom != null && custom.value != null && text.endsWith(suffix)) {
                values.addLast(text.substring(0, text.length() - suffix.length()));
                return custom.value;
            }
            if (variable == null || text.isEmpty()) {
                return null;
            }
            values.addLast(text);
            var found = variable.find(segments, at + 1, suffix, values);
            if (found == null) {
                values.removeLast();
            }
            return found;
        }
    }
}
