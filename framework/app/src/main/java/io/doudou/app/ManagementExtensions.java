package io.doudou.app;

import io.doudou.http.Filter;
import io.doudou.http.NodeRecorder;
import io.doudou.http.Route;
import io.doudou.http.Surface;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.time.Ticker;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Function;

/** The management extensions on the class path, combined. */
record ManagementExtensions(List<Surface> all) {

    static ManagementExtensions find() {
        var found = ServiceLoader.load(Surface.class, Surface.class.getClassLoader()).stream();
        return new ManagementExtensions(found.map(ServiceLoader.Provider::get).toList());
    }

    /** The recorder of the first extension that has one. */
    Optional<NodeRecorder> recorder(Settings settings, Ticker ticker) {
        for (var extension : all) {
            if (extension instanceof NodeRecorder.Source source) {
                return source.recorder(settings, ticker);
            }
        }
        return Optional.empty();
    }

    List<Option<?>> options() {
        return all.stream().flatMap(extension -> extension.options().stream()).toList();
    }

    /**
     * Mounts all of them, each once. The routes of an extension without a port of its own are on
     * every port, because pages on any port may need them, such as those of the browser login.
     *
     * @param mayOpenPorts otherwise all routes are on the port of the services
     */
    Mounted mount(Surface.Mounted application, boolean mayOpenPorts) {
        var ports = new LinkedHashMap<Option<Integer>, List<Route>>();
        var routes = new ArrayList<Route>();
        var everywhere = new ArrayList<Route>();
        var around = new ArrayList<Function<Route, Filter>>();
        for (var extension : all) {
            var mount = extension.mount(application);
            var port = mount.port().filter(ownPort -> mayOpenPorts);
            port.ifPresentOrElse(
                    ownPort -> ports.put(ownPort.option(), new ArrayList<>(mount.routes())),
                    () -> everywhere.addAll(mount.routes()));
            routes.addAll(
                    port.map(ownPort -> List.copyOf(ownPort.shared())).orElseGet(mount::routes));
            around.add(mount.around());
        }
        ports.values().forEach(own -> own.addAll(everywhere));
        return new Mounted(routes, around, ports);
    }

    /**
     * The routes and filters of all management extensions.
     *
     * @param routes on the port of the services
     * @param around filters for one route, the outermost first
     * @param ports by the option that names the port, the routes on a port of their own
     */
    record Mounted(
            List<Route> routes,
            List<Function<Route, Filter>> around,
            Map<Option<Integer>, List<Route>> ports) {}
}
