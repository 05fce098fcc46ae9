package io.doudou.system;

/** Gives each service of a test its own database. The service loader finds it. Thread-safe. */
public interface TestDatabases {

    /** Returns the JDBC URL of a new, empty database. */
    String create();

    /** Deletes a database that {@link #create} has returned. */
    void drop(String url);
}
