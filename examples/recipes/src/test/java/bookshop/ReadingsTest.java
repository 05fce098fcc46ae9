package bookshop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import bookshop.Readings.Purchase;
import bookshop.Readings.Ticket;

import io.doudou.app.Application;
import io.doudou.data.Database;
import io.doudou.data.Transaction;
import io.doudou.data.Transaction.Isolation;
import io.doudou.data.inbox.Inbox;
import io.doudou.fault.Fault;
import io.doudou.option.Settings;

import org.jooq.DSLContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.util.UUID;

/** The samples of the guide to {@code @Once}. */
class ReadingsTest {

    @AutoClose private final Application app = Application.onFreePort(Settings.none());
    private final Database database = app.use(Database.at("jdbc:h2:mem:" + UUID.randomUUID()));
    private final DSLContext sql = database.jooq();

    @Test
    void aSeatIsSoldOnceAndADeclinedCardIsRecorded() {
        sql.execute("create table ticket (seat int); create table declined (card varchar(20))");
        // region: terms
        var strict = Transaction.PLAIN.isolated(Isolation.SERIALIZABLE).attempts(5);
        app.use(Inbox.of(database).with("POST /tickets", strict));
        // endregion
        app.serve(ReadingsRoutes.of(this::buy)).start();
        var readings = ReadingsClient.of(app);

        assertThat(readings.buy(new Purchase(7, "valid")).seat()).isEqualTo(7);
        assertThatThrownBy(() -> readings.buy(new Purchase(7, "valid")))
                .hasMessageContaining("seat.taken");
        assertThatThrownBy(() -> readings.buy(new Purchase(8, "expired")))
                .hasMessageContaining("card.declined");
        assertThat(sql.fetchValues("select card from declined")).hasSize(1);
    }

    private Ticket buy(Purchase purchase) {
        if (!sql.fetch("select * from ticket where seat = ?", purchase.seat()).isEmpty()) {
            throw new Fault(409, "seat.taken", "This seat is sold.");
        }
        if (purchase.card().equals("expired")) {
            // region: keep
            Inbox.keep(() -> sql.execute("insert into declined values (?)", purchase.card()));
            throw new Fault(402, "card.declined", "The card was declined.");
            // endregion
        }
        sql.execute("insert into ticket values (?)", purchase.seat());
        // region: id
        var ticket = new Ticket(Inbox.currentId(), purchase.seat());
        // endregion
        return ticket;
    }

    @Test
    void termsForAnotherRouteStopTheStart() {
        app.use(Inbox.of(database).with("POST /ticket", Transaction.PLAIN));

        assertThatThrownBy(app.serve(ReadingsRoutes.of(this::buy))::start)
                .hasMessageContaining("[POST /tickets]");
    }
}
