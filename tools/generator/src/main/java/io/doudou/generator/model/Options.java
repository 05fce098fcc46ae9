package io.doudou.generator.model;

import io.doudou.release.ReleaseNumber;
import io.doudou.release.StricterRule;

/**
 * The values of the processor options.
 *
 * @param paths {@code doudou.routePattern}
 * @param names {@code doudou.case}
 * @param omitEmpty {@code doudou.omitEmpty}: null, empty, 0 and false are not written and may be
 *     absent when read
 * @param longsAsText {@code doudou.longs}: longs are JSON strings
 * @param strict {@code doudou.strict}: unknown parameters and members are rejected
 * @param tolerant {@code doudou.json}: JSON is read as Jackson does by default
 * @param version {@code doudou.serviceVersion}: the version in the OpenAPI documents
 * @param defaults {@code doudou.defaults}: the release whose rules are errors
 */
public record Options(
        Paths paths,
        Names names,
        boolean omitEmpty,
        boolean longsAsText,
        boolean strict,
        boolean tolerant,
        String version,
        ReleaseNumber defaults) {

    public static final Options NONE =
            new Options(
                    Paths.SPLIT,
                    Names.CAMEL,
                    false,
                    false,
                    false,
                    false,
                    "1.0.0",
                    ReleaseNumber.FIRST);

    /** Whether requests may write the names of members and query parameters in any case. */
    public boolean readsNamesInAnyCase() {
        return tolerant && StricterRule.QUERY_NAMES_IN_ANY_CASE.binds(defaults);
    }

    /** How a method's name becomes a path. */
    public enum Paths {
        /** Word by word: {@code /page/users}. */
        SPLIT,
        /** As one segment after the interface name: {@code /userservice/pageusers}. */
        WHOLE
    }

    /** How the names of record components are written in JSON; both forms are read. */
    public enum Names {
        CAMEL,
        SNAKE
    }
}
