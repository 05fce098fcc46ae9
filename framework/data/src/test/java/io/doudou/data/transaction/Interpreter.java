package io.doudou.data.transaction;

import static io.doudou.data.Conditions.allRows;

import static org.jooq.impl.DSL.noCondition;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.data.Database;
import io.doudou.data.Transaction;
import io.doudou.data.transaction.Step.Api;
import io.doudou.data.transaction.Step.Kind;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Runs one program on a real database, and deletes what it has stored. */
final class Interpreter {

    private final Database database;
    private final PostingDao postings;
    private final Broker outbox;
    private final Rival rival;
    private final List<String> trace = new ArrayList<>();
    private int attempts;

    /** The outbox must not deliver, so that its table keeps the events. */
    Interpreter(Database database, Broker outbox, Rival rival) {
        this.database = database;
        this.postings = PostingDao.of(database);
        this.outbox = outbox;
        this.rival = rival;
    }

    Outcome run(List<Step> program) {
        for (var step : program) {
            if (hasConflict(step)) {
                rival.begin();
            }
            attempts = 0;
            run(step);
            Thread.interrupted();
            rival.end();
        }
        var jooq = database.jooq();
        var events = jooq.fetch("select event_key from doudou_outbox order by id");
        var outcome = new Outcome(trace, rows(), events.getValues(0, String.class));
        jooq.execute("delete from doudou_outbox");
        postings.deleteWhere(allRows());
        return outcome;
    }

    private static boolean hasConflict(Step step) {
        return step instanceof Step.Conflict
                || (step instanceof Step.Try(var tried) && hasConflict(tried))
                || (step instanceof Step.InTransaction(_, var steps)
                        && steps.stream().anyMatch(Interpreter::hasConflict));
    }

    private void run(Step step) {
        switch (step) {
            case Step.Insert(var api, var ids, var amount) -> insert(api, ids, amount);
            case Step.Update(var api, var id, var amount) when api == Api.DAO ->
                    postings.update(new Posting(id, amount));
            case Step.Update(var api, var id, var amount) ->
                    execute(api, "update posting set amount = " + amount + " where id = " + id);
            case Step.Delete(var api, var id) when api == Api.DAO -> postings.delete(id);
            case Step.Delete(var api, var id) ->
                    execute(api, "delete from posting where id = " + id);
            case Step.Upsert(var id, var amount) -> postings.upsert(new Posting(id, amount));
            case Step.Publish(var event) ->
                    outbox.publish("postings", Message.of(event).with(Message.KEY, event));
            case Step.Read() -> trace.add(rows().toString());
            case Step.WrongSql(var api) -> execute(api, "select * from nothing");
            case Step.Conflict(var api) -> conflict(api);
            case Step.AfterCommit(var action) -> database.afterCommit(() -> trace.add(action));
            case Step.Throw() -> throw new IllegalStateException("changed my mind");
            case Step.HangUp() -> Thread.currentThread().interrupt();
            case Step.Try(var tried) -> attempt(tried);
            case Step.InTransaction(var kind, var steps) ->
                    transaction(kind, () -> steps.forEach(this::run));
        }
    }

    private Map<Long, Integer> rows() {
        var rows = new TreeMap<Long, Integer>();
        postings.select(noCondition()).forEach(row -> rows.put(row.id(), row.amount()));
        return rows;
    }

    private void insert(Api api, List<Long> ids, int amount) {
        var rows = ids.stream().map(id -> new Posting(id, amount)).toList();
        var inserts =
                ids.stream()
                        .map(id -> "insert into posting values (%d, %d)".formatted(id, amount))
                        .toList();
        if (api == Api.DAO && ids.size() == 1) {
            postings.insert(rows.getFirst());
        } else if (api == Api.DAO) {
            postings.insertAll(rows);
        } else if (ids.size() == 1) {
            execute(api, inserts.getFirst());
        } else if (api == Api.JOOQ) {
            database.jooq().batch(inserts.toArray(String[]::new)).execute();
        } else {
            jdbc(api, connection -> executeBatch(connection, inserts));
        }
    }

    private static int executeBatch(Connection connection, List<String> all) throws SQLException {
        try (var statement = connection.createStatement()) {
            for (var sql : all) {
                statement.addBatch(sql);
            }
            return statement.executeBatch().length;
        }
    }

    private void conflict(Api api) {
        if (attempts <= 1) {
            rival.defeat(sql -> execute(api, sql));
        }
    }

    private void execute(Api api, String sql) {
        if (api == Api.DAO || api == Api.JOOQ) {
            database.jooq().execute(sql);
            return;
        }
        jdbc(
                api,
                connection -> {
                    try (var statement = connection.createStatement()) {
                        return statement.execute(sql);
                    }
                });
    }

    private void jdbc(Api api, Database.Statement<Object> work) {
        database.jdbc(connection -> {
            try {
                return work.on(connection);
            } catch (SQLException failure) {
                if (api == Api.JDBC_CATCHING) {
                    return failure;
                }
                throw failure;
            }
        });
    }

    private void attempt(Step step) {
        try {
            run(step);
            trace.add("done");
        } catch (RuntimeException failure) {
            trace.add(failure.getClass().getSimpleName());
        }
    }

    private void transaction(Kind kind, Runnable steps) {
        switch (kind) {
            case PLAIN -> database.transaction(steps::run);
            case JOOQ -> database.jooq().transaction(_ -> steps.run());
            case JDBC -> database.jdbc(connection -> byHand(connection, steps));
            case READ_ONLY -> database.transaction(Transaction.PLAIN.readOnly(), steps::run);
            case RETRIED ->
                    database.transaction(
                            Transaction.PLAIN.attempts(2),
                            () -> {
                                attempts++;
                                steps.run();
                            });
        }
    }

    /** A transaction as JDBC's tutorials write it. */
    private static boolean byHand(Connection connection, Runnable steps) throws SQLException {
        connection.setAutoCommit(false);
        try {
            steps.run();
            connection.commit();
            return true;
        } catch (SQLException | RuntimeException failure) {
            connection.rollback();
            throw failure;
        } finally {
            connection.setAutoCommit(true);
        }
    }
}
