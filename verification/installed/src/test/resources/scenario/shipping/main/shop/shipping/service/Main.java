package shop.shipping.service;

import io.doudou.app.Application;
import io.doudou.data.Database;
import io.doudou.data.inbox.Inbox;
import io.doudou.data.outbox.Outbox;
import io.doudou.option.Option;

import shop.openings.Openings.Opening;
import shop.openings.OpeningsTopics;
import shop.orders.PackingClient;
import shop.payments.PaymentEventsTopics;
import shop.shipping.ShippingRoutes;
import shop.shipping.service.PackingTasks.Task;

import java.time.Duration;
import java.util.concurrent.CopyOnWriteArrayList;

public final class Main {

    static final Option<Duration> DELAY = Option.duration("PACKING_DELAY", Duration.ofDays(3));

    static void main(String[] args) {
        open(Application.from(args, DELAY, Troubles.LASTING)).run();
    }

    public static Application open(Application app) {
        var database = app.use(Database.of(app.settings()));
        var outbox = app.use(Outbox.of(database, app.broker()));
        app.callFilter(
                (attempt, next) -> {
                    attempt.header("Warehouse", "north");
                    next.run();
                });
        var neighbours = new CopyOnWriteArrayList<String>();
        var troubles = new Troubles(app.settings(), OpeningsTopics.publisher(outbox));
        var warehouse =
                new Warehouse(
                        ParcelRowDao.of(database), PackingClient.of(app), neighbours, troubles);
        var later = PackingTasksTopics.publisher(outbox.after(app.settings().get(DELAY)));
        app.subscribe(
                PaymentEventsTopics.onDecided(it -> later.pack(new Task(it.orderId())))
                        .queue("shipping"));
        app.subscribe(PackingTasksTopics.of(warehouse).queue("shipping").once());
        app.use(Inbox.of(database));
        app.subscribe(
                OpeningsTopics.onOpened(it -> neighbours.add(it.service())).queue("shipping"));
        app.subscribe(OpeningsTopics.onOpened(troubles::awaitEndOfJam).queue("printer"));
        OpeningsTopics.publisher(outbox).opened(new Opening("shipping"));
        app.filter((request, next) -> next.handle(request).with("Client", request.remoteAddress()));
        return app.serve(ShippingRoutes.of(warehouse));
    }
}
