package io.doudou.data.outbox;

import io.doudou.broker.Broker;
import io.doudou.data.DatabaseException;
import io.doudou.data.StatementRefused;
import io.doudou.data.TransactionConflict;
import io.doudou.data.schema.IndexDefinition;
import io.doudou.data.schema.RecordDescription;
import io.doudou.data.schema.RecordDescription.Column;
import io.doudou.data.schema.Tables;

import java.util.List;
import java.util.Optional;

/** The tables of the outbox, and their creation. Times are Unix milliseconds. */
record OutboxSchema(OutboxSql sql) {

    static final int KEY_CHARS_MAX = 255;

    private static final Column ID =
            new Column("id", "LONG", List.of(), true, true, false, 0, 0, 0, "", "", "");

    private static final Column TOPIC = text("topic", Broker.TOPIC_CHARS_MAX);
    private static final Column KEY = text("event_key", KEY_CHARS_MAX);
    private static final Column MESSAGE = column("message", "BYTES");
    private static final Column FAILURE = text("failure", FailureColumn.CHARS_MAX);

    static final RecordDescription EVENTS =
            table(
                    "doudou_outbox",
                    "Events that wait to be delivered.",
                    List.of(
                            ID,
                            TOPIC,
                            KEY,
                            MESSAGE,
                            column("published_at", "LONG"),
                            column("due_at", "LONG"),
                            column("attempts", "INT"),
                            FAILURE),
                    index("doudou_outbox_lane", "topic", "event_key", "id"));

    static final RecordDescription SCHEDULED =
            table(
                    "doudou_outbox_scheduled",
                    "Events that enter the outbox at a later time.",
                    List.of(ID, TOPIC, KEY, MESSAGE, column("due_at", "LONG")),
                    index("doudou_outbox_scheduled_due", "due_at", "id"));

    static final RecordDescription QUEUES =
            table(
                    "doudou_outbox_queue",
                    "The queues for which the outbox keeps events.",
                    List.of(
                            new Column(
                                    "id", "LONG", List.of(), true, false, false, 0, 0, 0, "", "",
                                    ""),
                            TOPIC,
                            text("name", QueueName.CHARS_MAX),
                            column("used", "INT"),
                            column("served_at", "LONG")));

    static final RecordDescription DELIVERIES =
            table(
                    "doudou_outbox_delivery",
                    "Events that wait for one queue, and its dead letters.",
                    List.of(
                            ID,
                            column("queue_id", "LONG"),
                            KEY,
                            MESSAGE,
                            text("token", 36),
                            column("state", "INT"),
                            column("published_at", "LONG"),
                            column("due_at", "LONG"),
                            column("attempts", "INT"),
                            column("unanswered", "INT"),
                            column("spent", "LONG"),
                            column("outage", "INT"),
                            FAILURE),
                    index("doudou_outbox_delivery_due", "queue_id", "state", "due_at", "id"),
                    index("doudou_outbox_delivery_lane", "queue_id", "event_key", "id"));

    /** Creates those of these tables that are missing. */
    void create(RecordDescription... tables) {
        var missing = List.of(tables).stream().filter(table -> !exists(table)).toList();
        if (missing.isEmpty()) {
            return;
        }
        try {
            Tables.update(sql.database(), missing);
        } catch (DatabaseException failure) {
            // Another program may have been quicker.
            if (!missing.stream().allMatch(this::exists)) {
                throw failure;
            }
        }
    }

    /**
     * As {@link #create}, for tables that the outbox can do without; returns why it was refused.
     */
    Optional<String> tryCreate(RecordDescription... tables) {
        try {
            create(tables);
            return Optional.empty();
        } catch (TransactionConflict passing) {
            throw passing;
        } catch (StatementRefused | IllegalStateException refused) {
            return Optional.of(String.valueOf(refused.getMessage()));
        }
    }

    /**
     * The SQL name of an existing table with its schema, for transactions of the program, which may
     * have chosen another schema.
     */
    String qualifiedName(RecordDescription table) {
        var name = "[" + table.name() + "]";
        var dialect = sql.database().dialect();
        var query =
                switch (dialect) {
                    case POSTGRES ->
                            "select nspname from pg_namespace where oid = (select relnamespace from pg_class where oid = to_regclass('%s'))"
                                    .formatted(table.name());
                    case MARIADB, MYSQL -> "select database()";
                    case H2 -> "select current_schema";
                    case SQLITE -> "select 'main'";
                };
        return sql.query(query, row -> dialect.quoted(row.getString(1)) + "." + name).stream()
                // A proxy or H2's search path may find the table elsewhere.
                .filter(this::isReadable)
                .findFirst()
                .orElse(name);
    }

    boolean exists(RecordDescription table) {
        return isReadable("[" + table.name() + "]");
    }

    private boolean isReadable(String name) {
        try {
            sql.query("select [id] from %s where [id] = 0".formatted(name), _ -> true);
            return true;
        } catch (StatementRefused missing) {
            return false;
        }
    }

    private static RecordDescription table(
            String name, String comment, List<Column> columns, IndexDefinition... indexes) {
        return new RecordDescription(
                OutboxSchema.class.getName() + "." + name,
                name,
                comment,
                columns,
                List.of(indexes),
                List.of(),
                List.of());
    }

    private static IndexDefinition index(String name, String... columns) {
        return new IndexDefinition(name, false, List.of(columns));
    }

    private static Column column(String name, String kind) {
        return new Column(name, kind, List.of(), false, false, false, 0, 0, 0, "", "", "");
    }

    private static Column text(String name, int length) {
        return new Column(name, "STRING", List.of(), false, false, false, length, 0, 0, "", "", "");
    }
}
