package types;

import io.doudou.app.Application;
import io.doudou.option.Settings;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts the four services for a test, on a free port. */
final class Types {

    private static final Map<String, String> LOCAL =
            Map.of("GDD_HOST", "127.0.0.1", "GDD_PORT", "0");

    private Types() {}

    static Application start() {
        return Main.serve(application(LOCAL)).start();
    }

    /** Starts the services with a relay that records each request. */
    static Application start(DocumentRelay relay) {
        return Main.serve(application(LOCAL)).filter(relay::recordExchange).start();
    }

    /** The relay, which calls the services at {@code server}. */
    static Application startRelay(DocumentRelay relay, Application server)
            throws ReflectiveOperationException {
        var environment = new HashMap<>(addresses(server));
        environment.putAll(LOCAL);
        // The refusals of a third party would not be passed on.
        environment.put("GDD_CLIENT_METADATA_FORWARD", "scalarsvc,shapesvc,placesvc,limitsvc");
        var application = application(environment).filter(relay::compare);
        for (var name : DocumentRelay.services()) {
            application.serve(relay.routes(name, application));
        }
        return application.start();
    }

    /** An application that serves nothing and finds the services where {@code server} is. */
    static Application callerOf(Application server) {
        return application(addresses(server));
    }

    private static Map<String, String> addresses(Application server) {
        return Stream.of("SCALARSVC", "SHAPESVC", "PLACESVC", "LIMITSVC")
                .collect(Collectors.toMap(name -> name, name -> server.address()));
    }

    private static Application application(Map<String, String> environment) {
        return Application.with(Settings.load(new String[0], environment, Path.of("")));
    }
}
