package io.doudou.http.dispatch;

import io.doudou.http.Filter;
import io.doudou.http.Route;
import io.doudou.http.Tracing;
import io.doudou.http.overload.LoadShedding;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The filters and settings that programs and management extensions add around handlers.
 *
 * @param outer create a filter for each route, which runs outside of the built-in ones
 * @param inner filters around matched routes, inside of the built-in ones
 * @param isProbe the routes that the inner filters leave out
 * @param tracing records the requests of a route, or those without one; empty: not recorded
 * @param admission decides which callers may use a route
 * @param errors the format of failures
 * @param shedding decides which requests of a route run
 */
public record FilterSettings(
        List<Function<Route, Filter>> outer,
        List<Filter> inner,
        Predicate<Route> isProbe,
        Function<Route, Optional<Tracing>> tracing,
        Admission admission,
        ErrorForms errors,
        LoadShedding shedding) {

    public FilterSettings {
        outer = List.copyOf(outer);
        inner = List.copyOf(inner);
    }

    /** Settings for routes of which none is a probe. */
    public FilterSettings(
            List<Function<Route, Filter>> outer,
            List<Filter> inner,
            Function<Route, Optional<Tracing>> tracing,
            Admission admission,
            ErrorForms errors,
            LoadShedding shedding) {
        this(outer, inner, _ -> false, tracing, admission, errors, shedding);
    }

    /** Filters only. */
    public static FilterSettings of(List<Function<Route, Filter>> outer, List<Filter> inner) {
        return new FilterSettings(
                outer,
                inner,
                route -> Optional.empty(),
                Admission.open(),
                ErrorForms.NONE,
                LoadShedding.NONE);
    }

    /** Returns a copy with other access control. */
    public FilterSettings with(Admission other) {
        return new FilterSettings(outer, inner, isProbe, tracing, other, errors, shedding);
    }

    /** Returns a copy whose inner filters leave out these routes. */
    public FilterSettings withProbes(Predicate<Route> probes) {
        return new FilterSettings(outer, inner, probes, tracing, admission, errors, shedding);
    }

    /** The inner filters of one route. */
    List<Filter> innerOf(Route route) {
        return isProbe.test(route) ? List.of() : inner;
    }
}
