package io.doudou.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.call.CallScope;
import io.doudou.call.Tenant;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonReader;
import io.doudou.data.sql.Jdbc;
import io.doudou.fault.Problems;
import io.doudou.release.CompiledDefaults;
import io.doudou.release.ResourceFolder;
import io.doudou.release.UnsharedResource;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds the tables with tenants that SQL meets before their DAO exists. The class path declares
 * them, but may also have those of other databases, so a table counts once it is seen to have its
 * tenant's column. Thread-safe.
 */
final class DeclaredTenants {

    private final ClassLoader loader =
            Objects.requireNonNullElse(
                    Thread.currentThread().getContextClassLoader(),
                    DeclaredTenants.class.getClassLoader());

    private final Dialect dialect;
    private volatile @Nullable Set<Declared> unseen;
    private volatile boolean hasLooked;

    private record Declared(String table, String bareName, String column) {}

    DeclaredTenants(Dialect dialect) {
        this.dialect = dialect;
    }

    /** Whether no further table can be found. */
    boolean isDone() {
        return unseen().isEmpty();
    }

    /** The first SQL of a tenant or a request may reach a table through a view or a procedure. */
    boolean isDue(Set<String> names) {
        return !isDone()
                && (unseen().stream().anyMatch(it -> names.contains(it.bareName()))
                        || (!hasLooked && isServing()));
    }

    /** Before that, the program may still create its tables. */
    private static boolean isServing() {
        return Tenant.find().isPresent() || !CallScope.current().requestId().isEmpty();
    }

    /** Asks the catalog. A table that is missing may still be created. */
    void look(Connection connection, Consumer<String> found) throws SQLException {
        for (var each : unseen()) {
            var columns = columns(connection, each);
            if (columns.stream().anyMatch(each.column()::equalsIgnoreCase)) {
                found.accept(each.table());
            }
            if (!columns.isEmpty()) {
                unseen().remove(each);
            }
        }
        if (isServing()) {
            hasLooked = true;
        }
    }

    private List<String> columns(Connection connection, Declared of) throws SQLException {
        int dot = of.table().lastIndexOf('.');
        var schema = of.table().substring(0, Math.max(0, dot)).toLowerCase(Locale.ROOT);
        return switch (dialect) {
            case POSTGRES ->
                    Jdbc.query(
                            connection,
                            "select attname from pg_attribute join pg_class c on c.oid = attrelid"
                                    + " join pg_namespace n on n.oid = relnamespace where"
                                    + " lower(relname) = ? and (lower(nspname) = ? or ? = '' and"
                                    + " pg_table_is_visible(c.oid))",
                            row -> row.getString(1),
                            of.bareName(),
                            schema,
                            schema);
            case SQLITE ->
                    Jdbc.query(
                            connection,
                            "select name from pragma_table_info(?)",
                            row -> row.getString(1),
                            of.bareName());
            case H2, MARIADB, MYSQL ->
                    Jdbc.query(
                            connection,
                            "select column_name from information_schema.columns where"
                                    + " lower(table_name) = ? and lower(table_schema) ="
                                    + " lower(coalesce(nullif(?, ''), %s))"
                                            .formatted(
                                                    dialect.isMySql()
                                                            ? "database()"
                                                            : "current_schema"),
                            row -> row.getString(1),
                            of.bareName(),
                            schema);
        };
    }

    private Set<Declared> unseen() {
        var known = unseen;
        return known != null ? known : read();
    }

    private synchronized Set<Declared> read() {
        var all = unseen;
        if (all == null) {
            all = ConcurrentHashMap.newKeySet();
            try {
                for (var type : new ResourceFolder(CompiledDefaults.TYPES).names(loader)) {
                    all.addAll(tablesOf(type));
                }
            } catch (IOException unreadable) {
                throw new UncheckedIOException("cannot read the program's tables", unreadable);
            }
            unseen = all;
        }
        return all;
    }

    /** Some builds delete the class of a removed record, but not its resources. */
    private List<Declared> tablesOf(String type) throws IOException {
        var path = type.replace('.', '/');
        // The description of a nested record has only its simple name.
        var description = path.replaceFirst("[^/]*\\$", "") + ".table.json";
        try (var in = UnsharedResource.open(loader, description)) {
            var json = in == null ? new byte[0] : in.readAllBytes();
            if (!new String(json, UTF_8).contains("\"tenant\":")
                    || loader.getResource(path + ".class") == null) {
                return List.of();
            }
            JsonCodec.Read<List<Declared>> tables = reader -> withChildren(reader.any()).toList();
            var problems = new Problems();
            var found = JsonReader.read(json, description, tables, problems);
            if (problems.count() > 0) {
                throw new IOException(description + " is no JSON: compile its record again");
            }
            return found;
        }
    }

    private static Stream<Declared> withChildren(@Nullable Object description) {
        if (!(description instanceof Map<?, ?> table)) {
            return Stream.empty();
        }
        var name = String.valueOf(table.get("name"));
        return Stream.concat(
                objects(table.get("columns"))
                        .filter(it -> it.containsKey("tenant"))
                        .map(it ->
                                new Declared(
                                        name,
                                        TenantExposure.bare(name),
                                        String.valueOf(it.get("name")))),
                objects(table.get("children")).flatMap(DeclaredTenants::withChildren));
    }

    private static Stream<Map<?, ?>> objects(@Nullable Object array) {
        return array instanceof List<?> all
                ? all.stream().<Map<?, ?>>map(it -> (Map<?, ?>) it)
                : Stream.empty();
    }
}
