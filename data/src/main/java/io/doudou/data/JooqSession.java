package io.doudou.data;

import org.jooq.ConnectionProvider;
import org.jooq.DSLContext;
import org.jooq.ExecuteContext;
import org.jooq.ExecuteListener;
import org.jooq.conf.Settings;
import org.jooq.impl.DSL;
import org.jooq.impl.DefaultConfiguration;

import java.io.Serial;
import java.sql.Connection;
import java.sql.SQLException;

/** Makes jOOQ join the current transaction and throw the exceptions of this package. */
final class JooqSession implements ConnectionProvider {

    private final Database database;

    private JooqSession(Database database) {
        this.database = database;
    }

    static DSLContext open(Database database) {
        disableBanner();
        var configuration = new DefaultConfiguration();
        configuration.set(database.dialect().jooq());
        configuration.set(new JooqSession(database));
        configuration.set(new Settings().withExecuteLogging(false));
        configuration.set(new ExceptionTranslator(database));
        return DSL.using(configuration);
    }

    /** A jOOQ context on one connection, which throws jOOQ's own exceptions. */
    static DSLContext on(Connection connection, Dialect dialect) {
        disableBanner();
        return DSL.using(connection, dialect.jooq());
    }

    /** Turns off jOOQ's startup banner, which only system properties can do. */
    private static void disableBanner() {
        System.getProperties().putIfAbsent("org.jooq.no-logo", "true");
        System.getProperties().putIfAbsent("org.jooq.no-tips", "true");
    }

    @Override
    public Connection acquire() {
        var joined = database.transactionConnection();
        return joined == null ? database.connect() : joined;
    }

    @Override
    public void release(Connection connection) {
        if (connection != database.transactionConnection()) {
            try {
                connection.close();
            } catch (SQLException failure) {
                throw Failures.inTransaction(failure);
            }
        }
    }

    /** Replaces jOOQ's exceptions. */
    private static final class ExceptionTranslator implements ExecuteListener {
        @Serial private static final long serialVersionUID = 1;

        private final transient Database database;

        ExceptionTranslator(Database database) {
            this.database = database;
        }

        @Override
        public void exception(ExecuteContext context) {
            var failure = context.sqlException();
            if (failure != null) {
                context.exception(database.failed(failure));
            }
        }
    }
}
