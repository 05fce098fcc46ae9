package post.stock.service;

import io.doudou.app.Application;
import io.doudou.call.Caller;
import io.doudou.data.Database;
import io.doudou.data.inbox.Inbox;
import io.doudou.data.schema.Tables;
import io.doudou.health.Check;
import io.doudou.job.Job;
import io.doudou.job.Schedule;
import io.doudou.option.Option;
import io.doudou.stream.Source;

import post.desk.DeskEvents;
import post.desk.DeskEventsTopics;
import post.stock.Stock;
import post.stock.StockRoutes;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

record Main(String sign, ShelfRowDao shelf, AtomicBoolean isFlooded) implements Stock {

    static final Option<String> SIGN = Option.text("POST_SIGN", "none");
    static final Option<String> HABIT = Option.text("STOCK_HABIT", "");

    static void main(String[] args) {
        var app = Application.from(args, SIGN, HABIT);
        var database = app.use(Database.of(app.settings()));
        app.use(Inbox.of(database));
        Tables.update(database, ShelfRow.class);
        var stock =
                new Main(app.settings().get(SIGN), ShelfRowDao.of(database), new AtomicBoolean());
        switch (app.settings().get(HABIT)) {
            case "closed" -> {}
            case "listens" -> app.subscribe(DeskEventsTopics.onSent(_ -> {}));
            case "counts" ->
                    app.job(
                            Job.of("count", Schedule.every(Duration.ofDays(1)), () -> {})
                                    .onOneNode());
            default -> app.subscribe(DeskEventsTopics.onSent(stock::store).queue("stock").once());
        }
        app.check(Check.ping("floor", stock::requireDry)).serve(StockRoutes.of(stock)).run();
    }

    private void store(DeskEvents.Sent parcel) {
        shelf.insert(new ShelfRow(0, parcel.id()));
    }

    private void requireDry() {
        if (isFlooded.get()) {
            throw new IllegalStateException("wet");
        }
    }

    @Override
    public String describe(List<String> words) {
        System.getLogger("Stock").log(System.Logger.Level.INFO, "describes " + words);
        try {
            words.add("changed");
        } catch (UnsupportedOperationException immutable) {
            // Then the caller's list is safe all the more.
        }
        return Caller.current().name() + " at " + sign;
    }

    @Override
    public String inventory() {
        return "secret";
    }

    @Override
    public List<Long> received() {
        return shelf.selectAll().stream().map(ShelfRow::parcel).toList();
    }

    @Override
    public Source<String> labels(int count) {
        return Source.of(
                () -> IntStream.range(0, count).mapToObj(it -> "x".repeat(1000) + it).iterator());
    }

    @Override
    public void flood(boolean on) {
        isFlooded.set(on);
    }
}
