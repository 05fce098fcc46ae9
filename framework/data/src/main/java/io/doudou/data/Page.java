package io.doudou.data;

import io.doudou.api.Api;

/**
 * A page request: which page of a result to return.
 *
 * @param number the page number, starting at 1
 * @param size the rows per page; 0 only counts the rows. {@link DatabaseOptions#PAGE_SIZE_MAX}
 *     limits it.
 */
@Api
public record Page(int number, int size) {

    public Page {
        if (number < 1 || size < 0) {
            throw new PageRefused(
                    "page %s of %s rows: the number must be at least 1, and the size at least 0"
                            .formatted(number, size));
        }
    }

    /** Page {@code number}, counted from 1. */
    public static Page of(int number, int size) {
        return new Page(number, size);
    }

    /** The number of rows before this page. */
    public long offset() {
        return (number - 1L) * size;
    }
}
