package io.doudou.cli.table;

import static io.doudou.cli.example.Expression.quoted;

import static java.util.stream.Collectors.joining;

import io.doudou.cli.project.Names;
import io.doudou.data.schema.CheckDefinition;
import io.doudou.data.schema.IndexDefinition;
import io.doudou.data.schema.RecordDescription;
import io.doudou.data.schema.RecordDescription.Reference;
import io.doudou.data.schema.ReversedTable;
import io.doudou.generator.read.Cases;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.lang.model.SourceVersion;

/** Generates the Java record of a table. */
public final class RecordText {

    private static final String PERSISTENCE = "jakarta.persistence.";
    private static final String LIST = "LIST_OF_";

    /** Text that a documentation comment keeps exactly as it is. */
    private static final Pattern PLAIN =
            Pattern.compile("(?! )(?!.*  )[\\p{L}\\p{N} ,.;:()'/+-]+(?<! )");

    private static final Map<String, String> TYPES =
            Map.ofEntries(
                    Map.entry("BOOLEAN", "boolean"),
                    Map.entry("BYTE", "byte"),
                    Map.entry("SHORT", "short"),
                    Map.entry("INT", "int"),
                    Map.entry("LONG", "long"),
                    Map.entry("FLOAT", "float"),
                    Map.entry("DOUBLE", "double"),
                    Map.entry("STRING", "String"),
                    Map.entry("BYTES", "byte[]"),
                    Map.entry("DECIMAL", "java.math.BigDecimal"),
                    Map.entry("BIG_INTEGER", "java.math.BigInteger"),
                    Map.entry("UUID", "java.util.UUID"),
                    Map.entry("INSTANT", "java.time.Instant"),
                    Map.entry("LOCAL_DATE", "java.time.LocalDate"),
                    Map.entry("LOCAL_TIME", "java.time.LocalTime"),
                    Map.entry("LOCAL_DATE_TIME", "java.time.LocalDateTime"));

    private static final Map<String, String> BOXES =
            Map.of(
                    "boolean", "Boolean",
                    "byte", "Byte",
                    "short", "Short",
                    "int", "Integer",
                    "long", "Long",
                    "float", "Float",
                    "double", "Double");

    /** The length of a text column when none is given. */
    private static final int LENGTH = 255;

    private final ReversedTable reversed;
    private final RecordDescription table;
    private final RecordNames records;
    private final String packageName;
    private final Set<String> imports = new TreeSet<>();

    /** By column; different columns may have the same name in camel case. */
    private final Map<String, String> componentNames = new HashMap<>();

    /**
     * @param records the records of all tables, for references
     * @param packageName the package of this record
     */
    public RecordText(ReversedTable reversed, RecordNames records, String packageName) {
        this.reversed = reversed;
        this.table = reversed.description();
        this.records = records;
        this.packageName = packageName;
        for (var column : table.columns()) {
            var usual = componentName(column.name());
            var name = usual;
            for (int i = 2; componentNames.containsValue(name); i++) {
                name = usual + "_" + i;
            }
            componentNames.put(column.name(), name);
        }
    }

    /** The name of a table's record: {@code Book} for {@code t_book} with the prefix {@code t_}. */
    public static String name(String table, String prefix) {
        var own = table.startsWith(prefix) ? table.substring(prefix.length()) : table;
        var name = Cases.toCamel(words(own).replaceFirst("^_+", ""));
        return SourceVersion.isName(name) ? name : "Table" + name;
    }

    /** Joins the words of a name by underscores, and lower-cases names like {@code UNIT_PRICE}. */
    private static String words(String name) {
        var words = name.replaceAll("[^\\p{L}\\p{N}]+", "_");
        return words.equals(words.toUpperCase(Locale.ROOT))
                ? words.toLowerCase(Locale.ROOT)
                : words;
    }

    /** The text of the file. */
    public String file(String name) {
        imports.add(PERSISTENCE + "Table");
        var components =
                table.columns().stream()
                        .map(column -> "        " + component(column))
                        .collect(joining(",\n"));
        var annotation = annotation("Table", tableMembers());
        var text = new StringBuilder();
        if (!packageName.isEmpty()) {
            text.append("package ").append(packageName).append(";\n\n");
        }
        imports.forEach(type -> text.append("import ").append(type).append(";\n"));
        return text.append('\n')
                .append(comment())
                .append(annotation)
                .append("\npublic record ")
                .append(name)
                .append("(\n")
                .append(components)
                .append(") {}\n")
                .toString();
    }

    /** The imports of all components that were written. */
    public Set<String> imports() {
        return imports;
    }

    /**
     * The documentation comment, with the comments of the table and its columns. Without them there
     * is none, because a record's comment becomes the comment of its table.
     */
    private String comment() {
        var first = PLAIN.matcher(table.comment()).matches() ? " * " + table.comment() + "\n" : "";
        var parameters = new StringBuilder();
        for (var column : table.columns()) {
            if (PLAIN.matcher(column.comment()).matches()) {
                parameters.append(" * @param %s %s\n".formatted(nameOf(column), column.comment()));
            }
        }
        var gap = first.isEmpty() || parameters.isEmpty() ? "" : " *\n";
        return (first + parameters).isEmpty() ? "" : "/**\n" + first + gap + parameters + " */\n";
    }

    private List<String> tableMembers() {
        var members = new ArrayList<String>();
        members.add("name = " + quoted(table.name()));
        if (!table.comment().isEmpty() && !PLAIN.matcher(table.comment()).matches()) {
            members.add("comment = " + quoted(table.comment()));
        }
        var indexes = table.indexes().stream().filter(index -> !isOfColumn(index)).toList();
        if (!indexes.isEmpty()) {
            members.add("indexes = " + array(indexes.stream().map(this::index).toList()));
        }
        if (!table.checks().isEmpty()) {
            members.add("check = " + array(table.checks().stream().map(this::check).toList()));
        }
        return members;
    }

    /** Whether an index is expressed by a unique column. */
    private static boolean isOfColumn(IndexDefinition index) {
        return index.unique()
                && index.columns().size() == 1
                && !index.columns().getFirst().endsWith(" desc");
    }

    private String index(IndexDefinition index) {
        var members = new ArrayList<String>();
        if (!index.name().isEmpty()) {
            members.add("name = " + quoted(index.name()));
        }
        members.add("columnList = " + quoted(String.join(", ", index.columns())));
        if (index.unique()) {
            members.add("unique = true");
        }
        return annotation("Index", members);
    }

    private String check(CheckDefinition check) {
        var name = "name = " + quoted(check.name());
        var constraint = "constraint = " + quoted(check.condition());
        return annotation("CheckConstraint", List.of(name, constraint));
    }

    /** One component with its annotations. */
    public String component(RecordDescription.Column column) {
        var parts = new ArrayList<String>();
        if (column.key()) {
            parts.add(annotation("Id", List.of()));
        }
        if (column.generated() || isRandomKey(column)) {
            parts.add(annotation("GeneratedValue", List.of()));
        }
        if (column.tenant()) {
            parts.add("@" + simple("io.doudou.data.TenantId"));
        } else if (isGlobal(column)) {
            parts.add("@" + simple("io.doudou.data.Global"));
        }
        reference(column).ifPresent(parts::add);
        if (column.kind().equals("STRING") && column.length() == 0 && column.type().isEmpty()) {
            parts.add(annotation("Lob", List.of()));
        }
        var members = members(column);
        if (!members.isEmpty()) {
            parts.add(annotation("Column", members));
        }
        var type = type(column.kind());
        if (column.nullable()) {
            imports.add("org.jspecify.annotations.Nullable");
            type = BOXES.getOrDefault(type, type);
            // Before an array type the annotation would apply to the elements.
            parts.add(type.equals("byte[]") ? "byte @Nullable []" : "@Nullable " + type);
        } else {
            parts.add(type);
        }
        parts.add(nameOf(column));
        return String.join(" ", parts);
    }

    /** Whether it begins a natural or unique key that spans all tenants. */
    private boolean isGlobal(RecordDescription.Column column) {
        var key =
                table.columns().stream()
                        .filter(it -> it.key() && !column.generated())
                        .map(RecordDescription.Column::name)
                        .toList();
        var unique =
                table.indexes().stream()
                        .filter(IndexDefinition::unique)
                        .map(IndexDefinition::columns);
        return table.tenant().isPresent()
                && Stream.concat(Stream.of(key), unique)
                        .anyMatch(it ->
                                it.indexOf(column.name()) == 0
                                        && it.stream().noneMatch(this::isOfOneTenant));
    }

    private boolean isOfOneTenant(String column) {
        return table.tenant().orElseThrow().name().equals(column)
                || table.references().stream()
                        .anyMatch(it -> it.column().equals(column) && !it.tenant().isEmpty());
    }

    /** The DAO makes such a key if a record has none, and the default stays for other programs. */
    private static boolean isRandomKey(RecordDescription.Column column) {
        return column.key()
                && column.kind().equals("UUID")
                && column.options().matches("(?i)default .*uuid\\w*\\(\\).*");
    }

    private String type(String kind) {
        if (kind.startsWith(LIST)) {
            var element = type(kind.substring(LIST.length()));
            return "%s<%s>"
                    .formatted(simple("java.util.List"), BOXES.getOrDefault(element, element));
        }
        return simple(TYPES.getOrDefault(kind, "String"));
    }

    private String nameOf(RecordDescription.Column column) {
        return componentNames.getOrDefault(column.name(), "");
    }

    /** A foreign key to a table without a record is not declared, and the planner keeps it. */
    private Optional<String> reference(RecordDescription.Column column) {
        for (var reference : table.references()) {
            var target = records.of(reference.table());
            if (reference.column().equalsIgnoreCase(column.name()) && target.isPresent()) {
                return Optional.of(foreignKey(reference, target.get()));
            }
        }
        return Optional.empty();
    }

    private String foreignKey(Reference reference, RecordNames.Target target) {
        var key = new ArrayList<String>();
        if (!reference.name().isEmpty()) {
            key.add("name = " + quoted(reference.name()));
        }
        if (!reference.options().isEmpty()) {
            key.add("options = " + quoted(reference.options()));
        }
        var join = new ArrayList<String>();
        if (!reference.referenced().equalsIgnoreCase(target.key())) {
            join.add("referencedColumnName = " + quoted(reference.referenced()));
        }
        if (!key.isEmpty()) {
            join.add("foreignKey = " + annotation("ForeignKey", key));
        }
        var entity =
                "targetEntity = " + RecordNames.nameIn(packageName, target.record()) + ".class";
        return annotation("ManyToOne", List.of(entity))
                + (join.isEmpty() ? "" : " " + annotation("JoinColumn", join));
    }

    private List<String> members(RecordDescription.Column column) {
        var members = new ArrayList<String>();
        if (!Cases.toSnake(nameOf(column)).equals(column.name())) {
            members.add("name = " + quoted(column.name()));
        }
        var unique = table.indexes().stream().filter(RecordText::isOfColumn);
        if (unique.anyMatch(index -> index.columns().getFirst().equals(column.name()))) {
            members.add("unique = true");
        }
        boolean hasUsualLength =
                column.length() == LENGTH
                        && column.kind().equals("STRING")
                        && column.type().isEmpty();
        if (column.length() > 0 && !hasUsualLength) {
            members.add("length = " + column.length());
        }
        if (column.precision() > 0) {
            members.add("precision = " + column.precision());
            members.add("scale = " + column.scale());
        }
        if (!column.type().isEmpty()) {
            members.add("columnDefinition = " + quoted(column.type()));
        }
        if (!column.options().isEmpty()) {
            members.add("options = " + quoted(column.options()));
        }
        if (reversed.notInserted().contains(column.name())) {
            members.add("insertable = false");
        }
        if (reversed.notUpdated().contains(column.name())) {
            members.add("updatable = false");
        }
        if (!column.comment().isEmpty() && !PLAIN.matcher(column.comment()).matches()) {
            members.add("comment = " + quoted(column.comment()));
        }
        return members;
    }

    /**
     * The component name of a column: {@code createdAt} for {@code created_at}; keywords get an
     * underscore.
     */
    public static String componentName(String column) {
        var name = Cases.toLowerCamel(words(column));
        if (!name.isEmpty() && Character.isUpperCase(name.charAt(0))) {
            name = Character.toLowerCase(name.charAt(0)) + name.substring(1);
        }
        if (!SourceVersion.isIdentifier(name)) {
            return "column" + name;
        }
        return SourceVersion.isKeyword(name) || RESERVED.contains(name) ? name + "_" : name;
    }

    /** Names that record components cannot have. */
    private static final Set<String> RESERVED =
            Set.of(
                    "clone",
                    "finalize",
                    "getClass",
                    "hashCode",
                    "notify",
                    "notifyAll",
                    "toString",
                    "wait");

    private String annotation(String name, List<String> members) {
        imports.add(PERSISTENCE + name);
        return members.isEmpty() ? "@" + name : "@" + name + "(" + String.join(", ", members) + ")";
    }

    private static String array(List<String> values) {
        return values.size() == 1 ? values.getFirst() : "{" + String.join(", ", values) + "}";
    }

    private String simple(String type) {
        if (type.contains(".")) {
            imports.add(type);
        }
        return Names.simpleName(type);
    }
}
