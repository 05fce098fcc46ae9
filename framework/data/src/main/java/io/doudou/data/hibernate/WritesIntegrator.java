package io.doudou.data.hibernate;

import io.doudou.data.sql.DelayedWrites;
import io.doudou.data.sql.TenantCaches;

import org.hibernate.boot.Metadata;
import org.hibernate.boot.spi.BootstrapContext;
import org.hibernate.engine.jdbc.connections.spi.ConnectionProvider;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.integrator.spi.Integrator;
import org.hibernate.service.spi.SessionFactoryServiceRegistry;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;

import javax.sql.DataSource;

/**
 * Adds a {@link WritesListener} and a {@link TenantsListener} to each session factory on the
 * DataSource of a database.
 */
public final class WritesIntegrator implements Integrator {

    private static final Logger LOG = System.getLogger(WritesIntegrator.class.getName());

    @Override
    public void integrate(
            Metadata metadata, BootstrapContext context, SessionFactoryImplementor factory) {
        try {
            var provider = factory.getServiceRegistry().getService(ConnectionProvider.class);
            var source =
                    provider != null && provider.isUnwrappableAs(DataSource.class)
                            ? provider.unwrap(DataSource.class)
                            : null;
            if (source != null && source.isWrapperFor(DelayedWrites.class)) {
                new WritesListener(source.unwrap(DelayedWrites.class)).addTo(factory);
                new TenantsListener(source.unwrap(TenantCaches.class)).addTo(factory);
            }
        } catch (SQLException | RuntimeException ofAnotherDatabase) {
            LOG.log(Level.DEBUG, "Hibernate's DataSource cannot be unwrapped", ofAnotherDatabase);
        } catch (LinkageError otherVersion) {
            LOG.log(
                    Level.WARNING,
                    "with this version of Hibernate, entities that it never writes are not noticed",
                    otherVersion);
        }
    }

    /** Hibernate 5 calls this instead, and must still start. */
    public void integrate(
            Metadata metadata,
            SessionFactoryImplementor factory,
            SessionFactoryServiceRegistry services) {}

    /** Abstract in earlier versions. */
    @Override
    public void disintegrate(
            SessionFactoryImplementor factory, SessionFactoryServiceRegistry services) {}
}
