package io.doudou.data.sql;

/** Lets the hook of a library refuse a cache that all tenants share. Found by {@code unwrap}. */
public interface TenantCaches {

    /** Whether this SQL, or this name, has a table with tenants. */
    boolean hasTenants(String sql);

    /** Throws, or with earlier defaults warns, unless the program has taken the responsibility. */
    void refuseCache(String problem);

    /**
     * From now on, the SQL of libraries is refused on every table with tenants, also with row
     * security.
     */
    void noteQueryCache();

    /** The same for one table, which a cached entity or collection is read from. */
    void noteCached(String table);
}
