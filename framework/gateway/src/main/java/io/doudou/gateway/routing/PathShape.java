package io.doudou.gateway.routing;

import io.doudou.http.dispatch.PathTree;
import io.doudou.http.text.PathVariables;

import java.util.List;

/** A path pattern without the names of its variables. */
record PathShape(List<String> segments) {

    private static final String VARIABLE = "{}";

    static PathShape of(String pattern) {
        return new PathShape(
                PathTree.segments(pattern).stream()
                        .map(segment ->
                                PathVariables.isVariable(segment)
                                        ? VARIABLE + PathVariables.suffix(segment)
                                        : segment)
                        .toList());
    }

    /** Whether some path matches both. */
    boolean overlaps(PathShape other) {
        if (segments.size() != other.segments.size()) {
            return false;
        }
        for (int i = 0; i < segments.size(); i++) {
            var own = segments.get(i);
            var others = other.segments.get(i);
            if (!own.equals(others) && !takes(own, others) && !takes(others, own)) {
                return false;
            }
        }
        return true;
    }

    private static boolean takes(String variable, String fixed) {
        var suffix = PathVariables.suffix(variable);
        return PathVariables.isVariable(variable)
                && fixed.length() > suffix.length()
                && fixed.endsWith(suffix);
    }

    /** Whether a path that matches both goes to this one: the first fixed segment wins. */
    boolean precedes(PathShape other) {
        for (int i = 0; i < segments.size(); i++) {
            if (!segments.get(i).equals(other.segments.get(i))) {
                return !PathVariables.isVariable(segments.get(i))
                        || other.segments.get(i).equals(VARIABLE);
            }
        }
        return false;
    }

    /** Whether adding this one would take requests away from the other. */
    boolean shadows(PathShape other) {
        return overlaps(other) && !other.precedes(this);
    }
}
