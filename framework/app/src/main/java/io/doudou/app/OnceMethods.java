package io.doudou.app;

import io.doudou.app.feature.Feature;
import io.doudou.app.feature.ServerPlan;
import io.doudou.http.OnceCall;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.once.OnceRunner;
import io.doudou.http.text.MeantRoute;
import io.doudou.http.text.OnceRoutes;
import io.doudou.process.Resources;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Gives the methods with {@link io.doudou.service.Once} their store, and announces them. */
record OnceMethods(Resources resources) implements Feature {

    @Override
    public void configure(ServerPlan plan) {
        plan.changeServices(routes -> hasAny(routes) ? withStore(routes) : routes);
    }

    @Override
    public void start(ServerPlan plan) {
        // A program without resources loads no class for this.
        var store = resources.onceStore();
        if (store.isPresent()) {
            store.get().requireKnownHandlers();
        }
    }

    private static boolean hasAny(Routes routes) {
        return routes.list().stream().anyMatch(Route::isOnce);
    }

    private Routes withStore(Routes routes) {
        var store = resources.onceStore().orElseThrow(() -> noStore(routes));
        return OnceCall.runByEach(
                route -> new OnceRunner(store.forHandler(route.method() + " " + route.path())),
                routes);
    }

    private static IllegalArgumentException noStore(Routes routes) {
        var names = routes.list().stream().filter(Route::isOnce).map(OnceMethods::name).toList();
        return new IllegalArgumentException(
                ("%s has @Once on %s, which needs a database for the keys of its calls: add"
                                + " app.use(Inbox.of(database)) before the start")
                        .formatted(routes.contract().getSimpleName(), String.join(", ", names)));
    }

    /** The metadata of a node. Versions that share a route must all have the annotation. */
    static Map<String, String> metadata(List<Routes> interfaces) {
        if (interfaces.stream().noneMatch(OnceMethods::hasAny)) {
            return Map.of();
        }
        var isOnce = new TreeMap<String, Boolean>();
        interfaces.stream()
                .flatMap(routes -> routes.list().stream())
                .forEach(route -> isOnce.merge(name(route), route.isOnce(), Boolean::logicalAnd));
        isOnce.values().removeIf(each -> !each);
        return OnceRoutes.metadata(List.copyOf(isOnce.keySet()));
    }

    private static String name(Route route) {
        return MeantRoute.of(route.method(), route.path());
    }
}
