package io.doudou.generator.read;

import static io.doudou.generator.read.TableReader.PERSISTENCE;
import static io.doudou.release.StricterRule.UNAPPLIED_TABLE_ATTRIBUTES;

import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Table;
import io.doudou.generator.model.Table.Trait;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;

/**
 * Reads how a column gets a value that the record does not bring: from the database, from a
 * sequence, at random, from the clock, or from the current work.
 *
 * @param field has the component's annotations
 */
record FillReader(ReaderContext context, Element field, TypeUse use, Site here) {

    private static final String GENERATED = PERSISTENCE + "GeneratedValue";
    private static final String GENERATOR = PERSISTENCE + "SequenceGenerator";

    private static final Map<String, Trait> STAMPS =
            new TreeMap<>(
                    Map.of(
                            "CreatedAt",
                            Trait.CREATED_AT,
                            "ChangedAt",
                            Trait.CHANGED_AT,
                            "CreatedBy",
                            Trait.CREATED_BY,
                            "ChangedBy",
                            Trait.CHANGED_BY));

    private static final Set<ScalarKind> WHOLE_NUMBERS =
            Set.of(ScalarKind.BYTE, ScalarKind.SHORT, ScalarKind.INT, ScalarKind.LONG);

    private static final Set<ScalarKind> TIMES =
            Set.of(
                    ScalarKind.INSTANT,
                    ScalarKind.OFFSET_DATE_TIME,
                    ScalarKind.ZONED_DATE_TIME,
                    ScalarKind.LOCAL_DATE_TIME);

    Set<Trait> traits(ColumnAttributes attributes) {
        var traits = EnumSet.noneOf(Trait.class);
        Annotations.find(field, GENERATED).ifPresent(it -> traits.add(generated(it)));
        STAMPS.forEach((name, trait) -> {
            if (Annotations.has(field, "io.doudou.data." + name)) {
                checkStamp(name, traits.isEmpty(), attributes);
                traits.add(trait);
            }
        });
        if (Annotations.has(field, "io.doudou.data.TenantId")) {
            checkTenant(traits.isEmpty() && attributes.insertable());
            traits.add(Trait.TENANT);
        }
        if (Annotations.has(field, PERSISTENCE + "Version") && use.value().type().isWrapped()) {
            context.reportError(here, "a version is a plain number: write long");
        }
        return traits;
    }

    private Trait generated(AnnotationMirror generated) {
        var strategy = Annotations.value(generated, "strategy").toString();
        if (use.type().is(ScalarKind.UUID)) {
            if (!strategy.matches("AUTO|UUID") || generator().isPresent()) {
                context.reportError(
                        here,
                        "a generated UUID is random: write @GeneratedValue without attributes");
            }
            return Trait.RANDOM;
        }
        if (!(use.type() instanceof Type.Scalar scalar && WHOLE_NUMBERS.contains(scalar.kind()))) {
            context.reportError(
                    here,
                    "only integers and UUIDs are generated: write long or UUID, or drop"
                            + " @GeneratedValue and make the value in Java");
        }
        var advice =
                "write @SequenceGenerator(sequenceName = \"...\") beside it, or drop this for an"
                        + " identity column";
        if (generator().isEmpty() && !Annotations.value(generated, "generator").equals("")) {
            context.report(
                    UNAPPLIED_TABLE_ATTRIBUTES,
                    here,
                    "@GeneratedValue(generator) is not applied: " + advice);
        }
        if (!strategy.matches(generator().isPresent() ? "AUTO|SEQUENCE" : "AUTO|IDENTITY")) {
            context.report(
                    UNAPPLIED_TABLE_ATTRIBUTES,
                    here,
                    "@GeneratedValue(strategy) is not applied: "
                            + (generator().isPresent()
                                    ? "write SEQUENCE, or drop @SequenceGenerator"
                                    : advice));
        }
        return Trait.GENERATED;
    }

    private void checkTenant(boolean isOnlyFill) {
        if (Stream.of(ScalarKind.STRING, ScalarKind.LONG, ScalarKind.INT, ScalarKind.UUID)
                .noneMatch(use.type()::is)) {
            context.reportError(
                    here,
                    "@TenantId needs an id that every row has: write String, long, int or UUID");
        }
        if (!isOnlyFill || Annotations.has(field, PERSISTENCE + "Version")) {
            context.reportError(
                    here,
                    "@TenantId needs a column of its own that the DAO writes: drop it, or the other"
                            + " annotation");
        }
    }

    private void checkStamp(String name, boolean isOnlyFill, ColumnAttributes attributes) {
        if (name.endsWith("By")) {
            if (!use.value().type().is(ScalarKind.STRING)) {
                context.reportError(here, "@%s gets a user's name: write String".formatted(name));
            }
        } else if (!(use.value().type() instanceof Type.Scalar scalar
                && TIMES.contains(scalar.kind()))) {
            context.reportError(here, "@%s needs a time: write Instant".formatted(name));
        }
        boolean isWritten =
                attributes.insertable() && (attributes.updatable() || name.startsWith("Created"));
        if (!isOnlyFill
                || !isWritten
                || Stream.of("Id", "Version")
                        .anyMatch(it -> Annotations.has(field, PERSISTENCE + it))) {
            context.reportError(
                    here,
                    "@%s needs a column of its own that the DAO writes: drop it, or the other annotation"
                            .formatted(name));
        }
    }

    /**
     * The generator on the component, or else on its record, that the column's values come from.
     */
    private Optional<AnnotationMirror> generator() {
        var wanted =
                Annotations.find(field, GENERATED).map(it -> Annotations.value(it, "generator"));
        return Stream.of(field, field.getEnclosingElement())
                .<AnnotationMirror>flatMap(it -> Annotations.find(it, GENERATOR).stream())
                .filter(it ->
                        wanted.filter(name ->
                                        name.equals("")
                                                || name.equals(Annotations.value(it, "name")))
                                .isPresent())
                .findFirst();
    }

    Optional<Table.Sequence> sequence() {
        if (Annotations.has(field, GENERATOR) && generator().isEmpty()) {
            context.reportError(
                    here,
                    "nothing uses this @SequenceGenerator: write @GeneratedValue beside it, with"
                            + " its name or without one");
        }
        return generator().map(this::sequence);
    }

    /** Hibernate does not quote the name, so databases have it in lower case. */
    private Table.Sequence sequence(AnnotationMirror generator) {
        var given = Annotations.given(generator);
        var name =
                (given.containsKey("schema") ? given.get("schema") + "." : "")
                        + given.getOrDefault("sequenceName", given.getOrDefault("name", ""));
        var sequence =
                new Table.Sequence(
                        name.toLowerCase(Locale.ROOT),
                        Integer.parseInt(given.getOrDefault("initialValue", "1")),
                        Integer.parseInt(given.getOrDefault("allocationSize", "1")));
        if (!name.matches("(\\w+\\.)?\\w+")
                || sequence.start() < 1
                || sequence.increment() < 1
                || given.containsKey("catalog")
                || given.containsKey("options")) {
            context.reportError(
                    here,
                    "@SequenceGenerator takes a sequenceName of letters, digits and underscores, a"
                        + " schema, and a positive initialValue and allocationSize: correct it");
        }
        return sequence;
    }
}
