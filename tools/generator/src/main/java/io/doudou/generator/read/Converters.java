package io.doudou.generator.read;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;

/** Finds the converter of a class: on the class itself, or on the packages of those that use it. */
final class Converters {

    private static final String CONVERTED_BY = "io.doudou.service.ConvertedBy";

    private final ReaderContext context;

    /** The types that are being read, the innermost first. */
    private final Deque<TypeElement> users = new ArrayDeque<>();

    private final Map<String, List<ConverterClass>> byPackage = new HashMap<>();

    Converters(ReaderContext context) {
        this.context = context;
    }

    /** Lets the converters of this type's package apply from now on. */
    void begin(TypeElement root) {
        users.push(root);
    }

    /** Lets the converters of this type's package come first while its members are read. */
    <T> T within(TypeElement user, Supplier<T> reading) {
        users.push(user);
        try {
            return reading.get();
        } finally {
            users.pop();
        }
    }

    Optional<ConverterClass> of(TypeElement type, Site site) {
        if (Annotations.has(type, CONVERTED_BY)) {
            var own = matching(named(type, site), type, site);
            if (own.isEmpty()) {
                context.reportError(
                        site,
                        "@ConvertedBy of %1$s names no ValueConverter<%1$s, ...>: name one"
                                .formatted(type.getSimpleName()));
            }
            return own;
        }
        for (var user : users) {
            var name = context.elements().getPackageOf(user).getQualifiedName().toString();
            for (; !name.isEmpty(); name = name.substring(0, Math.max(0, name.lastIndexOf('.')))) {
                var found =
                        matching(
                                byPackage.computeIfAbsent(name, it -> inPackage(it, site)),
                                type,
                                site);
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<ConverterClass> matching(
            List<ConverterClass> all, TypeElement type, Site site) {
        var name = type.getQualifiedName().toString();
        var found = all.stream().filter(it -> JavaNames.is(it.converted(), name)).toList();
        if (found.size() > 1) {
            context.reportError(
                    site, "@ConvertedBy names two converters of " + name + ": keep one");
        }
        return found.stream().findFirst();
    }

    private List<ConverterClass> inPackage(String name, Site site) {
        return context.elements().getAllPackageElements(name).stream()
                .flatMap(it -> named(it, site).stream())
                .toList();
    }

    private List<ConverterClass> named(Element annotated, Site site) {
        var classes =
                Annotations.find(annotated, CONVERTED_BY)
                        .map(it -> Annotations.value(it, "value"))
                        .orElse(List.of());
        var found = new ArrayList<ConverterClass>();
        for (var each : classes instanceof List<?> list ? list : List.of(classes)) {
            var value = each instanceof AnnotationValue holder ? holder.getValue() : each;
            if (value instanceof DeclaredType type && type.getKind() == TypeKind.DECLARED) {
                ConverterClass.of((TypeElement) type.asElement(), ConverterClass.OF_DOUDOU)
                        .ifPresent(found::add);
            } else {
                context.reportError(
                        site,
                        "@ConvertedBy of %s names a class that is missing: add its module"
                                .formatted(annotated));
            }
        }
        return found;
    }
}
