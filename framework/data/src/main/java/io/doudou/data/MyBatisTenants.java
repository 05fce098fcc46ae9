package io.doudou.data;

import io.doudou.call.Tenant;

import org.apache.ibatis.cache.CacheKey;
import org.apache.ibatis.executor.Executor;
import org.apache.ibatis.mapping.BoundSql;
import org.apache.ibatis.mapping.MappedStatement;
import org.apache.ibatis.plugin.Interceptor;
import org.apache.ibatis.plugin.Intercepts;
import org.apache.ibatis.plugin.Invocation;
import org.apache.ibatis.plugin.Signature;
import org.apache.ibatis.session.ResultHandler;
import org.apache.ibatis.session.RowBounds;

import java.util.Optional;

/**
 * Empties the cache of one MyBatis session when its tenant changes. Row security never sees a query
 * that the cache answers. Not thread-safe, like the session.
 */
@Intercepts({
    @Signature(
            type = Executor.class,
            method = "query",
            args = {MappedStatement.class, Object.class, RowBounds.class, ResultHandler.class}),
    @Signature(
            type = Executor.class,
            method = "query",
            args = {
                MappedStatement.class,
                Object.class,
                RowBounds.class,
                ResultHandler.class,
                CacheKey.class,
                BoundSql.class
            }),
    @Signature(
            type = Executor.class,
            method = "queryCursor",
            args = {MappedStatement.class, Object.class, RowBounds.class})
})
final class MyBatisTenants implements Interceptor {

    private Optional<Tenant> cached = Tenant.find();

    @Override
    public Object intercept(Invocation call) throws ReflectiveOperationException {
        var current = Tenant.find();
        if (!current.equals(cached) && call.getTarget() instanceof Executor executor) {
            executor.clearLocalCache();
            cached = current;
        }
        return call.proceed();
    }
}
