package io.doudou.http;

import io.doudou.fault.Problems;
import io.doudou.warning.WarnOnce;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Set;

/**
 * Reports an id in a body that differs from that of the path. A method may check the permissions
 * for one of them, and write the row of the other.
 */
final class PathIds {

    private static final String RULE = "must be the id in the path";

    /** Callers send these for an id that they do not set. */
    private static final Set<String> UNSET =
            Set.of("", "0", "00000000-0000-0000-0000-000000000000");

    private static final WarnOnce WARNED = new WarnOnce();

    private PathIds() {}

    static void report(
            String route, String name, String otherId, boolean refuses, Problems problems) {
        if (UNSET.contains(otherId)) {
            return;
        }
        if (refuses) {
            problems.add(name, RULE);
        }
        if (WARNED.isDue(List.of(route, name))) {
            System.getLogger(Input.class.getName())
                    .log(
                            Level.WARNING,
                            "at %s, the member %s of a body is not the id in the path, so the method may write another row than it has checked: if they mean different things, rename the path's variable (%s)"
                                    .formatted(
                                            route,
                                            name,
                                            refuses
                                                    ? "it gets 400"
                                                    : "a 400 from doudou.defaults 0.8.0 on"));
        }
    }
}
