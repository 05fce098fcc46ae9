package io.doudou.wiring;

import java.util.List;
import java.util.function.Predicate;

/** The rule by which startup and {@code svc render} tell that an option needs a value. */
public final class RequiredOption {

    private RequiredOption() {}

    /**
     * Such an option refuses its empty default, and accepts any word. One with a narrower rule,
     * such as that for a URL, may be optional.
     *
     * @param accepts whether the option takes a text as its value
     */
    public static boolean is(Object fallback, Predicate<String> accepts) {
        return List.of("", List.of()).contains(fallback) && !accepts.test("") && accepts.test("a");
    }
}
