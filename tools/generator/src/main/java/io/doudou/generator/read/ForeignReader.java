package io.doudou.generator.read;

import io.doudou.generator.model.Component;
import io.doudou.generator.model.ForeignRules;
import io.doudou.generator.model.ForeignRules.Discriminator;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/** Reads and checks the {@link ForeignRules} of records. */
final class ForeignReader {

    private static final String REMAINDER = "io.doudou.codec.Remainder";
    private static final String DISCRIMINATOR = "io.doudou.service.Discriminator";
    static final String NOT_SENT = "io.doudou.service.NotSent";
    private static final String READ_ONLY = "io.doudou.service.ReadOnly";
    private static final String WRITE_ONLY = "io.doudou.service.WriteOnly";
    private static final Pattern NUMBER =
            Pattern.compile("-?\\d{1,100}(\\.\\d{1,100})?([eE][+-]?\\d{1,3})?");

    private final ReaderContext context;

    ForeignReader(ReaderContext context) {
        this.context = context;
    }

    /** The rules of a record with these components. */
    ForeignRules read(TypeElement record, List<Component> components, Site site) {
        var all = record.getRecordComponents();
        var remainder = all.stream().filter(ForeignReader::isRemainder).findFirst();
        if (remainder.filter(each -> !each.equals(all.getLast())).isPresent()) {
            context.reportError(site, "a Remainder must be the last component of " + name(record));
        }
        var unknown = all.stream().filter(ForeignReader::isUnknownFields).findFirst();
        if (unknown.isPresent()
                && !(unknown.get().equals(all.getLast())
                        && record.getTypeParameters().isEmpty()
                        && components.stream().allMatch(each -> each.wire().isFromProto()))) {
            context.reportError(
                    site,
                    "UnknownFields is only for the last component of a record from a .proto file:"
                            + " remove it from "
                            + name(record));
        }
        var rules =
                new ForeignRules(
                        remainder.map(ForeignReader::name),
                        unknown.map(ForeignReader::name),
                        annotations(record).stream()
                                .flatMap(each -> discriminator(each, components, site).stream())
                                .toList(),
                        names(record, each -> Annotations.has(each, NOT_SENT)),
                        names(record, ForeignReader::isNullIfSet),
                        names(record, each -> Annotations.has(each, READ_ONLY)),
                        names(record, each -> Annotations.has(each, WRITE_ONLY)));
        if (remainder.isEmpty() && !rules.nullIfSet().isEmpty()) {
            context.reportError(
                    site, "@NullIfSet needs a Remainder as the last component of " + name(record));
        }
        components.forEach(each -> checkNullable(each, rules, site));
        checkToString(record, site);
        return rules;
    }

    static boolean isRemainder(RecordComponentElement component) {
        return JavaNames.is(component.asType(), REMAINDER);
    }

    static boolean isUnknownFields(RecordComponentElement component) {
        return JavaNames.is(component.asType(), "io.doudou.codec.UnknownFields");
    }

    static boolean isNullIfSet(RecordComponentElement component) {
        return Annotations.has(component, "io.doudou.service.NullIfSet");
    }

    /** Whether a component has {@code @WriteOnly(required = true)}. */
    static boolean isRequiredInRequests(RecordComponentElement component) {
        return Annotations.find(component, WRITE_ONLY)
                .filter(each -> (boolean) Annotations.value(each, "required"))
                .isPresent();
    }

    /** The strings that a record has in a discriminator member; empty if it names none. */
    List<String> tags(TypeElement record, String member) {
        return annotations(record).stream()
                .filter(each -> Annotations.value(each, "member").equals(member))
                .flatMap(each -> Annotations.texts(each, "value").stream())
                .toList();
    }

    private void checkToString(TypeElement record, Site site) {
        var secrets = names(record, each -> Annotations.has(each, WRITE_ONLY));
        if (!secrets.isEmpty()
                && ElementFilter.methodsIn(record.getEnclosedElements()).stream()
                        .noneMatch(ForeignReader::isOwnToString)) {
            context.problems()
                    .warn(
                            site,
                            "toString() of %s shows %s despite @WriteOnly, so a log may get the value: write a toString() with @Override that leaves it out"
                                    .formatted(
                                            name(record),
                                            String.join(", ", new TreeSet<>(secrets))));
        }
    }

    /** The implicit method is final and has no annotation; compilers do not mark it otherwise. */
    private static boolean isOwnToString(ExecutableElement method) {
        return name(method).equals("toString")
                && method.getParameters().isEmpty()
                && (!method.getModifiers().contains(Modifier.FINAL)
                        || !method.getAnnotationMirrors().isEmpty());
    }

    private void checkNullable(Component component, ForeignRules rules, Site site) {
        if (rules.notSent().contains(component.name()) && !component.use().nullable()) {
            context.reportError(site, component.name() + " has @NotSent: make it @Nullable");
        }
        boolean isAlwaysThere = component.required() && !component.use().nullable();
        if (isAlwaysThere && rules.readOnly().contains(component.name())) {
            context.reportError(site, component.name() + " has @ReadOnly: make it @Nullable");
        }
        if (isAlwaysThere && rules.writeOnly().contains(component.name())) {
            context.reportError(site, component.name() + " has @WriteOnly: make it @Nullable");
        }
    }

    private List<? extends AnnotationMirror> annotations(TypeElement record) {
        var repeated = Annotations.find(record, DISCRIMINATOR + ".List");
        return repeated.isPresent()
                ? Annotations.nested(Annotations.value(repeated.get(), "value"))
                : Annotations.find(record, DISCRIMINATOR).stream().toList();
    }

    private Optional<Discriminator> discriminator(
            AnnotationMirror annotation, List<Component> components, Site site) {
        var member = (String) Annotations.value(annotation, "member");
        boolean isAssumed = (boolean) Annotations.value(annotation, "assumed");
        var component =
                components.stream()
                        .filter(each -> !each.hints().isFlattened())
                        .filter(each -> each.wireName().equals(member))
                        .findFirst();
        var values = new ArrayList<Object>(Annotations.texts(annotation, "value"));
        for (var each : Annotations.texts(annotation, "literal")) {
            if (NUMBER.matcher(each).matches()) {
                values.add(new BigDecimal(each));
            } else if (each.equals("true") || each.equals("false")) {
                values.add(Boolean.valueOf(each));
            } else {
                return refuse(
                        site, member, "has a literal that is not a number or boolean: use value");
            }
        }
        if (values.isEmpty() || (values.size() > 1 && component.isEmpty())) {
            return refuse(site, member, "needs exactly one value, or a component and several");
        }
        if (isAssumed && (component.isEmpty() || !(values.getFirst() instanceof String))) {
            return refuse(site, member, "is assumed: give it a string value and a component");
        }
        return Optional.of(new Discriminator(member, values, isAssumed, component.isEmpty()));
    }

    private Optional<Discriminator> refuse(Site site, String member, String reason) {
        context.reportError(site, "the @Discriminator \"" + member + "\" " + reason);
        return Optional.empty();
    }

    private static Set<String> names(TypeElement record, Predicate<RecordComponentElement> test) {
        return record.getRecordComponents().stream()
                .filter(test)
                .map(ForeignReader::name)
                .collect(Collectors.toSet());
    }

    private static String name(Element element) {
        return element.getSimpleName().toString();
    }
}
