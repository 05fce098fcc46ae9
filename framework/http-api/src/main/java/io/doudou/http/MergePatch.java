package io.doudou.http;

import io.doudou.fault.Problems;
import io.doudou.http.form.DeepObjects;
import io.doudou.memory.Decoding;
import io.doudou.warning.WarnOnce;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A JSON Merge Patch (RFC 7396), whose sender expects the members that it leaves out to stay. */
record MergePatch(@Nullable Object tree) {

    private static final WarnOnce WARNED = new WarnOnce();

    static MergePatch of(Body.Bytes body) {
        return new MergePatch(
                Decoding.<@Nullable Object, RuntimeException>chargedBriefly(
                        () -> DeepObjects.parse(body.content(), "")));
    }

    /**
     * Checks the objects at one path. A name has its spellings between {@code |}, and {@code *} is
     * each entry of a map.
     *
     * @param words the path, an empty string, and the members that an object must name, or none if
     *     no object is known to be whole; with earlier defaults only the path, for a warning
     */
    void check(List<String> words) {
        int end = words.indexOf("");
        var path = end < 0 ? words : words.subList(0, end);
        var name = path.stream().map(MergePatch::written).collect(Collectors.joining("."));
        for (var object : objects(tree, path).toList()) {
            if (end < 0) {
                warn(name);
            } else {
                requireWhole(name, object, words.subList(end + 1, words.size()));
            }
        }
    }

    private static Stream<Map<?, ?>> objects(@Nullable Object value, List<String> path) {
        if (!(value instanceof Map<?, ?> object)) {
            return Stream.empty();
        }
        return path.isEmpty()
                ? Stream.of(object)
                : object.entrySet().stream()
                        .filter(it -> isNamed(it.getKey(), path.getFirst()))
                        .flatMap(it -> objects(it.getValue(), path.subList(1, path.size())));
    }

    private static void requireWhole(String name, Map<?, ?> object, List<String> members) {
        var missing =
                members.stream()
                        .filter(it -> object.keySet().stream().noneMatch(key -> isNamed(key, it)))
                        .map(MergePatch::written)
                        .toList();
        var problems = new Problems();
        if (members.isEmpty()) {
            problems.add(name, "cannot be merged: send the whole object, as application/json");
        } else if (!missing.isEmpty()) {
            problems.add(
                    name,
                    "cannot be merged: send the whole object, also " + String.join(", ", missing));
        }
        problems.throwIfAny();
    }

    private static void warn(String name) {
        if (WARNED.isDue(name)) {
            System.getLogger(Input.class.getName())
                    .log(
                            Level.WARNING,
                            "a merge patch changes a part of {0}, but its Change holds a whole"
                                + " value, which replaces the other members: give it a record of"
                                + " Change components or a map of @Nullable values, and merge these"
                                + " (a 400 from doudou.defaults 0.7.0 on)",
                            name);
        }
    }

    private static boolean isNamed(@Nullable Object key, String name) {
        return name.equals("*")
                || Stream.of(name.split("\\|", -1)).anyMatch(String.valueOf(key)::equalsIgnoreCase);
    }

    private static String written(String name) {
        return name.split("\\|", -1)[0];
    }
}
