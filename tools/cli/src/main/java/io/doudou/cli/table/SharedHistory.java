package io.doudou.cli.table;

import io.doudou.cli.project.BuiltSystem;
import io.doudou.cli.project.Failure;
import io.doudou.data.DatabaseOptions;
import io.doudou.option.Option;
import io.doudou.wiring.SystemProgram;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Two services of a system that apply different migrations to one database. Flyway keeps one
 * history there, so it refuses the service that starts second. Services may share a database in
 * other ways.
 *
 * @param isLoopback whether the address means another database on each machine
 */
public record SharedHistory(String first, String second, boolean isLoopback) {

    private static final Pattern SERVER = Pattern.compile("jdbc:[\\w:]+//.*");
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127\\.0\\.0\\.1|\\[::1]");

    /** Each user may have a schema of its own. */
    private static final List<Option<?>> ADDRESS =
            List.of(
                    DatabaseOptions.URL,
                    DatabaseOptions.HOST,
                    DatabaseOptions.PORT,
                    DatabaseOptions.SCHEMA,
                    DatabaseOptions.USER);

    private record Migrating(SystemProgram program, List<String> address) {

        boolean isLoopback() {
            return address.stream().anyMatch(LOOPBACK.asPredicate());
        }
    }

    /**
     * @param settings returns the variables of the program in a folder
     */
    public static List<SharedHistory> in(
            BuiltSystem system, Function<Path, Map<String, String>> settings) {
        var found = new ArrayList<SharedHistory>();
        var earlier = new ArrayList<Migrating>();
        for (var program : system.model().programs()) {
            var own = settings.apply(system.homeOf(program));
            if (migratesServer(own)) {
                var next =
                        new Migrating(program, ADDRESS.stream().map(it -> value(own, it)).toList());
                earlier.stream()
                        .filter(it -> it.address().equals(next.address()))
                        .filter(it -> differ(system, it.program(), program))
                        .findFirst()
                        .ifPresent(it -> found.add(of(it, next)));
                earlier.add(next);
            }
        }
        return found;
    }

    private static SharedHistory of(Migrating one, Migrating other) {
        var names = Stream.of(one, other).map(it -> it.program().name()).sorted().toList();
        return new SharedHistory(names.getFirst(), names.getLast(), one.isLoopback());
    }

    private static boolean migratesServer(Map<String, String> settings) {
        var url = value(settings, DatabaseOptions.URL);
        boolean hasServer =
                url.isEmpty()
                        ? !value(settings, DatabaseOptions.HOST).isEmpty()
                        : SERVER.matcher(url).matches();
        return hasServer
                && value(settings, DatabaseOptions.MIGRATE).matches("(?i)true|on")
                && settings.keySet().stream()
                        .noneMatch(DevelopmentDatabases.FLYWAY_LAYOUT.asMatchPredicate());
    }

    private static String value(Map<String, String> settings, Option<?> option) {
        return settings.getOrDefault(option.key(), "").strip();
    }

    /** Whether each has a migration that the other lacks. */
    private static boolean differ(BuiltSystem system, SystemProgram one, SystemProgram other) {
        try {
            var ofOne = MigrationHistory.ofFiles(system.classesOf(one)).entries();
            var ofOther = MigrationHistory.ofFiles(system.classesOf(other)).entries();
            return !ofOne.containsAll(ofOther) && !ofOther.containsAll(ofOne);
        } catch (IOException broken) {
            throw new Failure("cannot read the migrations: " + broken, broken);
        }
    }

    /** It does not show the address, which may have a password. */
    public String problem() {
        return "%s and %s have the same database, so they would share one history of migrations, and only one of them could start; give each its own GDD_DB_URL"
                .formatted(first, second);
    }
}
