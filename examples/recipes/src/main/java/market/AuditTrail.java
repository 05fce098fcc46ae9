package market;

import io.doudou.app.Application;
import io.doudou.data.Database;
import io.doudou.data.inbox.Inbox;
import io.doudou.data.schema.Tables;

/** Records each change of an order. */
public final class AuditTrail {
    private AuditTrail() {}

    public static AuditEntryDao open(Application app) {
        var database = app.use(Database.of(app.settings()));
        Tables.update(database, AuditEntry.class);
        // region: record
        var trail = AuditEntryDao.of(database);
        app.use(Inbox.of(database));
        app.subscribe(
                OrderEventsTopics.onChanged(order ->
                                trail.insert(
                                        new AuditEntry(
                                                0, null, order.id(), order.status(), null, null)))
                        .queue("audit")
                        .once());
        // endregion
        return trail;
    }
}
