package io.doudou.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.call.Tenant;
import io.doudou.data.schema.Tables;
import io.doudou.data.tenant.Note;
import io.doudou.data.tenant.NoteDao;

import jakarta.persistence.Cacheable;
import jakarta.persistence.CollectionTable;
import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;

import org.hibernate.SessionFactory;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.hibernate.boot.spi.SessionFactoryOptions;
import org.hibernate.cache.cfg.spi.DomainDataRegionBuildingContext;
import org.hibernate.cache.cfg.spi.DomainDataRegionConfig;
import org.hibernate.cache.spi.support.DomainDataStorageAccess;
import org.hibernate.cache.spi.support.RegionFactoryTemplate;
import org.hibernate.cache.spi.support.StorageAccess;
import org.hibernate.cfg.Configuration;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Row security never sees what a cache of Hibernate answers, so no tenant's rows may enter one. */
@Tag("system")
class HibernateCachesTest {
    private static final Tenant ACME = Tenant.of("acme");

    @AutoClose
    private final Database database = Database.at(Databases.forTenants(Dialect.POSTGRES));

    @Entity(name = "note")
    @Cacheable
    static class CachedNote {
        @Id long id;
        String text;
    }

    @Entity(name = "topic")
    @Cacheable
    static class Topic {
        @Id String code;

        @ElementCollection
        @CollectionTable(name = "note", joinColumns = @JoinColumn(name = "code"))
        @Column(name = "text")
        @Cache(usage = CacheConcurrencyStrategy.READ_ONLY)
        List<String> notes;
    }

    @BeforeEach
    void fill() {
        Tables.update(database, Note.class);
        ACME.run(() -> NoteDao.of(database).insert(new Note(1, null, "c", "secret", null, null)));
        database.jooq().execute("create table topic as select 'c'::varchar as code");
    }

    @Test
    void aCachedEntityIsRefusedInEachKindOfSession() {
        try (var factory = open(CachedNote.class, false);
                var session = factory.openSession();
                var stateless = factory.openStatelessSession()) {
            assertThatThrownBy(() -> ACME.run(() -> session.find(CachedNote.class, 1L)))
                    .hasMessageContaining("second-level cache");
            assertThatThrownBy(() -> ACME.run(() -> stateless.get(CachedNote.class, 1L)))
                    .hasMessageContaining("second-level cache");
        }
    }

    @Test
    void aSharedEntityMayBeCachedButNotItsCollectionOfATenantsRows() {
        try (var factory = open(Topic.class, false);
                var session = factory.openSession()) {
            var topic = ACME.call(() -> session.find(Topic.class, "c"));

            assertThat(factory.getCache().containsEntity(Topic.class, "c")).isTrue();
            assertThatThrownBy(() -> ACME.call(topic.notes::size))
                    .hasMessageContaining("second-level cache");
        }
    }

    @Test
    void theQueryCacheIsRefusedAlsoForAllTenantsAndThroughAView() {
        Tenant.ALL.run(() -> database.jooq().execute("create view texts as select text from note"));
        try (var factory = open(Topic.class, true);
                var session = factory.openSession()) {
            for (var table : List.of("note", "texts")) {
                var query =
                        session.createNativeQuery("select text from " + table, String.class)
                                .setCacheable(true);
                for (var tenant : List.of(Tenant.ALL, ACME)) {
                    assertThatThrownBy(() -> tenant.call(query::list))
                            .hasMessageContaining("query cache");
                }
            }
        }
    }

    private SessionFactory open(Class<?> entity, boolean cachesQueries) {
        var configuration = new Configuration().addAnnotatedClass(entity);
        configuration
                .getProperties()
                .putAll(
                        Map.of(
                                "hibernate.connection.datasource",
                                database.dataSource(),
                                "hibernate.cache.region.factory_class",
                                new MapRegions(),
                                "hibernate.cache.use_query_cache",
                                cachesQueries));
        return configuration.buildSessionFactory();
    }

    /** A cache provider that keeps each region in a map. */
    @SuppressWarnings("serial") // It is never serialized.
    private static final class MapRegions extends RegionFactoryTemplate {
        @Override
        protected DomainDataStorageAccess createDomainDataStorageAccess(
                DomainDataRegionConfig region, DomainDataRegionBuildingContext context) {
            return new Region(new ConcurrentHashMap<>());
        }

        @Override
        protected StorageAccess createQueryResultsRegionStorageAccess(
                String region, SessionFactoryImplementor factory) {
            return new Region(new ConcurrentHashMap<>());
        }

        @Override
        protected StorageAccess createTimestampsRegionStorageAccess(
                String region, SessionFactoryImplementor factory) {
            return new Region(new ConcurrentHashMap<>());
        }

        @Override
        protected void prepareForUse(SessionFactoryOptions options, Map<String, Object> settings) {}

        @Override
        protected void releaseFromUse() {}
    }

    private record Region(Map<Object, Object> entries) implements DomainDataStorageAccess {
        @Override
        public Object getFromCache(Object key, SharedSessionContractImplementor session) {
            return entries.get(key);
        }

        @Override
        public void putIntoCache(
                Object key, Object value, SharedSessionContractImplementor session) {
            entries.put(key, value);
        }

        @Override
        public boolean contains(Object key) {
            return entries.containsKey(key);
        }

        @Override
        public void evictData() {
            entries.clear();
        }

        @Override
        public void evictData(Object key) {
            entries.remove(key);
        }

        @Override
        public void release() {}
    }
}
