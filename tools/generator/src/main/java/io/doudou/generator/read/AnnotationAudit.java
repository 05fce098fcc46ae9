package io.doudou.generator.read;

import static io.doudou.release.StricterRule.UNAPPLIED_DATA_ANNOTATIONS;

import io.doudou.release.StricterRule;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;

/**
 * Reports each annotation of an {@link AnnotationFamily} that is not in the {@link
 * AnnotationLedger}. If a member or a method is exposed without it, it is an error in every
 * project.
 */
final class AnnotationAudit {

    private static final String HANDLED_ELSEWHERE = "io.doudou.service.HandledElsewhere";

    /**
     * Without attributes, these ask for what Doudou always does, or only mark other annotations.
     */
    private static final Set<String> ALWAYS_MET =
            Set.of(
                    "Valid",
                    "Validated",
                    "Nullable",
                    "NonNull",
                    "Serdeable",
                    "Introspected",
                    "JacksonAnnotationsInside");

    private static final Pattern CALLBACKS =
            Pattern.compile("jakarta\\.persistence\\.((Pre|Post)[A-Z]\\w+|EntityListeners)");
    private static final Pattern TRANSACTIONAL =
            Pattern.compile(
                    "(jakarta|javax|org\\.springframework)\\.transaction\\.(annotation\\.)?Transactional");

    private static final Pattern ACCESS_RULES =
            Pattern.compile(
                    "jakarta\\.annotation\\.security\\.(RolesAllowed|DenyAll)|io\\.doudou\\.service\\.Authenticated");

    private final ReaderContext context;
    private final AnnotationLedger ledger;
    private final JsonAnnotations json;
    private final TypeElement root;

    /** An audit on behalf of {@code root}, which is being compiled. */
    AnnotationAudit(ReaderContext context, TypeElement root, Exposure exposure) {
        this.context = context;
        this.ledger = context.ledger();
        this.json = new JsonAnnotations(context, exposure);
        this.root = root;
    }

    /** Audits a service or an interface of topics, with the interfaces that it extends. */
    void ofInterface() {
        // Declaring a method again is the way to close it.
        audit(root, Site.of(root), family -> family != AnnotationFamily.OPENING);
    }

    /** Audits the record of a table, which the DAO neither serializes nor validates. */
    void ofRow(TypeElement row) {
        audit(row, Site.of(root), AnnotationFamily.PERSISTENCE::equals);
        ofNames(row, CALLBACKS, AnnotationFamily.PERSISTENCE, UNAPPLIED_DATA_ANNOTATIONS);
    }

    /** Audits a class that is no bean, and implements no service. */
    void ofPlainClass() {
        ofNames(root, TRANSACTIONAL, AnnotationFamily.CONTAINER, UNAPPLIED_DATA_ANNOTATIONS);
        ofNames(root, ACCESS_RULES, AnnotationFamily.ACCESS_RULE, StricterRule.CLOSED_BY_DEFAULT);
    }

    private void ofNames(
            TypeElement type, Pattern names, AnnotationFamily family, StricterRule rule) {
        for (var part : parts(type)) {
            for (var each : part.getAnnotationMirrors()) {
                if (names.matcher(Annotations.name(each)).matches()
                        && !isHandledElsewhere(part, each)) {
                    var found =
                            new UnappliedAnnotation(each, each, family, Annotations.given(each));
                    context.report(rule, site(part, Site.of(root)), found.message());
                }
            }
        }
    }

    /** Audits the serialized types. Another library may store them as it likes. */
    void ofReachedTypes() {
        for (var each : ledger.reached()) {
            audit(each.type(), each.site(), family -> family != AnnotationFamily.PERSISTENCE);
        }
    }

    private void audit(TypeElement type, Site usedAt, Predicate<AnnotationFamily> matters) {
        for (var owner : Supertypes.outsideJdk(type)) {
            for (var part : parts(owner)) {
                var annotations = Annotations.within(part);
                annotations.removeIf(each -> ledger.isApplied(part, each));
                if (!annotations.isEmpty()) {
                    var subject = RecordMembers.component(type, part).orElse(part);
                    unapplied(part, subject, annotations)
                            // The readers of routes check their own annotations.
                            .filter(each -> each.family() != AnnotationFamily.ROUTE)
                            .filter(each -> matters.test(each.family()))
                            .forEach(each ->
                                    report(
                                            each.hides() || leavesOpen(each, part, type),
                                            site(subject, usedAt),
                                            each.message()));
                }
            }
        }
    }

    private boolean leavesOpen(UnappliedAnnotation found, Element part, TypeElement type) {
        return found.family().guards()
                && !(type.equals(root) && new RedundantGuard(context).test(found, part, root));
    }

    /** A type and all in it that can have annotations, except nested types. */
    static List<Element> parts(TypeElement type) {
        var parts = new ArrayList<Element>(List.of(type));
        parts.addAll(type.getTypeParameters());
        for (var member : type.getEnclosedElements()) {
            if (!(member instanceof TypeElement)) {
                parts.add(member);
            }
            if (member instanceof ExecutableElement method) {
                parts.addAll(method.getParameters());
            }
        }
        return parts;
    }

    /**
     * Finds the annotations of {@code part} that have no effect.
     *
     * @param subject the record component that the part stands for, or else the part
     */
    Stream<UnappliedAnnotation> unapplied(
            Element part, Element subject, List<AnnotationMirror> annotations) {
        return annotations.stream()
                .filter(each -> !ledger.isApplied(subject, each))
                .flatMap(each ->
                        causes(each, new HashSet<>()).stream()
                                .flatMap(cause -> unapplied(subject, each, cause).stream()))
                .filter(each ->
                        Stream.of(part, RecordMembers.field(subject), root)
                                .noneMatch(at -> isHandledElsewhere(at, each.written())));
    }

    /** The annotation if it has a family; else those that it is composed of, or repeats. */
    private static List<AnnotationMirror> causes(AnnotationMirror annotation, Set<String> seen) {
        if (AnnotationFamily.of(annotation).isPresent()) {
            return List.of(annotation);
        }
        var name = Annotations.name(annotation);
        if (name.startsWith("java.lang.") || !seen.add(name)) {
            return List.of();
        }
        var inner =
                new ArrayList<AnnotationMirror>(
                        Annotations.type(annotation).getAnnotationMirrors());
        for (var value : annotation.getElementValues().values()) {
            if (value.getValue() instanceof List<?> list) {
                inner.addAll(Annotations.nested(list));
            }
        }
        return inner.stream().flatMap(each -> causes(each, seen).stream()).toList();
    }

    private Optional<UnappliedAnnotation> unapplied(
            Element subject, AnnotationMirror written, AnnotationMirror cause) {
        var family = AnnotationFamily.of(cause).orElseThrow();
        var name = Annotations.simpleName(cause);
        var given = Annotations.given(cause);
        boolean isJson = family == AnnotationFamily.JSON;
        var rest = new TreeMap<>(given);
        rest.entrySet()
                .removeIf(each ->
                        ledger.isApplied(subject, written, each.getKey())
                                || (isJson
                                        && json.agrees(
                                                subject, name, each.getKey(), each.getValue())));
        boolean isOnResult = name.equals("Valid") && subject.getKind() == ElementKind.METHOD;
        boolean isMet = given.isEmpty() ? ALWAYS_MET.contains(name) && !isOnResult : rest.isEmpty();
        return isMet || (isJson && json.agrees(subject, name, given))
                ? Optional.empty()
                : Optional.of(new UnappliedAnnotation(written, cause, family, rest));
    }

    private boolean isHandledElsewhere(Element element, AnnotationMirror annotation) {
        for (var at = element; at != null; at = at.getEnclosingElement()) {
            var names =
                    Annotations.find(at, HANDLED_ELSEWHERE)
                            .map(each -> Annotations.given(each).get("value"))
                            .orElse("");
            if (List.of(names.split(", ", -1)).contains(Annotations.name(annotation))) {
                return true;
            }
        }
        return false;
    }

    /** The line of an element; for one from a class file, the place that uses it. */
    Site site(Element element, Site usedAt) {
        var name = new StringBuilder();
        for (var at = element; at != null; at = at.getEnclosingElement()) {
            if (at instanceof TypeElement type) {
                return context.sources().contain(type)
                        ? Site.of(RecordMembers.field(element))
                        : usedAt.within(type.getQualifiedName().toString() + name);
            }
            name.insert(0, "." + at.getSimpleName());
        }
        return usedAt;
    }

    void report(boolean isAlwaysError, Site site, String message) {
        if (isAlwaysError) {
            context.reportError(site, message);
        } else {
            context.report(StricterRule.UNAPPLIED_ANNOTATIONS, site, message);
        }
    }
}
