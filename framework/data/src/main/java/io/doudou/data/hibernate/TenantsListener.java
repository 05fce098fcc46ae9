package io.doudou.data.hibernate;

import io.doudou.call.Tenant;
import io.doudou.data.sql.TenantCaches;

import org.hibernate.SessionFactory;
import org.hibernate.SessionFactoryObserver;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.LoadEvent;
import org.hibernate.event.spi.LoadEventListener;
import org.hibernate.event.spi.PostInsertEvent;
import org.hibernate.event.spi.PostInsertEventListener;
import org.hibernate.event.spi.PostLoadEvent;
import org.hibernate.event.spi.PostLoadEventListener;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.stream.Stream;

/**
 * Refuses entities with tenants from Hibernate's caches, which row security never sees.
 * Thread-safe.
 */
final class TenantsListener
        implements LoadEventListener, PostLoadEventListener, PostInsertEventListener {

    private final TenantCaches caches;

    /** The tenant for which each session holds such entities. */
    private final Map<Object, Optional<Tenant>> sessions =
            Collections.synchronizedMap(new WeakHashMap<>());

    TenantsListener(TenantCaches caches) {
        this.caches = caches;
    }

    void addTo(SessionFactoryImplementor factory) {
        if (factory.getSessionFactoryOptions().isQueryCacheEnabled()) {
            caches.noteQueryCache();
        }
        factory.addObserver(
                new SessionFactoryObserver() {
                    @Override
                    public void sessionFactoryCreated(SessionFactory created) {
                        noteCached(factory);
                    }
                });
        var listeners = factory.getEventEngine().getListenerRegistry();
        listeners.getEventListenerGroup(EventType.LOAD).prependListener(this);
        listeners.getEventListenerGroup(EventType.POST_LOAD).appendListener(this);
        listeners.getEventListenerGroup(EventType.POST_INSERT).appendListener(this);
    }

    /** Collections, natural ids and stateless sessions fill the cache without these events. */
    private void noteCached(SessionFactoryImplementor factory) {
        var model = factory.getMappingMetamodel();
        model.forEachEntityDescriptor(entity -> {
            if (entity.canReadFromCache() || entity.hasNaturalIdCache()) {
                Stream.of(entity.getQuerySpaces())
                        .forEach(table -> caches.noteCached(table.toString()));
            }
        });
        model.forEachCollectionDescriptor(collection -> {
            if (collection.hasCache()) {
                Stream.of(collection.getCollectionSpaces()).forEach(caches::noteCached);
            }
        });
    }

    @Override
    public void onLoad(LoadEvent event, LoadType type) {
        var name = event.getEntityClassName();
        if (name != null) {
            check(
                    event.getSession(),
                    event.getSession()
                            .getFactory()
                            .getMappingMetamodel()
                            .findEntityDescriptor(name));
        }
    }

    @Override
    public void onPostLoad(PostLoadEvent event) {
        check(event.getSession(), event.getPersister());
    }

    @Override
    public void onPostInsert(PostInsertEvent event) {
        check(event.getSession(), event.getPersister());
    }

    @Override
    public boolean requiresPostCommitHandling(EntityPersister entity) {
        return false;
    }

    private void check(@Nullable Object session, @Nullable EntityPersister entity) {
        if (entity == null
                || Stream.of(entity.getQuerySpaces())
                        .noneMatch(table -> caches.hasTenants(table.toString()))) {
            return;
        }
        if (entity.canReadFromCache()) {
            caches.refuseCache(
                    "Hibernate's second-level cache would give a %s of one tenant to another: do not cache it"
                            .formatted(entity.getEntityName()));
        }
        var tenant = Tenant.find();
        if (session != null && !sessions.computeIfAbsent(session, _ -> tenant).equals(tenant)) {
            caches.refuseCache(
                    "this session of Hibernate holds the entities of another tenant: open one for"
                            + " each");
        }
    }
}
