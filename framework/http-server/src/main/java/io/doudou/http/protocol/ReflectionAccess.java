package io.doudou.http.protocol;

import io.doudou.http.Access;
import io.doudou.http.AccessOptions;
import io.doudou.http.Route;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;
import io.doudou.warning.WarnOnce;

import java.lang.System.Logger.Level;

/** Decides who may read a protocol's description of a program that authenticates its callers. */
final class ReflectionAccess {

    private ReflectionAccess() {}

    /** The route for callers that have logged in, unless methods are for anyone by default. */
    static Route guard(Route route, Settings settings) {
        if (settings.get(AccessOptions.DEFAULT) == AccessOptions.Otherwise.ANYONE) {
            return route;
        }
        if (StricterRule.CLOSED_BY_DEFAULT.binds(settings)) {
            return route.allowing(Access.LOGGED_IN);
        }
        var warning = new WarnOnce();
        return route.with(request -> {
            if (warning.isDue()) {
                System.getLogger(ReflectionAccess.class.getName())
                        .log(
                                Level.WARNING,
                                "reflection describes all methods without authentication,"
                                        + " which doudou.defaults 0.6.0 prevents; raise the"
                                        + " defaults, or turn reflection off");
            }
            return route.handler().handle(request);
        });
    }
}
