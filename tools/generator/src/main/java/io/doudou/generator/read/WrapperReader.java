package io.doudou.generator.read;

import io.doudou.generator.model.Constraint;
import io.doudou.generator.model.Hints;
import io.doudou.generator.model.JavaName;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.Wrapper;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;

/**
 * Reads the types that stand for one scalar: {@code @ValueType} records, classes with a converter,
 * and the JDK's classes that have a built-in one.
 */
final class WrapperReader {

    static final String VALUE_TYPE = "io.doudou.service.ValueType";

    /** What a type is read as after its error was reported. */
    private static final Type.Scalar PLACEHOLDER = new Type.Scalar(ScalarKind.STRING, false);

    private static final Map<String, String> BUILT_IN =
            Map.of(
                    "java.util.Currency",
                    "Currencies",
                    "java.time.ZoneId",
                    "Zones",
                    "java.util.Locale",
                    "Locales");

    /** These ask for what a value type does. */
    private static final Set<String> AGREEING = Set.of("JsonValue", "JsonCreator");

    private final ReaderContext context;
    private final TypeReader types;
    private final ComponentReader components;
    private final Converters converters;
    private final Set<TypeElement> reading = new HashSet<>();

    WrapperReader(
            ReaderContext context,
            TypeReader types,
            ComponentReader components,
            Converters converters) {
        this.context = context;
        this.types = types;
        this.components = components;
        this.converters = converters;
    }

    /** The constraints that a type has wherever it is used. */
    static List<Constraint> constraintsOf(Type type) {
        return type instanceof Type.Scalar scalar && scalar.isWrapped()
                ? scalar.wrappers().getLast().constraints()
                : List.of();
    }

    /** One of the converters in {@code io.doudou.codec.ValueTypes}. */
    static Wrapper builtIn(JavaName type, String converter) {
        var name = new JavaName("io.doudou.codec", List.of("ValueTypes", converter));
        return new Wrapper(
                type, List.of(), new Wrapper.ByConverter(name, "toValue", "fromValue"), List.of());
    }

    /** Empty if the type is no wrapper. */
    Optional<Type> read(DeclaredType type, Site site) {
        var element = (TypeElement) type.asElement();
        if (Annotations.has(element, VALUE_TYPE)) {
            return Optional.of(once(element, site, () -> valueType(type, element, site)));
        }
        return converters
                .of(element, site)
                .map(converter -> once(element, site, () -> converted(type, converter, site)))
                .or(() ->
                        Optional.ofNullable(BUILT_IN.get(element.getQualifiedName().toString()))
                                .map(converter ->
                                        PLACEHOLDER.within(
                                                builtIn(JavaNames.of(element), converter))));
    }

    private Type once(TypeElement element, Site site, Supplier<Type> read) {
        if (!reading.add(element)) {
            return refuse(
                    site,
                    element.getSimpleName()
                            + " stands for itself: let it stand for a string or a number");
        }
        var type = converters.within(element, read);
        reading.remove(element);
        return type;
    }

    private Type valueType(DeclaredType type, TypeElement record, Site site) {
        var name = record.getSimpleName();
        var all = record.getRecordComponents();
        if (all.size() != 1) {
            return refuse(
                    site,
                    "@ValueType is for a record with one component: give %s a converter with @ConvertedBy instead"
                            .formatted(name));
        }
        if (RecordMembers.annotations(all.getFirst()).stream().anyMatch(TypeReader::isNullable)) {
            return refuse(
                    site,
                    "the value of %1$s is never null: write @Nullable %1$s where it is used"
                            .formatted(name));
        }
        var component = components.read(record, site.with(Map.of())).getFirst();
        if (!component.hints().equals(Hints.NONE)) {
            return refuse(
                    site,
                    "the component of %1$s has no name or default of its own: move its annotation to where %1$s is used"
                            .formatted(name));
        }
        account(record, site);
        if (!(component.use().type() instanceof Type.Scalar inner)
                || inner.kind() == ScalarKind.BYTES) {
            return refuseValue(site, name);
        }
        var form = new Wrapper.ByComponent(component.name());
        var constraints = new ArrayList<>(component.use().constraints());
        constraints.addAll(
                new ConstraintReader(context)
                        .read(
                                List.copyOf(record.getAnnotationMirrors()),
                                inner.within(wrapper(type, form, List.of(), site)),
                                site));
        return inner.within(wrapper(type, form, constraints, site));
    }

    /** The audit reports the record's other annotations. */
    private void account(TypeElement record, Site site) {
        var ledger = context.ledger();
        ledger.reach(record.getQualifiedName().toString(), record, site);
        ledger.applyConstraints(record, record.getAnnotationMirrors());
        for (var part : AnnotationAudit.parts(record)) {
            part.getAnnotationMirrors().stream()
                    .filter(it -> AGREEING.contains(Annotations.simpleName(it)))
                    .forEach(it -> ledger.apply(part, it));
        }
    }

    private Type converted(DeclaredType type, ConverterClass converter, Site site) {
        var form = new Wrapper.ByConverter(JavaNames.of(converter.type()), "toValue", "fromValue");
        var read = converted(type, converter, form, site);
        return read.is(ScalarKind.BYTES)
                ? refuseValue(site, type.asElement().getSimpleName())
                : read;
    }

    /** Reads a type whose converter has these methods. */
    Type converted(DeclaredType type, ConverterClass converter, Wrapper.Form form, Site site) {
        converter.problem().ifPresent(problem -> context.reportError(site, problem));
        if (!Signatures.of(type).equals(Signatures.of(converter.converted()))) {
            return refuse(
                    site,
                    "%s converts %s, not %s: use that type"
                            .formatted(
                                    converter.type().getSimpleName(),
                                    JavaNames.simple(converter.converted()),
                                    JavaNames.simple(type)));
        }
        var value = types.read(converter.value(), List.of(), site);
        return value.type() instanceof Type.Scalar inner
                ? inner.within(wrapper(type, form, value.constraints(), site))
                : refuseValue(site, type.asElement().getSimpleName());
    }

    private Wrapper wrapper(
            DeclaredType type, Wrapper.Form form, List<Constraint> constraints, Site site) {
        var arguments = new ArrayList<JavaName>();
        for (var each : type.getTypeArguments()) {
            if (each instanceof DeclaredType argument && argument.getTypeArguments().isEmpty()) {
                arguments.add(JavaNames.of((TypeElement) argument.asElement()));
            } else {
                context.reportError(
                        site,
                        "the type arguments of %s must be plain classes: write one for %s"
                                .formatted(
                                        type.asElement().getSimpleName(), JavaNames.simple(each)));
            }
        }
        return new Wrapper(
                JavaNames.of((TypeElement) type.asElement()), arguments, form, constraints);
    }

    private Type refuseValue(Site site, CharSequence name) {
        return refuse(
                site,
                name
                        + " must stand for a string, a number, a boolean, a UUID or a time: use one"
                        + " of these");
    }

    private Type refuse(Site site, String message) {
        context.reportError(site, message);
        return PLACEHOLDER;
    }
}
