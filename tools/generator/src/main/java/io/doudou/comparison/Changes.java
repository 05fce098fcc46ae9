package io.doudou.comparison;

import io.doudou.comparison.Break.Effect;
import io.doudou.comparison.Break.Result;
import io.doudou.contract.Contract;

import java.time.LocalDate;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a module has changed since its release, sorted by what becomes of each change.
 *
 * @param refused harm callers or data that exist
 * @param warned would be refused, if the file had the current format
 * @param ordered only need an order of deployment
 */
public record Changes(List<Break> refused, List<Break> warned, List<Break> ordered) {

    /**
     * Compares the sections.
     *
     * @param today decides whether the date of a {@code Sunset} has come
     */
    public static Changes of(Contract released, Contract current, LocalDate today) {
        var all =
                released.isHttpOnly()
                        ? Comparison.between(released.overHttp(), current.overHttp(), today)
                        : Comparison.between(released, current, today);
        Predicate<Break> isWarned =
                each ->
                        each.effect() == Effect.REPLACED
                                && released.format() == Contract.FIRST_FORMAT;
        return new Changes(
                with(Result.HARMFUL, all).filter(isWarned.negate()).toList(),
                with(Result.HARMFUL, all).filter(isWarned).toList(),
                with(Result.NEEDS_ORDER, all).toList());
    }

    private static Stream<Break> with(Result result, List<Break> all) {
        return all.stream().filter(each -> each.result() == result);
    }
}
