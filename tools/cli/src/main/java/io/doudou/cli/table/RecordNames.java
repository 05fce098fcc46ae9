package io.doudou.cli.table;

import io.doudou.cli.project.Names;
import io.doudou.data.schema.RecordDescription;
import io.doudou.data.schema.RecordDescription.Column;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Names the new records of one package, so that no two classes clash, and knows the record of each
 * table. Not thread-safe.
 */
public final class RecordNames {

    private static final Pattern COMMON_PREFIX = Pattern.compile("(?i)^(t|tb|tbl)_");

    /** The types that records and their generated classes use by simple names. */
    private static final Pattern RESERVED =
            Pattern.compile(
                    "Big(Decimal|Integer)|Boolean|Byte|CheckConstraint|Column|Double|Float"
                        + "|ForeignKey|GeneratedValue|Id|Index|Instant|Integer|JoinColumn|Key|Lob"
                        + "|Local(Date|Time|DateTime)|Long|ManyToOne|Nullable|Object|Override|Short"
                        + "|String|SuppressWarnings|Table|TenantId|Global|UUID");

    private final String packageName;
    private final String prefix;
    private final Predicate<String> hasFile;
    private final Map<String, Target> targets = new TreeMap<>();

    /** In lower case, because some file systems ignore case. */
    private final Set<String> taken = new HashSet<>();

    /**
     * The record that a foreign key refers to.
     *
     * @param record its qualified name
     * @param key the column that a reference means unless it names another
     */
    record Target(String record, String key) {}

    /**
     * @param prefix is omitted from the names
     * @param known the records that the project has
     * @param hasFile whether the package has a class of a simple name
     */
    public RecordNames(
            String packageName,
            String prefix,
            List<RecordDescription> known,
            Predicate<String> hasFile) {
        this.packageName = packageName;
        this.prefix = prefix;
        this.hasFile = hasFile;
        for (var record : known) {
            targets.putIfAbsent(record.name(), target(record.record(), record));
            var name = nameIn(packageName, record.record());
            if (!name.contains(".")) {
                classes(name).forEach(taken::add);
            }
        }
    }

    /** The name by which code in a package refers to a class. */
    static String nameIn(String packageName, String qualified) {
        return Names.packageOf(qualified).equals(packageName)
                ? Names.simpleName(qualified)
                : qualified;
    }

    /** The name that a table's record has unless it clashes with another class. */
    public String usual(String table) {
        return RecordText.name(table, prefix);
    }

    /** Names the record of a table; empty if a class of the user's has its name. */
    public Optional<String> add(RecordDescription table) {
        var common = COMMON_PREFIX.matcher(table.name());
        var full = usual(table.name());
        var name =
                prefix.isEmpty() && common.find()
                        ? RecordText.name(table.name(), common.group())
                        : full;
        if (!isFree(name) && !name.equals(full)) {
            name = full;
        }
        if (hasFile.test(name) && !taken.contains(name.toLowerCase(Locale.ROOT))) {
            return Optional.empty();
        }
        for (int i = 1; !isFree(name); i++) {
            name = full + "Row" + (i == 1 ? "" : i);
        }
        classes(name).forEach(taken::add);
        var qualified = packageName.isEmpty() ? name : packageName + "." + name;
        targets.put(table.name(), target(qualified, table));
        return Optional.of(name);
    }

    /** The record of a table. SQLite reports a referenced table as the foreign key spells it. */
    Optional<Target> of(String table) {
        return Optional.ofNullable(targets.get(table))
                .or(() ->
                        targets.entrySet().stream()
                                .filter(each -> each.getKey().equalsIgnoreCase(table))
                                .map(Map.Entry::getValue)
                                .findFirst());
    }

    private boolean isFree(String name) {
        return !RESERVED.matcher(name).matches()
                && classes(name).noneMatch(taken::contains)
                && Stream.of(name, name + "Dao", name + "Table").noneMatch(hasFile);
    }

    /** A record and the classes that are generated for it. */
    private static Stream<String> classes(String name) {
        return Stream.of(name, name + "Dao", name + "Table")
                .map(each -> each.toLowerCase(Locale.ROOT));
    }

    private static Target target(String record, RecordDescription table) {
        var key =
                table.columns().stream()
                        .filter(Column::key)
                        .min(Comparator.comparing(Column::tenant))
                        .map(Column::name);
        return new Target(record, key.orElse(""));
    }
}
