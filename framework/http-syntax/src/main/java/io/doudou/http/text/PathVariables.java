package io.doudou.http.text;

/** The syntax of variables in the path of a route. */
public final class PathVariables {

    private PathVariables() {}

    /** Whether a segment of a pattern is a variable. It matches all but an empty segment. */
    public static boolean isVariable(String segment) {
        return segment.startsWith("{");
    }

    /**
     * The custom verb after a variable in the last segment, as in {@code {id}:cancel}; else empty.
     */
    public static String suffix(String segment) {
        int end = segment.lastIndexOf('}') + 1;
        return isVariable(segment) && segment.startsWith(":", end) ? segment.substring(end) : "";
    }

    /** The name of a segment that is a variable. */
    public static String name(String variable) {
        return variable.substring(1, variable.length() - suffix(variable).length() - 1);
    }
}
