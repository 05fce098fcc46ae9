package io.doudou.generator.read;

import io.doudou.generator.model.Limit;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Type;
import io.doudou.release.StricterRule;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.TypeVariable;
import javax.lang.model.util.ElementFilter;

/** Reads custom constraints and finds the validator for the type of a value. */
final class CustomConstraintReader {

    private static final String VALIDATOR = "jakarta.validation.ConstraintValidator";
    private static final Set<String> INJECTING =
            Set.of("Autowired", "Inject", "Value", "Resource", "PersistenceContext");

    /** Attributes that are not passed to the validator. */
    private static final Set<String> IGNORED = Set.of("groups", "payload");

    private final ReaderContext context;

    CustomConstraintReader(ReaderContext context) {
        this.context = context;
    }

    /**
     * The limit that the most specific validator checks; empty when there is none for that type.
     */
    Optional<Limit> read(ConstraintUse use, Type type, Site site) {
        var limit = readExactly(use, type, site);
        return type instanceof Type.Scalar scalar && scalar.isWrapped()
                ? limit.or(() -> read(use, scalar.upTo(scalar.wrappers().size() - 1), site))
                : limit;
    }

    private Optional<Limit> readExactly(ConstraintUse use, Type type, Site site) {
        int wrappers = type instanceof Type.Scalar scalar ? scalar.wrappers().size() : 0;
        return use.validators().stream()
                .filter(each ->
                        validated(each).filter(accepted -> accepts(accepted, type)).isPresent())
                .max(Comparator.comparingInt(each -> specificity(validated(each).orElseThrow())))
                .map(each -> limit(use, each, wrappers, site));
    }

    private Limit limit(ConstraintUse use, TypeElement validator, int wrappers, Site site) {
        var name =
                "the validator %s of @%s ".formatted(validator.getSimpleName(), use.simpleName());
        var advice = ": check the value in the service's method instead";
        if (ElementFilter.constructorsIn(validator.getEnclosedElements()).stream()
                .noneMatch(each ->
                        each.getParameters().isEmpty()
                                && !each.getModifiers().contains(Modifier.PRIVATE))) {
            context.reportError(site, name + "has no constructor without parameters" + advice);
            return new Limit.Composed(Limit.Composed.Kind.ALL, List.of());
        }
        if (needsContainer(validator)) {
            context.report(
                    StricterRule.UNAPPLIED_ANNOTATIONS,
                    site,
                    name + "expects a container to set it up" + advice);
        }
        return new Limit.CustomLimit(
                JavaNames.of(use.type()), members(use), JavaNames.of(validator), wrappers);
    }

    private static boolean needsContainer(TypeElement validator) {
        return Supertypes.outsideJdk(validator).stream()
                .filter(each -> each.getKind().isClass())
                .flatMap(each -> each.getEnclosedElements().stream())
                .anyMatch(each ->
                        isHibernateInitializer(each)
                                || each.getAnnotationMirrors().stream()
                                        .map(Annotations::simpleName)
                                        .anyMatch(INJECTING::contains));
    }

    private static boolean isHibernateInitializer(Element member) {
        return member.getSimpleName().contentEquals("initialize")
                && member.toString().contains("HibernateConstraintValidatorInitializationContext");
    }

    /** The second type argument of {@code ConstraintValidator}, which the type may inherit. */
    private static Optional<TypeMirror> validated(TypeElement type) {
        if (type.getQualifiedName().contentEquals(VALIDATOR)) {
            return Optional.of(type.getTypeParameters().get(1).asType());
        }
        return Supertypes.direct(type).stream()
                .flatMap(parent ->
                        validated((TypeElement) parent.asElement())
                                .map(found -> Supertypes.argument(parent, found))
                                .stream())
                .findFirst();
    }

    /** A type has a higher number than each of its supertypes. */
    private static int specificity(TypeMirror type) {
        if (type instanceof ArrayType array) {
            return 1 + specificity(array.getComponentType());
        }
        return type instanceof DeclaredType declared && !isObject(declared)
                ? Supertypes.of((TypeElement) declared.asElement()).size()
                : 0;
    }

    private static boolean isObject(DeclaredType type) {
        return JavaNames.is(type, "java.lang.Object");
    }

    private boolean accepts(TypeMirror accepted, Type type) {
        return switch (accepted) {
            case ArrayType array when type instanceof Type.ArrayOf given ->
                    array.getComponentType().getKind().isPrimitive()
                                    == given.element().type().isPrimitive()
                            && accepts(array.getComponentType(), given.element().type());
            case ArrayType array ->
                    type.is(ScalarKind.BYTES)
                            && array.getComponentType().getKind() == TypeKind.BYTE;
            case DeclaredType declared ->
                    isObject(declared)
                            || element(type)
                                    .filter(each ->
                                            Supertypes.of(each).contains(declared.asElement()))
                                    .isPresent();
            case TypeVariable variable -> accepts(variable.getUpperBound(), type);
            default ->
                    type instanceof Type.Scalar scalar
                            && scalar.kind().name().endsWith(accepted.getKind().name());
        };
    }

    private Optional<TypeElement> element(Type type) {
        return switch (type) {
            case Type.Scalar scalar when scalar.isWrapped() ->
                    named(scalar.wrappers().getLast().type().canonicalName());
            case Type.Scalar scalar -> named(scalar.kind().javaName());
            case Type.ListOf list ->
                    named(list.isCollection() ? "java.util.Collection" : "java.util.List");
            case Type.SetOf _ -> named("java.util.Set");
            case Type.MapOf _ -> named("java.util.Map");
            case Type.Upload _ -> named("io.doudou.service.Upload");
            case Type.Reference reference ->
                    context.ledger().type(reference.name()).or(() -> named(reference.name()));
            default -> Optional.empty();
        };
    }

    private Optional<TypeElement> named(String name) {
        return Optional.ofNullable(context.elements().getTypeElement(name));
    }

    private Map<String, String> members(ConstraintUse use) {
        var members = new TreeMap<String, String>();
        for (var member : use.members()) {
            var name = member.getSimpleName().toString();
            var value = use.given().get(name);
            if (value != null && !IGNORED.contains(name)) {
                members.put(name, code(member.getReturnType(), value));
            }
        }
        return members;
    }

    private String code(TypeMirror type, AnnotationValue value) {
        return switch (value.getValue()) {
            case List<?> list ->
                    list.stream()
                            .map(each -> code(type, (AnnotationValue) each))
                            .collect(
                                    Collectors.joining(
                                            ", ",
                                            "new "
                                                    + type.toString().replaceFirst("<.*>", "<?>")
                                                    + " {",
                                            "}"));
            case VariableElement constant -> constant.getEnclosingElement() + "." + constant;
            case TypeMirror literal -> literal + ".class";
            case AnnotationMirror nested -> code(ConstraintUse.of(nested));
            default -> context.elements().getConstantExpression(value.getValue());
        };
    }

    private String code(ConstraintUse nested) {
        var entries =
                members(nested).entrySet().stream()
                        .map(each ->
                                "java.util.Map.entry(\"%s\", %s)"
                                        .formatted(each.getKey(), each.getValue()))
                        .collect(Collectors.joining(", "));
        return "io.doudou.http.Validators.annotation(%s.class, java.util.Map.ofEntries(%s))"
                .formatted(nested.name(), entries);
    }
}
