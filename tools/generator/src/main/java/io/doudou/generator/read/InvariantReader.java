package io.doudou.generator.read;

import io.doudou.generator.model.Component;
import io.doudou.generator.model.Constraint;
import io.doudou.generator.model.Invariant;
import io.doudou.generator.model.Limit;
import io.doudou.generator.model.StandardMessages;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.ElementFilter;

/**
 * Reads record-level constraints: those on a record, on its interfaces and on their methods. A
 * constraint that cannot be validated is a compile error.
 */
final class InvariantReader {

    private static final String NOT_NULL = "must not be null";

    private final ReaderContext context;
    private final TypeReader types;
    private final ConstraintReader constraints;
    private final CustomConstraintReader customReader;

    InvariantReader(ReaderContext context, TypeReader types) {
        this.context = context;
        this.types = types;
        this.constraints = new ConstraintReader(context);
        this.customReader = new CustomConstraintReader(context);
    }

    /** Reads the constraints in source order. */
    List<Invariant> read(TypeElement record, List<Component> members, Site site) {
        var components = new HashSet<String>();
        record.getRecordComponents()
                .forEach(each -> components.add(each.getSimpleName().toString()));
        var invariants = new ArrayList<Invariant>();
        for (var type : Supertypes.outsideJdk(record)) {
            readAtType(type, context.sources().contain(type) ? site.at(type) : site, invariants);
            for (var method : ElementFilter.methodsIn(type.getEnclosedElements())) {
                var name = method.getSimpleName().toString();
                // Constraints on an accessor belong to the component.
                boolean isAccessor = method.getParameters().isEmpty() && components.contains(name);
                var mirrors = constraintsAt(method);
                if (!mirrors.isEmpty() && !(isAccessor && type.equals(record))) {
                    var here = context.sources().siteOf(method, type, site);
                    read(method, mirrors, here, invariants);
                    context.ledger().applyConstraints(method, mirrors);
                }
            }
        }
        if (context.options().tolerant()) {
            members.forEach(each -> forAbsence(record, each).ifPresent(invariants::add));
        }
        return invariants;
    }

    /**
     * In tolerant JSON, a component may be missing; its constraints then judge 0, false or null.
     */
    private static Optional<Invariant> forAbsence(TypeElement record, Component component) {
        var use = component.use();
        boolean isDeclaredNullable =
                record.getRecordComponents().stream()
                        .filter(each -> each.getSimpleName().contentEquals(component.name()))
                        .flatMap(each -> RecordMembers.annotations(each).stream())
                        .anyMatch(TypeReader::isNullable);
        var checks = use.type().isPrimitive() ? use.constraints() : ifNull(use.constraints());
        if (checks.isEmpty() || component.required() || isDeclaredNullable) {
            return Optional.empty();
        }
        var named =
                checks.stream()
                        .map(each -> named(each, component.wireName(), each.message()))
                        .toList();
        return Optional.of(
                new Invariant(
                        component.name(), new TypeUse(use.type(), use.nullable(), named), true));
    }

    private static List<Constraint> ifNull(List<Constraint> constraints) {
        var checks = new ArrayList<Constraint>();
        for (var constraint : constraints) {
            for (var part : constraint.limit().parts()) {
                if (part instanceof Limit.CustomLimit custom) {
                    checks.add(new Constraint(new Limit.IfNull(custom), constraint.message()));
                }
            }
        }
        return checks;
    }

    /** Reads custom constraints on a record or one of its interfaces. */
    private void readAtType(TypeElement type, Site site, List<Invariant> invariants) {
        context.ledger().applyConstraints(type, type.getAnnotationMirrors());
        var itself = new Type.RecordRef(type.getQualifiedName().toString());
        for (var annotation : Annotations.expandRepeated(type.getAnnotationMirrors())) {
            var use = ConstraintUse.of(annotation);
            if (Annotations.isConstraint(annotation)
                    && (!use.parts().isEmpty()
                            || customReader.read(use, itself, site).isPresent())) {
                var found = constraints.read(List.of(annotation), itself, site);
                invariants.add(new Invariant("", new TypeUse(itself, false, found)));
            } else if (Annotations.isConstraint(annotation)) {
                refuseAtType(annotation, site);
            }
        }
    }

    private void refuseAtType(AnnotationMirror annotation, Site site) {
        context.reportError(
                site,
                "the constraint @"
                        + Annotations.type(annotation).getSimpleName()
                        + " on a type is not checked: write @AssertTrue on a method of the record");
    }

    private List<AnnotationMirror> constraintsAt(ExecutableElement method) {
        return Annotations.expandRepeated(Annotations.ofMethod(method)).stream()
                .filter(Annotations::isConstraint)
                .toList();
    }

    private void read(
            ExecutableElement method,
            List<AnnotationMirror> mirrors,
            Site here,
            List<Invariant> invariants) {
        if (!method.getParameters().isEmpty()
                || !method.getModifiers().contains(Modifier.PUBLIC)
                || method.getModifiers().contains(Modifier.STATIC)) {
            context.reportError(
                    here, "a method with a constraint must be public and have no parameters");
            return;
        }
        var type = type(method, here);
        var limits = new ArrayList<>(constraints.read(mirrors, type, here));
        if (!type.isPrimitive()) {
            limits.addAll(againstNull(method, mirrors, limits));
        }
        var name = property(method);
        var named =
                limits.stream()
                        .map(each -> named(each, name, StandardMessages.of(each.limit(), type)))
                        .toList();
        var use = new TypeUse(type, !type.isPrimitive(), named);
        var invariant = new Invariant(method.getSimpleName().toString(), use);
        if (!named.isEmpty() && !invariants.contains(invariant)) {
            invariants.add(invariant);
        }
    }

    private static List<Constraint> againstNull(
            ExecutableElement method, List<AnnotationMirror> mirrors, List<Constraint> others) {
        boolean isNullable = Annotations.ofMethod(method).stream().anyMatch(TypeReader::isNullable);
        return ConstraintUse.among(mirrors).stream()
                .filter(each -> isNullable ? each.hasNotNull() : each.refusesNull())
                .findFirst()
                .map(each ->
                        List.of(
                                new Constraint(
                                        new Limit.NotNullLimit(),
                                        ConstraintMessage.of(each, NOT_NULL))))
                .orElseGet(() -> isNullable ? List.of() : ifNull(others));
    }

    /** The return type. A record is not read here, so that it stays out of the OpenAPI schemas. */
    private Type type(ExecutableElement method, Site here) {
        var result = method.getReturnType();
        boolean isDeclared =
                result.getKind() == TypeKind.DECLARED
                        && result instanceof DeclaredType declared
                        && (declared.asElement().getKind() != ElementKind.CLASS
                                || JavaNames.is(declared, "java.lang.Object"))
                        && declared.getTypeArguments().isEmpty();
        return isDeclared
                ? new Type.RecordRef(JavaNames.qualified(result))
                : types.read(result, List.of(), here).type();
    }

    /** {@code isRangeValid} and {@code getRangeValid} as {@code rangeValid}. */
    static String property(ExecutableElement method) {
        var name = method.getSimpleName().toString();
        var bare = name.replaceFirst("^(is|get)(?=[A-Z])", "");
        return Character.toLowerCase(bare.charAt(0)) + bare.substring(1);
    }

    /** A custom message is a whole sentence, so it gets no name in front. */
    private static Constraint named(Constraint constraint, String name, String defaultMessage) {
        return constraint.message().equals(defaultMessage)
                ? new Constraint(constraint.limit(), name + " " + defaultMessage)
                : constraint;
    }
}
