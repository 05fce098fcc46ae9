package io.doudou.management;

import io.doudou.app.Application;
import io.doudou.http.Routes;
import io.doudou.http.Surface;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.registry.Roster;
import io.doudou.task.WorkerStatus;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;

/**
 * The management pages of an application whose registry view, status and background work are set by
 * the test.
 */
final class ManagementFixture implements AutoCloseable {

    private final HttpClient client = HttpClient.newHttpClient();
    private final Application application;
    private final FakeRoster view;
    private volatile boolean stopping;
    private volatile Workers workers = new Workers(Ticker.system());

    ManagementFixture(FakeRoster view, Ticker ticker) {
        this.view = view;
        var routes = Routes.of("pages", UserService.class);
        for (var route : new Management(ticker).mount(new View()).routes()) {
            routes = routes.route(route);
        }
        application = Application.onFreePort(Settings.none()).serve(routes).start();
    }

    String address() {
        return application.address() + "/go-doudou/";
    }

    HttpResponse<String> get(String path) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(address()).resolve(path)).build();
        return client.send(request, BodyHandlers.ofString());
    }

    /** Makes the application report that it stops. */
    void stop() {
        stopping = true;
    }

    @Override
    public void close() {
        stopping = true;
        application.close();
        client.close();
    }

    /** Sets the background work of the application. */
    void setWorkers(Workers replacement) {
        workers = replacement;
    }

    private final class View implements Surface.Mounted {
        @Override
        public Settings settings() {
            return Shop.managed().with(ManagementOptions.TRUST_LOOPBACK, true);
        }

        @Override
        public List<Option<?>> options() {
            return List.of();
        }

        @Override
        public List<Routes> services() {
            return List.of();
        }

        @Override
        public boolean ready() {
            return !stopping;
        }

        @Override
        public Roster roster() {
            return view;
        }

        @Override
        public List<WorkerStatus> workers() {
            return workers.statuses();
        }
    }
}
