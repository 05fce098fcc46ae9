package io.doudou.data;

import io.doudou.call.SpanRecorder;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Records a tracing span for each statement, with its SQL but without its values. */
final class StatementSpans implements StatementListener {

    private static final int SQL_CHARS_MAX = 2000;

    /** Programs repeat few statements, and reading one costs more than recording it. */
    private static final int DESCRIPTIONS_MAX = 128;

    /** Long enough for the outbox's scripts, and for queries with nested rows. */
    private static final int KEPT_CHARS_MAX = 8000;

    private final Dialect dialect;
    private final SpanRecorder recorder;
    private final Map<String, Description> descriptions = new ConcurrentHashMap<>();

    private record Description(String name, Map<String, String> attributes) {}

    StatementSpans(Dialect dialect, SpanRecorder recorder) {
        this.dialect = dialect;
        this.recorder = recorder;
    }

    /** Does the same work, and records nothing. */
    static StatementListener discarding(Dialect dialect) {
        var discarded =
                new SpanRecorder.Span() {
                    @Override
                    public void failed(Throwable failure) {}

                    @Override
                    public void close() {}
                };
        return new StatementSpans(dialect, (_, _) -> discarded);
    }

    @Override
    public Run begin(Execution execution) {
        var description = description(execution.sql());
        var span = recorder.begin(description.name(), description.attributes());
        // Ends when the database has responded: reading the rows is the work of the program.
        return failure -> {
            if (failure != null) {
                span.failed(failure);
            }
            span.close();
        };
    }

    private Description description(String sql) {
        if (sql.length() > KEPT_CHARS_MAX) {
            return describe(sql);
        }
        var known = descriptions.get(sql);
        if (known == null) {
            if (descriptions.size() >= DESCRIPTIONS_MAX) {
                descriptions.clear();
            }
            known = describe(sql);
            descriptions.put(sql, known);
        }
        return known;
    }

    private Description describe(String sql) {
        var masked = SqlMask.of(sql, dialect);
        var operation = SqlInspector.operation(masked);
        var table = SqlInspector.table(masked);
        var attributes = new HashMap<String, String>();
        attributes.put("db.system.name", dialect == Dialect.H2 ? "h2database" : dialect.product());
        attributes.put("db.operation.name", operation);
        attributes.put("db.query.text", StatementLog.shortened(masked, SQL_CHARS_MAX));
        if (!table.isEmpty()) {
            attributes.put("db.collection.name", table);
        }
        return new Description((operation + " " + table).strip(), Map.copyOf(attributes));
    }
}
