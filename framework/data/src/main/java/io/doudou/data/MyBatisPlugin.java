package io.doudou.data;

import io.doudou.api.Api;

import org.apache.ibatis.executor.BatchExecutor;
import org.apache.ibatis.executor.Executor;
import org.apache.ibatis.mapping.MappedStatement;
import org.apache.ibatis.plugin.Interceptor;
import org.apache.ibatis.plugin.Intercepts;
import org.apache.ibatis.plugin.Invocation;
import org.apache.ibatis.plugin.Plugin;
import org.apache.ibatis.plugin.Signature;
import org.apache.ibatis.transaction.TransactionException;
import org.apache.ibatis.transaction.jdbc.JdbcTransaction;

import java.sql.SQLException;

/**
 * Makes a session of MyBatis a transaction from its opening, and passes on each commit and
 * rollback. MyBatis itself begins with its first statement, and skips both unless a mapper has
 * written. Sessions that Spring manages are left alone. Thread-safe.
 *
 * <pre>{@code
 * configuration.addInterceptor(new MyBatisPlugin());
 * }</pre>
 */
@Api
@Intercepts({
    @Signature(
            type = Executor.class,
            method = "update",
            args = {MappedStatement.class, Object.class}),
    @Signature(type = Executor.class, method = "commit", args = boolean.class),
    @Signature(type = Executor.class, method = "rollback", args = boolean.class),
    @Signature(type = Executor.class, method = "close", args = boolean.class)
})
@SuppressWarnings("exports") // Only programs with MyBatis see this class.
public final class MyBatisPlugin implements Interceptor {

    private static final String LOOSE_BATCH =
            "a batch with auto-commit may be sent after the transaction or never, so both are"
                    + " discarded: open the session without auto-commit, and commit it";

    /** Creates the plugin, for sessions on any {@link Database#dataSource}. */
    public MyBatisPlugin() {}

    @Override
    public Object plugin(Object target) {
        try {
            // Taking the connection begins the transaction.
            boolean isShared =
                    target instanceof Executor executor
                            && executor.getTransaction() instanceof JdbcTransaction transaction
                            && transaction.getConnection().isWrapperFor(LentConnection.class);
            var guarded =
                    target instanceof Executor ? Plugin.wrap(target, new MyBatisTenants()) : target;
            return isShared ? Plugin.wrap(guarded, this) : guarded;
        } catch (SQLException failure) {
            throw new TransactionException(
                    "cannot begin a transaction: " + failure.getMessage(), failure);
        }
    }

    @Override
    public Object intercept(Invocation call) throws Throwable {
        if (call.getMethod().getName().equals("update")) {
            return update(call);
        }
        if (!call.getMethod().getName().equals("close")) {
            // The argument says whether the call must reach the connection.
            call.getArgs()[0] = true;
        } else if (call.getTarget() instanceof Executor executor && !executor.isClosed()) {
            executor.getTransaction().getConnection().unwrap(LentConnection.class).beforeClose();
        }
        return call.proceed();
    }

    /** Only the result of an update shows that the session collects batches. */
    private static Object update(Invocation call)
            throws ReflectiveOperationException, SQLException {
        var count = call.proceed();
        if (count.equals(BatchExecutor.BATCH_UPDATE_RETURN_VALUE)
                && call.getTarget() instanceof Executor executor) {
            var connection = executor.getTransaction().getConnection();
            var session = connection.unwrap(LentConnection.class).sessionOfThread();
            if (session != null && connection.getAutoCommit()) {
                executor.rollback(false);
                session.abortInnermost(LOOSE_BATCH);
                throw new SQLException(LOOSE_BATCH);
            }
        }
        return count;
    }
}
