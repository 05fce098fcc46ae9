package io.doudou.app;

import io.doudou.app.feature.Feature;
import io.doudou.app.feature.ServerPlan;
import io.doudou.http.Route;
import io.doudou.http.Surface;

import java.util.ArrayList;
import java.util.function.Function;

/**
 * Mounts each management extension once. The routes of an extension without a port of its own are
 * on every port, because pages on any port may need them, such as those of the browser login.
 *
 * @param view creates the view of the application that the extensions get
 * @param hasPorts false for an application on a backbone
 */
record ManagementPages(
        ManagementExtensions extensions,
        Function<ServerPlan, Surface.Mounted> view,
        boolean hasPorts)
        implements Feature {

    @Override
    public void configure(ServerPlan plan) {
        var application = view.apply(plan);
        var everywhere = new ArrayList<Route>();
        for (var extension : extensions.all()) {
            var mount = extension.mount(application);
            plan.outerFilters().add(mount.around());
            if (mount.port().isPresent() && hasPorts && separatesPages(plan)) {
                var port = mount.port().get();
                plan.managementPorts().put(port.option(), new ArrayList<>(mount.routes()));
                plan.managementRoutes().addAll(port.shared());
            } else {
                everywhere.addAll(mount.routes());
                plan.managementRoutes().addAll(mount.routes());
            }
        }
        for (var routes : plan.managementPorts().values()) {
            routes.addAll(everywhere);
        }
    }

    /** In development the pages are beside the services, unless their port is a public one. */
    private static boolean separatesPages(ServerPlan plan) {
        return plan.lentPort().isEmpty() || plan.forwarding().isPresent();
    }
}
