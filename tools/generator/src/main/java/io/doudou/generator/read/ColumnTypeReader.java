package io.doudou.generator.read;

import static io.doudou.generator.read.TableReader.PERSISTENCE;
import static io.doudou.release.StricterRule.ENUMERATED_VALUES;

import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.JavaName;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Table;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;
import io.doudou.generator.model.Wrapper;
import io.doudou.release.StricterRule;

import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/**
 * Reads the type that a component has as a column, which JPA's converters and enums can make differ
 * from the type that it has elsewhere.
 *
 * @param field has the component's type and annotations
 */
record ColumnTypeReader(
        ReaderContext context, DeclarationReader declarations, Element field, Site here) {

    private static final String CONVERT = PERSISTENCE + "Convert";

    private static final Map<String, ScalarKind> ENUM_VALUES =
            Map.of(
                    "byte",
                    ScalarKind.BYTE,
                    "short",
                    ScalarKind.SHORT,
                    "int",
                    ScalarKind.INT,
                    "java.lang.String()",
                    ScalarKind.STRING);

    /**
     * The type of a column, and the component's own.
     *
     * @param stored without constraints, which apply to writes only: a row must always be readable
     * @param declared with the constraints
     */
    record Uses(TypeUse stored, TypeUse declared) {}

    Uses read(TypeMirror type) {
        var annotations = Annotations.ofUse(field, type);
        var convert =
                Annotations.find(field, CONVERT)
                        .filter(it -> !(boolean) Annotations.value(it, "disableConversion"));
        if (convert.isPresent()) {
            var stored = converted(convert.get(), type, annotations);
            boolean isChecked =
                    ConstraintUse.among(Annotations.within(field)).stream()
                            .anyMatch(it -> !it.simpleName().equals("NotNull"));
            return new Uses(
                    stored,
                    isChecked ? declarations.types().read(type, annotations, here) : stored);
        }
        var declared = declarations.types().read(type, annotations, here);
        return new Uses(holding(declared, stored(declared.value().type())), declared);
    }

    /** JPA finds such converters by scanning, which no build of a single module can. */
    void warnOfAutomatic(List<TypeElement> converters) {
        var type = field.asType();
        var name = Signatures.of(type.getKind().isPrimitive() ? boxed(type) : type);
        converters.stream()
                .filter(_ -> !Annotations.has(field, CONVERT))
                .filter(it ->
                        Annotations.find(it, PERSISTENCE + "Converter")
                                .map(each -> Annotations.value(each, "autoApply"))
                                .orElse(false)
                                .equals(true))
                .flatMap(it -> ConverterClass.of(it, ConverterClass.OF_JPA).stream())
                .filter(it -> Signatures.of(it.converted()).equals(name))
                .forEach(it ->
                        context.problems()
                                .tolerate(
                                        here,
                                        "a DAO applies no converter by itself: write @Convert(converter = %s.class), or disableConversion = true"
                                                .formatted(it.type().getSimpleName())));
    }

    /** The same use of another type. */
    private static TypeUse holding(TypeUse use, Type value) {
        var type =
                use.type() instanceof Type.OptionalOf optional
                        ? new Type.OptionalOf(TypeUse.of(value), optional.holder())
                        : value;
        return new TypeUse(type, use.nullable(), List.of());
    }

    private Type stored(Type type) {
        var enumerated = Annotations.find(field, PERSISTENCE + "Enumerated");
        if (type instanceof Type.EnumRef reference) {
            var how = enumerated.map(it -> Annotations.value(it, "value").toString()).orElse("");
            return context.ledger()
                    .type(reference.name())
                    .flatMap(it -> byValue(it, how))
                    .orElse(type);
        }
        if (enumerated.isPresent()
                && !"STRING".equals(Annotations.given(enumerated.get()).get("value"))) {
            context.reportError(here, "@Enumerated is for a component that is an enum: drop it");
        }
        return type instanceof Type.Scalar scalar ? asText(scalar) : type;
    }

    /** No database has a type for these two. */
    private static Type asText(Type.Scalar scalar) {
        var converter =
                switch (scalar.kind()) {
                    case URI ->
                            WrapperReader.builtIn(new JavaName("java.net", List.of("URI")), "Uris");
                    case YEAR_MONTH ->
                            WrapperReader.builtIn(
                                    new JavaName("java.time", List.of("YearMonth")), "Months");
                    default -> null;
                };
        return converter == null
                ? scalar
                : new Type.Scalar(
                        ScalarKind.STRING,
                        false,
                        false,
                        Stream.concat(Stream.of(converter), scalar.wrappers().stream()).toList());
    }

    /** Empty if the constants are stored by name. */
    private Optional<Type> byValue(TypeElement type, String how) {
        boolean isOrdinal = how.equals("ORDINAL");
        var marked =
                ElementFilter.fieldsIn(type.getEnclosedElements()).stream()
                        .filter(it -> Annotations.has(it, PERSISTENCE + "EnumeratedValue"))
                        .toList();
        if (marked.isEmpty()) {
            return isOrdinal
                    ? Optional.of(constants(type, ScalarKind.SHORT, ""))
                    : Optional.empty();
        }
        var name = marked.getFirst().getSimpleName().toString();
        if (!isOrdinal && !ENUMERATED_VALUES.binds(context.options().defaults())) {
            context.problems()
                    .tolerate(
                            here,
                            "the column has the names of %s, not its @EnumeratedValue (it has that from %s %s on: update the rows first)"
                                    .formatted(
                                            type.getSimpleName(),
                                            StricterRule.PROPERTY,
                                            ENUMERATED_VALUES.since()));
            return Optional.empty();
        }
        var kind = ENUM_VALUES.get(Signatures.of(marked.getFirst().asType()));
        if (kind == null
                || marked.size() > 1
                || (!how.isEmpty() && isOrdinal == (kind == ScalarKind.STRING))) {
            context.reportError(
                    here,
                    "@EnumeratedValue of %s must be on one field: a String for EnumType.STRING, or a byte, short or int for ORDINAL"
                            .formatted(type.getSimpleName()));
            return Optional.empty();
        }
        return Optional.of(constants(type, kind, name));
    }

    private Type constants(TypeElement type, ScalarKind kind, String field) {
        return new Type.Scalar(kind, false)
                .within(
                        new Wrapper(
                                JavaNames.of(type),
                                List.of(),
                                new Wrapper.ByConstant(
                                        field,
                                        field.isEmpty() ? positions(type) : List.of(),
                                        field.isEmpty() ? Map.of() : codes(type, field)),
                                List.of()));
    }

    private Map<String, String> codes(TypeElement type, String field) {
        var codes = context.sources().codes(type, field);
        var unread = positions(type).stream().filter(it -> !codes.containsKey(it)).findFirst();
        if (unread.isPresent() && context.sources().showsCodes()) {
            context.report(
                    StricterRule.RULES_IN_STATEMENTS,
                    here,
                    "the contract cannot see the code of %s.%s, so a change of it would go unnoticed: pass a literal to the enum's one constructor, which assigns it to %s, or use @Convert"
                            .formatted(type.getSimpleName(), unread.get(), field));
        }
        return codes;
    }

    private static List<String> positions(TypeElement type) {
        var constants =
                type.getEnclosedElements().stream()
                        .filter(it -> it.getKind() == ElementKind.ENUM_CONSTANT)
                        .toList();
        return EclipseElements.inOrder(constants).stream()
                .map(it -> it.getSimpleName().toString())
                .toList();
    }

    private TypeUse converted(
            AnnotationMirror convert, TypeMirror type, List<AnnotationMirror> annotations) {
        boolean isOptional =
                JavaNames.is(type, "java.util.Optional")
                        && !((DeclaredType) type).getTypeArguments().isEmpty();
        var value =
                converted(
                        convert,
                        isOptional ? ((DeclaredType) type).getTypeArguments().getFirst() : type);
        return isOptional
                ? new TypeUse(
                        new Type.OptionalOf(TypeUse.of(value), Type.OptionalOf.Holder.OPTIONAL),
                        true,
                        List.of())
                : new TypeUse(
                        value, annotations.stream().anyMatch(TypeReader::isNullable), List.of());
    }

    private Type converted(AnnotationMirror convert, TypeMirror type) {
        var converter =
                Annotations.value(convert, "converter") instanceof DeclaredType named
                                && named.getKind() == TypeKind.DECLARED
                        ? ConverterClass.of((TypeElement) named.asElement(), ConverterClass.OF_JPA)
                        : Optional.<ConverterClass>empty();
        var declared = type.getKind().isPrimitive() ? boxed(type) : type;
        if (converter.isEmpty()
                || !Annotations.value(convert, "attributeName").equals("")
                || !(declared instanceof DeclaredType component)) {
            context.reportError(
                    here,
                    "@Convert needs the AttributeConverter of this component's class, and no"
                            + " attributeName: write @Convert(converter = ...)");
            return new Type.Scalar(ScalarKind.STRING, false);
        }
        var form =
                new Wrapper.ByConverter(
                        JavaNames.of(converter.get().type()),
                        "convertToDatabaseColumn",
                        "convertToEntityAttribute");
        return asText(
                (Type.Scalar)
                        declarations.wrappers().converted(component, converter.get(), form, here));
    }

    private TypeMirror boxed(TypeMirror primitive) {
        return context.elements()
                .getTypeElement(ScalarKind.valueOf(primitive.getKind().name()).javaName())
                .asType();
    }

    /** Reports a type that no column of this SQL type can hold, or that is hardly meant as JSON. */
    void check(TypeUse use, Table.Sql sql) {
        var type = use.value().type();
        if (type instanceof Type.Anything) {
            context.reportError(
                    here,
                    "no column has the type Object: write a record, or a String for any JSON");
        }
        if (type.is(ScalarKind.DATE_TIME)) {
            context.reportError(
                    here, "a DateTime may lack its offset: write Instant or LocalDateTime");
        }
        if (type instanceof Type.EnumRef reference
                && declarations.declaration(reference) instanceof Declaration.EnumType declared
                && declared.isNumbered()) {
            context.reportError(
                    here,
                    "no column holds the unrecognized numbers of %1$s: write %1$s.Known, or an int for its number"
                            .formatted(declared.name()));
        }
        if (sql.isArray() && !type.isScalar() && !fitsArray(type)) {
            context.reportError(
                    here,
                    "an array column needs a List or Set of strings, numbers, booleans, UUIDs,"
                        + " enums, dates or instants: write one, or drop columnDefinition to store"
                        + " JSON");
        }
        if (sql.isArray()
                && type instanceof Type.Sequence list
                && list.element().type() instanceof Type.EnumRef constants
                && hasCodes(constants, sql)) {
            context.reportError(
                    here,
                    "an array has the names of an enum's constants, not their numbers or"
                            + " @EnumeratedValue: write a list of the codes, or of a value type");
        }
        if (type instanceof Type.RecordRef record
                && !sql.type().toLowerCase(Locale.ROOT).contains("json")) {
            warnOfSingleValue(record);
        }
    }

    private boolean hasCodes(Type.EnumRef constants, Table.Sql sql) {
        return sql.type().matches("(?i)\\s*(small|big)?int(eger|\\d)?\\s*\\[.*")
                || context.ledger().type(constants.name()).stream()
                        .flatMap(it -> it.getEnclosedElements().stream())
                        .anyMatch(it -> Annotations.has(it, PERSISTENCE + "EnumeratedValue"));
    }

    private static boolean fitsArray(Type type) {
        if (!(type instanceof Type.SetOf
                || (type instanceof Type.ListOf list && !list.isCollection()))) {
            return false;
        }
        return switch (((Type.Sequence) type).element().type()) {
            case Type.EnumRef _ -> true;
            case Type.Scalar scalar ->
                    switch (scalar.kind()) {
                        case STRING,
                                BOOLEAN,
                                SHORT,
                                INT,
                                LONG,
                                FLOAT,
                                DOUBLE,
                                DECIMAL,
                                UUID,
                                LOCAL_DATE,
                                INSTANT ->
                                true;
                        default -> false;
                    };
            default -> false;
        };
    }

    private void warnOfSingleValue(Type.RecordRef record) {
        var components = declarations.components(record);
        // Such a record is reported as a relation.
        boolean isMapped =
                context.ledger()
                        .type(record.name())
                        .filter(it ->
                                Annotations.has(it, PERSISTENCE + "Embeddable")
                                        || Annotations.has(it, PERSISTENCE + "Table"))
                        .isPresent();
        if (!isMapped
                && components.size() == 1
                && components.getFirst().use().type() instanceof Type.Scalar) {
            context.problems()
                    .tolerate(
                            here,
                            "this stores %s as JSON, {\"%s\":...}: write @ValueType on it to store only the value, or @Column(columnDefinition = ...) with the JSON type that the column has"
                                    .formatted(record.name(), components.getFirst().wireName()));
        }
    }
}
