package post.desk.service;

import io.doudou.app.Application;
import io.doudou.call.Caller;
import io.doudou.data.Database;
import io.doudou.data.inbox.Inbox;
import io.doudou.data.outbox.Outbox;
import io.doudou.data.schema.Tables;
import io.doudou.option.Option;

import post.desk.Desk;
import post.desk.DeskEvents;
import post.desk.DeskEventsTopics;
import post.desk.DeskRoutes;
import post.stock.Stock;
import post.stock.StockClient;

import java.util.ArrayList;
import java.util.List;

record Main(String sign, ParcelRowDao parcels, DeskEvents events, Stock stock) implements Desk {

    static final Option<String> SIGN = Option.text("POST_SIGN", "none");

    static void main(String[] args) {
        var app = Application.from(args, SIGN);
        var database = app.use(Database.of(app.settings()));
        app.use(Inbox.of(database));
        Tables.update(database, ParcelRow.class);
        var events = DeskEventsTopics.publisher(app.use(Outbox.of(database, app.broker())));
        var desk =
                new Main(
                        app.settings().get(SIGN),
                        ParcelRowDao.of(database),
                        events,
                        StockClient.of(app));
        app.serve(DeskRoutes.of(desk)).run();
    }

    @Override
    public long send() {
        long id = parcels.insert(new ParcelRow(0, sign)).id();
        events.sent(new DeskEvents.Sent(id));
        return id;
    }

    @Override
    public String askAsDesk() {
        var words = new ArrayList<>(List.of(sign));
        return Caller.PROGRAM.call(() -> stock.describe(words)) + " " + words;
    }

    @Override
    public String askAsClient() {
        return stock.describe(List.of());
    }
}
