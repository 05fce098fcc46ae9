package io.doudou.generator.read;

import static io.doudou.release.StricterRule.DUPLICATE_COLUMNS;
import static io.doudou.release.StricterRule.UNAPPLIED_TABLE_ATTRIBUTES;

import io.doudou.generator.model.JavaName;
import io.doudou.generator.model.Method;
import io.doudou.generator.model.Options;
import io.doudou.generator.model.Parameter;
import io.doudou.generator.model.Table;
import io.doudou.generator.model.Table.Presence;
import io.doudou.generator.model.Table.Trait;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;
import io.doudou.generator.model.UniqueNames;
import io.doudou.generator.read.ChildrenReader.Owner;
import io.doudou.release.StricterRule;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Elements;

/**
 * Reads one {@code @Table} record with its Jakarta Persistence annotations. An instance is
 * single-use.
 */
public final class TableReader extends ModelReader {

    static final String PERSISTENCE = "jakarta.persistence.";

    /**
     * The default decimal size: enough for money and most measures, and valid in every database.
     */
    private static final Table.Size DECIMAL = new Table.Size(0, 38, 2);

    /** The default length of {@code @Column}, and so of text columns. */
    private static final int LENGTH = 255;

    /** The digits of a second in the columns of times. */
    private static final int SECOND_DIGITS = 6;

    private final Set<String> constants = new HashSet<>();
    private final List<Method> jsonColumnMethods = new ArrayList<>();
    private final Map<Site, TypeUse> documents = new LinkedHashMap<>();
    private final List<TypeElement> rows = new ArrayList<>();
    private final List<TableReader> ownedReaders = new ArrayList<>();
    private final Set<TypeElement> embedding = new HashSet<>();
    private final Set<String> insertedColumns = new HashSet<>();
    private final RuleReader rules;
    private final List<TypeElement> jpaConverters =
            reading.sources().annotatedWith(PERSISTENCE + "Converter");
    private final RowConstraints constraints = new RowConstraints(reading);

    /** Those of the embedded record that is being read. */
    private ColumnOverrides overrides = ColumnOverrides.NONE;

    /** Whether an embedded record that is being read may be absent. */
    private boolean mayBeAbsent;

    public TableReader(Elements elements, Options options) {
        this(elements, options, SourceFiles.of(elements));
    }

    public TableReader(Elements elements, Options options, SourceFiles sources) {
        this(ReaderContext.of(elements, options, sources));
    }

    private TableReader(ReaderContext reading) {
        super(reading);
        this.rules = new RuleReader(reading);
    }

    /** Reads the record. The result is valid only if {@link #problems} is empty. */
    public Table read(TypeElement type) {
        var site = Site.of(type);
        checkDeclaration(type, site);
        var name = rules.tableName(type);
        var tables = new HashSet<>(Set.of(name));
        var table =
                table(
                        new Owner(
                                name, JavaNames.of(type), List.of(type), tables, Optional.empty()),
                        site);
        if (table.key().isEmpty()) {
            reading.reportError(site, "a table needs a key: annotate its component with @Id");
        }
        var targets = targets();
        checkShared(type, table, targets, site);
        return new TenantKeys(reading, site, targets).of(table);
    }

    /** The tables that this one and its children refer to, by name. */
    private Map<String, Table> targets() {
        var targets = new HashMap<String, Table>();
        rules.targets().forEach((name, record) -> targets.put(name, outline(record)));
        ownedReaders.forEach(reader -> targets.putAll(reader.targets()));
        return targets;
    }

    /** Another table without its children; its own reader reports its problems. */
    private Table outline(TypeElement record) {
        var reader = new TableReader(reading.elements(), reading.options(), reading.sources());
        reader.declarations.converters().begin(record);
        var parts = reader.parts(record, Site.of(record));
        var name = JavaNames.of(record);
        return new Table(
                name,
                rules.tableName(record),
                "",
                parts,
                reader.rules.of(record),
                reader.contract(name, record, "", List.of(), Set.of()));
    }

    private void checkShared(TypeElement type, Table table, Map<String, Table> targets, Site site) {
        boolean isShared = Annotations.has(type, SharedTables.SHARED);
        if (isShared && table.tenant().isPresent()) {
            reading.reportError(
                    site, "a table has tenants or is shared: drop @Shared or @TenantId");
        } else if (!isShared && table.tenant().isEmpty()) {
            targets.values().stream()
                    .filter(it -> it.tenant().isPresent())
                    .map(Table::name)
                    .sorted()
                    .findFirst()
                    .ifPresent(other ->
                            reading.report(
                                    StricterRule.CLOSED_TENANTS,
                                    site,
                                    SharedTables.undeclared(table.name(), other)));
        }
    }

    /** Reads the record of a list's elements, which needs neither {@code @Table} nor a key. */
    Table readOwned(Owner owned, Site here) {
        var reader = new TableReader(reading);
        ownedReaders.add(reader);
        reader.precompiled.addType(owned.record());
        return reader.table(owned, here);
    }

    private Table table(Owner self, Site site) {
        var type = self.record();
        self.records().forEach(declarations.converters()::begin);
        checkAnnotations(type, site);
        var parts = parts(type, site);
        var tenants = Table.columns(parts).filter(it -> it.is(Trait.TENANT)).toList();
        if (tenants.size() > 1) {
            reading.reportError(site, "a row has one tenant: drop all but one @TenantId");
        }
        var tenant = tenants.stream().findFirst();
        addChildren(tenant.isPresent() ? self.with(tenant.get()) : self, parts, site);
        checkJsonClass(type, site);
        var contract = contract(self.generated(), type, "", jsonColumnMethods, Set.of());
        documents.forEach((here, use) -> constraints.nameUnchecked(use, contract, here));
        return new Table(
                JavaNames.of(type),
                self.table(),
                comment(type),
                parts,
                tenant.map(it -> rules.of(type, it)).orElseGet(() -> rules.of(type)),
                contract);
    }

    private void checkJsonClass(TypeElement type, Site site) {
        if (!jsonColumnMethods.isEmpty()
                && Annotations.has(type, JsonRecordReader.ANNOTATION)
                && Annotations.has(type, PERSISTENCE + "Table")) {
            reading.reportError(
                    site,
                    "%sJson has the codecs of this table's JSON columns: write @JsonRecord on a record of its own"
                            .formatted(type.getSimpleName()));
        }
    }

    /** Lists are read last, because their tables refer to the key. */
    private void addChildren(Owner self, List<Table.Part> parts, Site site) {
        var key = Table.columns(parts).filter(column -> column.is(Trait.KEY)).toList();
        var components = self.record().getRecordComponents();
        for (int i = 0; i < components.size(); i++) {
            var field = ComponentReader.field(self.record(), components.get(i));
            if (Annotations.has(field, ChildrenReader.ONE_TO_MANY)) {
                var here = reading.sources().siteOf(field, self.record(), site);
                int index = Math.min(i, parts.size());
                new ChildrenReader(reading, self, key, field, here)
                        .read(this)
                        .ifPresent(list -> parts.add(index, list));
            }
        }
    }

    @Override
    void audit(AnnotationAudit audit) {
        rows.forEach(audit::ofRow);
        ownedReaders.forEach(reader -> reader.audit(audit));
        if (!jsonColumnMethods.isEmpty()) {
            audit.ofReachedTypes();
        }
    }

    private void checkDeclaration(TypeElement type, Site site) {
        if (!(type.getEnclosingElement() instanceof PackageElement)) {
            reading.reportError(
                    site,
                    "a record with a table must be a top-level type: move it out of the type");
        }
        if (!type.getTypeParameters().isEmpty()) {
            reading.reportError(
                    site,
                    "a record with a table must not have type parameters: use concrete types");
        }
    }

    private void checkAnnotations(TypeElement type, Site site) {
        PersistenceAdvice.on(type).forEach(message -> reading.reportError(site, message));
        ColumnOverrides.errors(type).forEach(message -> reading.reportError(site, message));
        new UnappliedAttributes(type)
                .ofTable()
                .forEach(message -> reading.report(UNAPPLIED_TABLE_ATTRIBUTES, site, message));
    }

    private String comment(TypeElement type) {
        return Annotations.find(type, PERSISTENCE + "Table")
                .map(table -> (String) Annotations.value(table, "comment"))
                .filter(given -> !given.isEmpty())
                .orElseGet(() -> reading.comment(type).text());
    }

    private List<Table.Part> parts(TypeElement record, Site site) {
        rows.add(record);
        constraints.nameUnchecked(record, site);
        var doc = reading.comment(record);
        var parts = new ArrayList<Table.Part>();
        for (var component : record.getRecordComponents()) {
            // Persistence annotations end up on fields and methods, not on components.
            var field = ComponentReader.field(record, component);
            var here = reading.sources().siteOf(field, record, site);
            PersistenceAdvice.on(field).forEach(message -> reading.reportError(here, message));
            ColumnOverrides.errors(field).forEach(message -> reading.reportError(here, message));
            if (!Annotations.has(field, ChildrenReader.ONE_TO_MANY)) {
                parts.add(
                        Annotations.has(field, PERSISTENCE + "Embedded")
                                ? embedded(component, field, here)
                                : column(component, field, doc, here));
            } else if (!embedding.isEmpty()) {
                reading.reportError(
                        here,
                        "an embedded record owns no rows: move the list to the table's record");
            }
        }
        return parts;
    }

    private Table.Part embedded(RecordComponentElement component, Element field, Site here) {
        var name = component.getSimpleName().toString();
        var type = component.asType();
        var presence =
                Annotations.ofUse(field, type).stream().anyMatch(TypeReader::isNullable)
                        ? Presence.NULLABLE
                        : Presence.ALWAYS;
        if (JavaNames.is(type, "java.util.Optional")) {
            type =
                    ((DeclaredType) type)
                            .getTypeArguments().stream()
                                    .<TypeMirror>map(it -> it)
                                    .findFirst()
                                    .orElse(type);
            presence = Presence.OPTIONAL;
        }
        if (!(type instanceof DeclaredType declared
                && declared.asElement() instanceof TypeElement record
                && record.getKind() == ElementKind.RECORD)) {
            reading.reportError(
                    here, "only a record can be embedded: write a record, or drop @Embedded");
            return new Table.Embedded(name, new JavaName("", List.of("?")), List.of(), presence);
        }
        boolean outer = mayBeAbsent;
        mayBeAbsent |= presence != Presence.ALWAYS;
        var parts =
                declarations.converters().within(record, () -> embeddedParts(record, field, here));
        mayBeAbsent = outer;
        return new Table.Embedded(
                name, JavaNames.of(record), parts, checked(presence, parts, here));
    }

    /** Without a required column, an absent record and one of nulls would be the same row. */
    private Presence checked(Presence presence, List<Table.Part> parts, Site here) {
        if (presence == Presence.ALWAYS) {
            return presence;
        }
        if (Table.columns(parts).anyMatch(it -> it.is(Trait.KEY) || it.is(Trait.VERSION))) {
            reading.reportError(
                    here, "a key or version is never absent: move it out of the embedded record");
        }
        if (Table.columns(parts).anyMatch(it -> !it.use().nullable())) {
            return presence;
        }
        var message =
                "an embedded record that may be absent needs a component that is never null: make"
                        + " one required, or the record";
        if (presence == Presence.OPTIONAL) {
            reading.reportError(here, message);
        } else {
            // Existing programs have it, and read a record of nulls.
            reading.problems().tolerate(here, message);
        }
        return Presence.ALWAYS;
    }

    private List<Table.Part> embeddedParts(TypeElement record, Element field, Site here) {
        if (!embedding.add(record)) {
            reading.reportError(
                    here,
                    record.getSimpleName() + " embeds itself: drop @Embedded to store it as JSON");
            return List.of();
        }
        precompiled.addType(record);
        var outer = overrides;
        overrides = outer.within(field);
        var parts = parts(record, here);
        overrides = outer;
        embedding.remove(record);
        return parts;
    }

    private Table.Column column(
            RecordComponentElement component, Element field, DocComment doc, Site here) {
        var name = component.getSimpleName().toString();
        var types = new ColumnTypeReader(reading, declarations, field, here);
        var uses = types.read(component.asType());
        types.warnOfAutomatic(jpaConverters);
        var checked = constraints.checked(uses.declared(), here);
        var use = uses.stored();
        new UnappliedAttributes(field)
                .ofColumn(use, overrides)
                .forEach(message -> reading.report(UNAPPLIED_TABLE_ATTRIBUTES, here, message));
        if (!use.value().type().isScalar()) {
            // The value is kept as JSON.
            var body = Parameter.body(name, use, here.origin());
            documents.put(here, use);
            jsonColumnMethods.add(Method.taking(body, name, "", false, here.origin()));
        }
        var attributes = ColumnAttributes.of(field, overrides);
        var columnName = attributes.nameOf(field);
        rules.add(columnName, attributes, field, here);
        types.check(use, attributes.sql());
        checkPrecision(attributes, here);
        var fills = new FillReader(reading, field, use, here);
        new ChildrenAttributes(reading, field, here).checkColumn();
        checkUnique(columnName, attributes, here);
        return new Table.Column(
                name,
                constant(overrides.label(field)),
                columnName,
                attributes.comment().isEmpty() ? doc.parameter(name) : attributes.comment(),
                use,
                traits(field, use, attributes, fills, here),
                size(use, checked, attributes),
                applied(attributes.sql(), use),
                here.origin(),
                checked,
                fills.sequence());
    }

    private void checkUnique(String column, ColumnAttributes attributes, Site here) {
        if (attributes.insertable() && !insertedColumns.add(column)) {
            reading.report(
                    DUPLICATE_COLUMNS,
                    here,
                    "two components have the column %1$s: rename one with @Column, or where its record is embedded with @AttributeOverride(name = \"...\", column = @Column(name = \"other_%1$s\"))"
                            .formatted(column));
        }
    }

    /** Without the options that were reported as not applied. */
    private static Table.Sql applied(Table.Sql sql, TypeUse use) {
        boolean contradictsType = use.nullable() && SqlOptions.forbidNull(sql.options());
        return SqlOptions.fitColumn(sql.options()) && !contradictsType
                ? sql
                : new Table.Sql(sql.type(), "");
    }

    private void checkPrecision(ColumnAttributes attributes, Site here) {
        int digits = attributes.secondPrecision();
        if (digits >= 0 && digits != SECOND_DIGITS && attributes.sql().type().isEmpty()) {
            reading.report(
                    UNAPPLIED_TABLE_ATTRIBUTES,
                    here,
                    "a time has microseconds unless its SQL type says otherwise: drop"
                            + " secondPrecision, or write columnDefinition = \"timestamp(%s)\""
                                    .formatted(digits));
        }
    }

    /** Different Java names may collide in upper case. */
    private String constant(String label) {
        return UniqueNames.of(label.toUpperCase(Locale.ROOT), "_", constants::add);
    }

    private Set<Trait> traits(
            Element field, TypeUse use, ColumnAttributes attributes, FillReader fills, Site here) {
        var traits = new HashSet<>(fills.traits(attributes));
        boolean isKey = Annotations.has(field, PERSISTENCE + "Id");
        if (traits.contains(Trait.TENANT) && mayBeAbsent) {
            reading.reportError(
                    here, "a tenant is never absent: move it out of the embedded record");
        }
        if (isKey) {
            traits.add(Trait.KEY);
        } else if (!traits.contains(Trait.TENANT) && (use.nullable() || mayBeAbsent)) {
            traits.add(Trait.NULLABLE);
        }

        if (Annotations.has(field, PERSISTENCE + "Version")) {
            traits.add(Trait.VERSION);
        }
        if (attributes.isUnique()) {
            traits.add(Trait.UNIQUE);
        }
        if (!attributes.insertable()) {
            traits.add(Trait.NOT_INSERTED);
        }
        if (!attributes.updatable()) {
            traits.add(Trait.NOT_UPDATED);
        }
        return traits;
    }

    private static Table.Size size(TypeUse use, TypeUse checked, ColumnAttributes attributes) {
        if (!(use.value().type() instanceof Type.Scalar scalar)) {
            return Table.Size.ANY;
        }
        // An explicit SQL type defines its own size.
        boolean isLimited = !attributes.isLarge() && attributes.sql().type().isEmpty();
        return switch (scalar.kind()) {
            case STRING ->
                    attributes.length() == 0 && isLimited
                            ? RowConstraints.widened(new Table.Size(LENGTH, 0, 0), checked)
                            : new Table.Size(attributes.length(), 0, 0);
            case BYTES -> new Table.Size(attributes.length(), 0, 0);
            case DECIMAL ->
                    attributes.precision() == 0 && isLimited
                            ? RowConstraints.widened(DECIMAL, checked)
                            : new Table.Size(0, attributes.precision(), attributes.scale());
            default -> Table.Size.ANY;
        };
    }
}
