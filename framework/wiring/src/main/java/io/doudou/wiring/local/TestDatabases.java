package io.doudou.wiring.local;

/** Gives each service of a test its own database. The service loader finds it. Thread-safe. */
public interface TestDatabases {

    /** Its kind as JDBC URLs name it, such as {@code postgresql}. */
    default String kind() {
        return "postgresql";
    }

    /** Whether its server has to be installed, so that only a project of its kind gets it. */
    default boolean needsInstallation() {
        return false;
    }

    /** Returns the JDBC URL of a new, empty database. */
    String create();

    /** The same with the defaults of a usual server, where those of this one differ. */
    default String createAsInProduction() {
        return create();
    }

    /** Deletes a database that {@link #create} has returned. */
    void drop(String url);
}
