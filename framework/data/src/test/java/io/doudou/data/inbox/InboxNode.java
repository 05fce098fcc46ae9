package io.doudou.data.inbox;

import io.doudou.call.CallScope;
import io.doudou.data.Database;
import io.doudou.data.DatabaseOptions;
import io.doudou.fault.Fault;
import io.doudou.option.Settings;
import io.doudou.release.ProjectDefaults;

import java.io.Closeable;
import java.util.Map;

/** An inbox with its database. It uses only what each release with an inbox has. */
public final class InboxNode implements Closeable {

    private final Database database;
    private final Inbox inbox;

    public InboxNode(String url, String defaults) {
        database =
                Database.of(
                        Settings.none()
                                .with(DatabaseOptions.URL, url)
                                .with(ProjectDefaults.SETTING, defaults));
        inbox = Inbox.of(database);
    }

    /** Describes the outcome of a call, or of an event if there are no arguments. */
    public String run(String id, String arguments, Map<String, String> metadata, String result)
            throws Exception {
        var scope = CallScope.NONE;
        for (var each : metadata.entrySet()) {
            scope = scope.with(each.getKey(), each.getValue());
        }
        var key = arguments.isEmpty() ? Keys.event(id) : Keys.call(id, arguments);
        try {
            return scope.call(() -> Keys.run(inbox, key, () -> result));
        } catch (Fault refusal) {
            return refusal.code();
        }
    }

    @Override
    public void close() {
        inbox.close();
        database.close();
    }
}
