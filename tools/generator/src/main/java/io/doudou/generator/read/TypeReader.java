package io.doudou.generator.read;

import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.TypeVariable;

/**
 * Reads the type of a parameter, result or component. An unsupported type is reported with a
 * suggestion and replaced by a placeholder, so that reading can continue.
 */
final class TypeReader {

    private static final Type PLACEHOLDER = new Type.Scalar(ScalarKind.STRING, false);
    private static final Map<String, ScalarKind> SCALARS =
            Arrays.stream(ScalarKind.values())
                    .filter(kind -> kind != ScalarKind.CLAMPED_LONG)
                    .collect(
                            Collectors.toUnmodifiableMap(
                                    ScalarKind::javaName, Function.identity()));

    private final boolean longsAsText;
    private final ConstraintReader constraints;
    private final Problems problems;
    private final DeclarationReader declarations;

    TypeReader(ReaderContext context, DeclarationReader declarations) {
        this.longsAsText = context.options().longsAsText();
        this.constraints = new ConstraintReader(context);
        this.problems = context.problems();
        this.declarations = declarations;
    }

    /**
     * Reads one use of a type.
     *
     * @param annotations those of the type and those of the element that has the type
     */
    TypeUse read(TypeMirror mirror, List<AnnotationMirror> annotations, Site site) {
        boolean nullable = annotations.stream().anyMatch(TypeReader::isNullable);
        if (nullable && hasNotNull(annotations)) {
            // No error, because existing programs have both.
            problems.warn(
                    site, "@NotNull is never checked on a @Nullable value: remove one of them");
        } else if (nullable) {
            warnAboutAcceptedNull(annotations, site);
        }
        warnAboutMessage(annotations, site);
        if (mirror instanceof TypeVariable variable
                && site.arguments().containsKey(variable.asElement())) {
            var argument = site.arguments().get(variable.asElement());
            return merged(argument, nullable, annotations, site);
        }
        var type = withNumberEncoding(type(mirror, annotations, site), annotations, site);
        if (nullable && type instanceof Type.Scalar scalar && scalar.primitive()) {
            var box = new Type.Scalar(scalar.kind(), false).label();
            problems.add(
                    site,
                    scalar.kind().name().toLowerCase(Locale.ROOT)
                            + " is never null: write @Nullable "
                            + box);
        }
        if (type instanceof Type.OptionalOf optional) {
            return optional(optional, annotations, site);
        }
        if (type instanceof Type.ChangeOf change) {
            return change(change, nullable, annotations, site);
        }
        var found =
                Stream.concat(
                        WrapperReader.constraintsOf(type).stream(),
                        constraints.read(annotations, type, site).stream());
        return new TypeUse(type, nullable, found.distinct().toList(), hasNotNull(annotations));
    }

    private void warnAboutAcceptedNull(List<AnnotationMirror> annotations, Site site) {
        for (var each : ConstraintUse.among(annotations)) {
            if (each.name().startsWith(ConstraintUse.STANDARD) && each.refusesNull()) {
                problems.warn(
                        site,
                        "@"
                                + each.simpleName()
                                + " does not refuse a missing @Nullable value: remove @Nullable to"
                                + " require it, or write @Size or @Pattern instead");
            }
        }
    }

    private void warnAboutMessage(List<AnnotationMirror> annotations, Site site) {
        for (var each : annotations) {
            if (Annotations.name(each).equals(ConstraintUse.STANDARD + "NotNull")
                    && !ConstraintMessage.isDefault(ConstraintUse.of(each))) {
                problems.warn(
                        site,
                        "the message of @NotNull is not used, because a missing value always \"is"
                                + " required\": remove it");
            }
        }
    }

    /** Applies the number format that annotations or the processor option select. */
    private Type withNumberEncoding(Type type, List<AnnotationMirror> annotations, Site site) {
        boolean isQuoted = longsAsText && type.is(ScalarKind.LONG);
        var encoded = isQuoted ? NumberEncoding.QUOTED.applyTo(type).orElse(type) : type;
        for (var encoding : NumberEncoding.values()) {
            if (encoding.isSelectedBy(annotations)) {
                encoded =
                        encoding.applyTo(encoded)
                                .orElseGet(() -> unsupported(site, encoding.advice()));
            }
        }
        return encoded;
    }

    private static boolean isContent(AnnotationMirror annotation) {
        return Annotations.name(annotation).equals(MethodReader.CONTENT);
    }

    static boolean isNullable(AnnotationMirror annotation) {
        return Annotations.type(annotation).getSimpleName().contentEquals("Nullable");
    }

    private static boolean hasNotNull(List<AnnotationMirror> annotations) {
        return ConstraintUse.among(annotations).stream().anyMatch(ConstraintUse::hasNotNull);
    }

    /** Adds the annotations of this use to a type argument. */
    private TypeUse merged(
            TypeUse argument, boolean nullable, List<AnnotationMirror> annotations, Site site) {
        var all = new ArrayList<>(argument.constraints());
        all.addAll(constraints.read(annotations, argument.type(), site));
        return new TypeUse(
                argument.type(),
                argument.nullable() || nullable,
                all.stream().distinct().toList(),
                argument.refusesNull() || hasNotNull(annotations));
    }

    /** Constraints on an {@code Optional} apply to its value. */
    private TypeUse optional(
            Type.OptionalOf optional, List<AnnotationMirror> annotations, Site site) {
        var value = optional.value();
        if (value.nullable() || annotations.stream().anyMatch(TypeReader::isNullable)) {
            problems.add(
                    site,
                    "an Optional can already be absent: write it"
                            + " without @Nullable and without a second Optional");
        }
        var all = merged(value, false, annotations, site).constraints();
        var constrained = new TypeUse(value.type(), false, all);
        return new TypeUse(new Type.OptionalOf(constrained, optional.holder()), true, List.of());
    }

    /** Constraints on a {@code Change} apply to its value, and null never empties a collection. */
    private TypeUse change(
            Type.ChangeOf change, boolean nullable, List<AnnotationMirror> annotations, Site site) {
        if (nullable) {
            problems.add(
                    site,
                    "a Change is never null: write Change<@Nullable String> where null is a value");
        }
        var value = change.value();
        if (value.type() instanceof Type.OptionalOf inner) {
            return TypeUse.of(new Type.ChangeOf(optional(inner, annotations, site)));
        }
        var merged = merged(value, false, annotations, site);
        return TypeUse.of(new Type.ChangeOf(merged.refusingNull()));
    }

    private Type type(TypeMirror mirror, List<AnnotationMirror> annotations, Site site) {
        return switch (mirror.getKind()) {
            case BOOLEAN, BYTE, SHORT, INT, LONG, FLOAT, DOUBLE, CHAR ->
                    new Type.Scalar(ScalarKind.valueOf(mirror.getKind().name()), true);
            case VOID -> new Type.Nothing();
            case ARRAY -> array((ArrayType) mirror, annotations, site);
            case DECLARED -> declared((DeclaredType) mirror, annotations, site);
            case ERROR -> {
                problems.addUnresolved();
                yield PLACEHOLDER;
            }
            case TYPEVAR ->
                    unsupported(site, mirror + " can stand for any type: use a concrete type");
            case WILDCARD -> unsupported(site, mirror + " can be any type: use a concrete type");
            default -> unsupported(site, mirror + " cannot be serialized: write a record");
        };
    }

    private Type unsupported(Site site, String message) {
        problems.add(site, message);
        return PLACEHOLDER;
    }

    private Type array(ArrayType array, List<AnnotationMirror> outer, Site site) {
        var component = array.getComponentType();
        if (component.getKind() == TypeKind.BYTE) {
            return new Type.Scalar(ScalarKind.BYTES, false);
        }
        // @Size String[] limits the array, but compilers also list it as one of String.
        var explicit = outer.stream().map(Object::toString).collect(Collectors.toSet());
        var own =
                component.getAnnotationMirrors().stream()
                        .filter(annotation -> !explicit.contains(annotation.toString()))
                        .map(AnnotationMirror.class::cast)
                        .toList();
        var element = read(component, own, site);
        if (component instanceof DeclaredType generic && !generic.getTypeArguments().isEmpty()) {
            return unsupported(
                    site,
                    "an array of a generic type is not safe: write List<"
                            + JavaNames.simple(generic)
                            + ">");
        }
        return new Type.ArrayOf(element);
    }

    private Type declared(DeclaredType type, List<AnnotationMirror> annotations, Site site) {
        var element = (TypeElement) type.asElement();
        var name = element.getQualifiedName().toString();
        var scalar = SCALARS.get(name);
        if (scalar != null) {
            return new Type.Scalar(scalar, false);
        }
        if (type.getTypeArguments().size() < element.getTypeParameters().size()) {
            return unsupported(
                    site,
                    name
                            + " needs its type arguments: write "
                            + JavaNames.simple(element.asType()));
        }
        return switch (name) {
            case "java.util.List" -> new Type.ListOf(argument(type, 0, site));
            case "java.util.Collection" -> new Type.ListOf(argument(type, 0, site), true);
            case "java.util.Set" -> new Type.SetOf(argument(type, 0, site));
            case "java.util.Map" -> map(type, site);
            case "java.util.Optional" ->
                    new Type.OptionalOf(argument(type, 0, site), Type.OptionalOf.Holder.OPTIONAL);
            case "java.util.OptionalInt" ->
                    optional(ScalarKind.INT, Type.OptionalOf.Holder.OPTIONAL_INT);
            case "java.util.OptionalLong" ->
                    optional(ScalarKind.LONG, Type.OptionalOf.Holder.OPTIONAL_LONG);
            case "java.util.OptionalDouble" ->
                    optional(ScalarKind.DOUBLE, Type.OptionalOf.Holder.OPTIONAL_DOUBLE);
            case Envelope.CREATED, Envelope.REPLY ->
                    unsupported(
                            site,
                            "a %s must be the whole result of a method"
                                    .formatted(element.getSimpleName()));
            case "java.lang.Object" -> new Type.Anything();
            case "io.doudou.wellknown.Struct",
                    "io.doudou.wellknown.ListValue",
                    "io.doudou.wellknown.Value" ->
                    new Type.Anything(element.getSimpleName().toString());
            case "io.doudou.service.Change" -> new Type.ChangeOf(argument(type, 0, site));
            case "io.doudou.stream.Source" -> new Type.StreamOf(argument(type, 0, site));
            case "java.io.InputStream" ->
                    annotations.stream().anyMatch(TypeReader::isContent)
                            ? new Type.Raw()
                            : unsupported(site, Advice.on(element));
            case "io.doudou.service.Upload" -> new Type.Upload();
            case "io.doudou.service.Download" -> new Type.Download();
            default ->
                    declarations
                            .wrappers()
                            .read(type, site)
                            .orElseGet(() -> reference(type, element, site));
        };
    }

    private TypeUse argument(DeclaredType type, int index, Site site) {
        var argument = type.getTypeArguments().get(index);
        return read(argument, List.copyOf(argument.getAnnotationMirrors()), site);
    }

    private Type map(DeclaredType type, Site site) {
        var key = argument(type, 0, site);
        var value = argument(type, 1, site);
        if (key.nullable()
                || !key.constraints()
                        .equals(
                                WrapperReader.constraintsOf(key.type()).stream()
                                        .distinct()
                                        .toList())) {
            problems.add(
                    site,
                    "the keys of a map are never null, and are not validated: remove their"
                            + " annotations");
        }
        if (!key.type().isScalar() || key.type().is(ScalarKind.BYTES)) {
            problems.add(
                    site,
                    "the keys of a JSON object are strings: write a String, a number, an enum, a"
                            + " UUID or a time as the key");
            return new Type.MapOf(value);
        }
        // A key is text whatever the format of numbers is.
        return new Type.MapOf(
                key.type() instanceof Type.Scalar scalar
                        ? new Type.Scalar(scalar.kind(), false, false, scalar.wrappers())
                        : key.type(),
                value);
    }

    private Type optional(ScalarKind kind, Type.OptionalOf.Holder holder) {
        boolean isQuoted = longsAsText && kind == ScalarKind.LONG;
        return new Type.OptionalOf(TypeUse.of(new Type.Scalar(kind, true, isQuoted)), holder);
    }

    private Type reference(DeclaredType type, TypeElement element, Site site) {
        if (element.getKind() == ElementKind.ENUM || DeclarationReader.isOpenEnum(element)) {
            return declarations.enumType(element, site);
        }
        boolean isSealed = element.getModifiers().contains(Modifier.SEALED);
        if (element.getKind() != ElementKind.RECORD
                && !(element.getKind() == ElementKind.INTERFACE && isSealed)) {
            return unsupported(site, Advice.on(element));
        }
        var arguments = new ArrayList<TypeUse>();
        for (int i = 0; i < type.getTypeArguments().size(); i++) {
            arguments.add(argument(type, i, site));
        }
        return element.getKind() == ElementKind.RECORD
                ? declarations.record(element, arguments, site)
                : declarations.choice(element, arguments, site);
    }
}
