package io.doudou.generator.read;

import io.doudou.generator.model.Wire;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/** Reads annotations by name, so that their classes need not be on the processor path. */
public final class Annotations {

    private static final String ON_WIRE = "io.doudou.service.OnWire";

    private static final Set<String> DOUDOU_CONSTRAINTS =
            Set.of("io.doudou.service.MultipleOf", "io.doudou.service.Distinct");

    private Annotations() {}

    /** The annotation of that canonical name. */
    public static Optional<? extends AnnotationMirror> find(Element element, String name) {
        return element.getAnnotationMirrors().stream()
                .filter(annotation -> name(annotation).equals(name))
                .findFirst();
    }

    public static boolean has(Element element, String name) {
        return find(element, name).isPresent();
    }

    /** The text {@code value} of the annotation of that name. */
    static Optional<String> text(Element element, String name) {
        return find(element, name).map(annotation -> (String) value(annotation, "value"));
    }

    static Wire wire(Element element) {
        return find(element, ON_WIRE)
                .map(each -> Wire.of((int) value(each, "value"), (String) value(each, "type")))
                .orElse(Wire.NONE);
    }

    /** The name of a field in its {@code .proto} file, where the annotation states it. */
    static Optional<String> protoName(Element element) {
        return find(element, ON_WIRE)
                .map(each -> explicit(each).get("name"))
                .map(name -> (String) name.getValue());
    }

    /** The value of one member, given or default. */
    static Object value(AnnotationMirror annotation, String member) {
        return Optional.ofNullable(explicit(annotation).get(member))
                .or(() -> defaultValue(type(annotation), member))
                .orElseThrow(() ->
                        new IllegalArgumentException(name(annotation) + " has no member " + member))
                .getValue();
    }

    /** The members that are written in the annotation, by name. */
    static Map<String, AnnotationValue> explicit(AnnotationMirror annotation) {
        var values = new TreeMap<String, AnnotationValue>();
        annotation
                .getElementValues()
                .forEach((name, value) -> values.put(name.getSimpleName().toString(), value));
        return values;
    }

    static Optional<AnnotationValue> defaultValue(TypeElement annotation, String member) {
        return ElementFilter.methodsIn(annotation.getEnclosedElements()).stream()
                .filter(each -> each.getSimpleName().contentEquals(member))
                .findFirst()
                .map(ExecutableElement::getDefaultValue);
    }

    /** The annotations inside a member that is an array of annotations. */
    public static List<AnnotationMirror> nested(Object value) {
        var nested = new ArrayList<AnnotationMirror>();
        for (var each : (List<?>) value) {
            if (each instanceof AnnotationValue holder
                    && holder.getValue() instanceof AnnotationMirror annotation) {
                nested.add(annotation);
            }
        }
        return nested;
    }

    /** Replaces each container of a repeated constraint with the constraints in it. */
    static List<AnnotationMirror> expandRepeated(List<? extends AnnotationMirror> annotations) {
        var all = new ArrayList<AnnotationMirror>();
        for (var annotation : annotations) {
            var repeated = repeatedConstraints(annotation);
            all.addAll(repeated.isEmpty() ? List.of(annotation) : repeated);
        }
        return all;
    }

    private static List<AnnotationMirror> repeatedConstraints(AnnotationMirror container) {
        var member = explicit(container).get("value");
        return member != null
                        && member.getValue() instanceof List<?> values
                        && !isConstraint(container)
                ? nested(values).stream().filter(Annotations::isConstraint).toList()
                : List.of();
    }

    static boolean isConstraint(AnnotationMirror annotation) {
        var name = name(annotation);
        return (name.startsWith("jakarta.validation.constraints.") && !name.endsWith(".List"))
                || DOUDOU_CONSTRAINTS.contains(name)
                || has(type(annotation), "jakarta.validation.Constraint");
    }

    /** The texts inside a member that is an array of them. */
    static List<String> texts(AnnotationMirror annotation, String member) {
        return ((List<?>) value(annotation, member))
                .stream().map(each -> (String) ((AnnotationValue) each).getValue()).toList();
    }

    /**
     * The annotations of a parameter or method and of its type, which compilers list separately.
     */
    static List<AnnotationMirror> ofUse(Element element, TypeMirror type) {
        var all = new ArrayList<AnnotationMirror>(element.getAnnotationMirrors());
        all.addAll(type.getAnnotationMirrors());
        return all;
    }

    static List<AnnotationMirror> ofMethod(ExecutableElement method) {
        return ofUse(method, method.getReturnType());
    }

    /** The annotations of a variable, method or type, including those in its type arguments. */
    public static List<AnnotationMirror> within(Element element) {
        var all = new ArrayList<AnnotationMirror>(element.getAnnotationMirrors());
        if (element instanceof ExecutableElement method) {
            addWithin(method.getReturnType(), all);
        } else if (!(element instanceof TypeElement)) {
            addWithin(element.asType(), all);
        }
        return expandRepeated(all);
    }

    private static void addWithin(TypeMirror type, List<AnnotationMirror> all) {
        all.addAll(type.getAnnotationMirrors());
        if (type.getKind() == TypeKind.DECLARED) {
            ((DeclaredType) type).getTypeArguments().forEach(each -> addWithin(each, all));
        } else if (type instanceof ArrayType array) {
            addWithin(array.getComponentType(), all);
        }
    }

    /** Whether one of the annotations has the same type and attributes. */
    static boolean contain(List<? extends AnnotationMirror> all, AnnotationMirror annotation) {
        return all.contains(annotation)
                || all.stream()
                        .anyMatch(each ->
                                name(each).equals(name(annotation))
                                        && given(each).equals(given(annotation)));
    }

    /** The attributes that are written out, as texts. This works without the annotation's class. */
    static Map<String, String> given(AnnotationMirror annotation) {
        var given = new TreeMap<String, String>();
        explicit(annotation).forEach((name, value) -> given.put(name, plain(value)));
        return given;
    }

    /** The name and the written attributes, in the same words for every compiler. */
    public static String describe(AnnotationMirror annotation) {
        var attributes = new TreeMap<String, String>();
        explicit(annotation).forEach((name, value) -> attributes.put(name, describe(value)));
        return name(annotation) + attributes;
    }

    private static String describe(AnnotationValue value) {
        return switch (value.getValue()) {
            case List<?> list ->
                    list.stream()
                            .map(each -> describe((AnnotationValue) each))
                            .collect(Collectors.joining(", "));
            case AnnotationMirror nested -> describe(nested);
            case TypeMirror type -> Signatures.of(type);
            case null, default -> plain(value);
        };
    }

    /** A value without quotes; the elements of an array have commas between them. */
    static String plain(AnnotationValue value) {
        return switch (value.getValue()) {
            case List<?> list ->
                    list.stream()
                            .map(each -> plain((AnnotationValue) each))
                            .collect(Collectors.joining(", "));
            case VariableElement constant -> constant.getSimpleName().toString();
            case null, default -> String.valueOf(value.getValue());
        };
    }

    /** The annotation, those on its declaration, those on theirs, and so on; each type once. */
    static List<AnnotationMirror> withMetaAnnotations(AnnotationMirror annotation) {
        var all = new ArrayList<>(List.of(annotation));
        var seen = new HashSet<>(Set.of(name(annotation)));
        for (int i = 0; i < all.size(); i++) {
            for (var each : type(all.get(i)).getAnnotationMirrors()) {
                if (!name(each).startsWith("java.lang.") && seen.add(name(each))) {
                    all.add(each);
                }
            }
        }
        return all;
    }

    public static TypeElement type(AnnotationMirror annotation) {
        return (TypeElement) annotation.getAnnotationType().asElement();
    }

    public static String name(AnnotationMirror annotation) {
        return type(annotation).getQualifiedName().toString();
    }

    static String simpleName(AnnotationMirror annotation) {
        return type(annotation).getSimpleName().toString();
    }
}
