package io.doudou.http.unrouted;

import io.doudou.http.Filter;

/**
 * Implemented by the {@code around} of a {@link Surface.Mount} that also wants the requests that
 * match no route.
 */
public interface UnroutedFilter {

    /** The filter for one such request, whose method is any text of its client. */
    Filter ofUnrouted(String method);
}
