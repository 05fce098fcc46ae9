package io.doudou.benchmarks;

import io.doudou.app.Application;
import io.doudou.broker.Broker;
import io.doudou.broker.Listeners;
import io.doudou.broker.Message;
import io.doudou.fault.Fault;
import io.doudou.http.Call;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * A service whose traffic fills the memory of the recorder: traces of all sizes, with long log
 * lines of two bytes a character, many kinds of failures, and ever new names.
 */
final class ConsoleFlood {

    static final String PATH = "/flood";

    private static final System.Logger LOG = System.getLogger("flood");
    private static final String TEXT = "\u4e66".repeat(2000);
    private static final String TOPIC = "flooded";
    private static final int[] LINES = {0, 1, 6, 40};
    private static final int STATUSES = 40;

    private final AtomicInteger count = new AtomicInteger();
    private final ServiceClient self;
    private final Broker broker;

    private ConsoleFlood(Application application) {
        this.self = application.client("flood");
        this.broker = application.broker();
    }

    static void serve(String[] arguments) {
        var application = Application.from(arguments);
        // The lines are recorded, but not written: they would fill the disk.
        for (var handler : Logger.getLogger("").getHandlers()) {
            if (handler.getClass().getSimpleName().equals("LogWriter")) {
                handler.setLevel(Level.OFF);
            }
        }
        var flood = new ConsoleFlood(application);
        var routes =
                Routes.of("flood", ConsoleFlood.class)
                        .route(Route.of("Ready", "GET", "/user", _ -> Response.of(200)))
                        .route(Route.of("Flood", "GET", PATH, _ -> flood.work()))
                        .route(Route.of("Fail", "GET", "/fail", _ -> flood.fail()));
        application.serve(routes).subscribe(Listeners.none().on(TOPIC, _ -> flood.log())).run();
    }

    private Response work() {
        int number = count.incrementAndGet();
        log();
        broker.publish(number % 2 == 0 ? TOPIC : TOPIC + number, Message.of(new byte[0]));
        if (number % 3 == 0) {
            try {
                self.none(Call.of(number + TEXT, "GET", "/fail"));
            } catch (Fault expected) {
                return Response.of(200);
            }
        }
        return Response.of(200);
    }

    private Response fail() {
        throw new Fault(510 + ThreadLocalRandom.current().nextInt(STATUSES), "flood", TEXT);
    }

    private void log() {
        for (int left = LINES[ThreadLocalRandom.current().nextInt(LINES.length)];
                left > 0;
                left--) {
            LOG.log(System.Logger.Level.WARNING, TEXT);
        }
    }
}
