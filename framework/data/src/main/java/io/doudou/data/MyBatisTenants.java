package io.doudou.data;

import io.doudou.call.Tenant;
import io.doudou.data.sql.TenantCaches;

import org.apache.ibatis.cache.CacheKey;
import org.apache.ibatis.executor.Executor;
import org.apache.ibatis.mapping.BoundSql;
import org.apache.ibatis.mapping.MappedStatement;
import org.apache.ibatis.plugin.Interceptor;
import org.apache.ibatis.plugin.Intercepts;
import org.apache.ibatis.plugin.Invocation;
import org.apache.ibatis.plugin.Signature;
import org.apache.ibatis.reflection.ParamNameResolver;
import org.apache.ibatis.session.ResultHandler;
import org.apache.ibatis.session.RowBounds;

import java.sql.SQLException;
import java.util.Optional;

/**
 * Empties the cache of one MyBatis session when its tenant changes, and refuses the cache that
 * sessions share. Row security never sees a query that the cache answers. Not thread-safe, like the
 * session.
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
    public Object intercept(Invocation call) throws ReflectiveOperationException, SQLException {
        refuseSharedCache((MappedStatement) call.getArgs()[0], call.getArgs()[1]);
        var current = Tenant.find();
        if (!current.equals(cached) && call.getTarget() instanceof Executor executor) {
            executor.clearLocalCache();
            cached = current;
        }
        return call.proceed();
    }

    private static void refuseSharedCache(MappedStatement query, Object parameter)
            throws SQLException {
        var configuration = query.getConfiguration();
        if (query.getCache() == null
                || !query.isUseCache()
                || !configuration.isCacheEnabled()
                || configuration.getEnvironment() == null) {
            return;
        }
        var source = configuration.getEnvironment().getDataSource();
        if (source.isWrapperFor(TenantCaches.class)) {
            var caches = source.unwrap(TenantCaches.class);
            if (caches.hasTenants(
                    query.getBoundSql(ParamNameResolver.wrapToMapIfCollection(parameter, null))
                            .getSql())) {
                caches.refuseCache(
                        "the cache of %s would give the rows of one tenant to another: set useCache to false"
                                .formatted(query.getId()));
            }
        }
    }
}
