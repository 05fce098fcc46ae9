package io.doudou.data;

import io.doudou.api.Internal;

import java.sql.DriverManager;

/** Lets the command line apply the migrations of a project, as its startup would. */
@Internal
public final class ProjectMigrations {

    private ProjectMigrations() {}

    /**
     * Applies the pending migrations.
     *
     * @param libraries has Flyway, the driver and the files
     * @throws IllegalArgumentException if one of these is missing
     * @throws StatementRefused if a migration fails
     */
    public static void apply(DatabaseAddress address, ClassLoader libraries) {
        // A JVM looks for drivers only once, so not while the context loader is the project's.
        DriverManager.getDrivers();
        var thread = Thread.currentThread();
        var usual = thread.getContextClassLoader();
        thread.setContextClassLoader(libraries);
        try {
            new Migrations(address, Dialect.ofUrl(address.url()), libraries).apply();
        } finally {
            thread.setContextClassLoader(usual);
        }
    }
}
