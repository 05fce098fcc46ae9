package io.doudou.generator.read;

import io.doudou.generator.model.Method;
import io.doudou.generator.model.Options;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.TypeUse;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.Name;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;

/** Reads one service interface and all types that it uses. An instance is single-use. */
public final class ServiceReader extends ModelReader {

    static final String SERVICE = "io.doudou.service.Service";

    private final MethodReader methods;
    private Exposure exposure = Exposure.WITHOUT_CALLERS;

    public ServiceReader(Elements elements, Options options) {
        this(elements, options, SourceFiles.of(elements));
    }

    public ServiceReader(Elements elements, Options options, SourceFiles sources) {
        super(elements, options, sources);
        this.methods = new MethodReader(reading, declarations);
    }

    /** Reads the interface. The result is valid only if {@link #problems} is empty. */
    public Service read(TypeElement type) {
        declarations.converters().begin(type);
        declarations.components().begin(type);
        var site = Site.of(type);
        checkDeclaration(type, site);
        applyAccessRules(type);
        var found = new ArrayList<Method>();
        var settings = new InterfaceSettingsReader(reading, declarations).read(type, site);
        readMethods(type, type, site, new HashMap<>(), found);
        var service =
                new Service(
                        JavaNames.of(type),
                        name(type),
                        reading.comment(type).text(),
                        found,
                        declarations.all(),
                        memberTypes(type),
                        precompiled.read(),
                        reading.options(),
                        settings,
                        site.origin());
        exposure = Exposure.of(service, reading.ledger());
        return service;
    }

    @Override
    Exposure exposure() {
        return exposure;
    }

    /** The rule of a service replaces those of parents that have no routes of their own. */
    private void applyAccessRules(TypeElement service) {
        var covered = AccessRuleReader.hasRule(service) ? Supertypes.of(service) : Set.of(service);
        covered.forEach(each -> AccessRuleReader.apply(each, reading.ledger()));
    }

    private void checkDeclaration(TypeElement type, Site site) {
        var problems = reading.problems();
        if (type.getKind() != ElementKind.INTERFACE) {
            problems.add(site, "only an interface can be a service: make it an interface");
        }
        if (!(type.getEnclosingElement() instanceof PackageElement)) {
            problems.add(site, "a service must be a top-level type: move it out of the other type");
        }
        if (!type.getTypeParameters().isEmpty()) {
            problems.add(
                    site,
                    "a service must not have type parameters: extend it and write @Service there");
        }
        if (type.getModifiers().contains(Modifier.SEALED)) {
            problems.add(site, "a client must be able to implement the service: drop sealed");
        }
    }

    /** The explicit service name, or a derived one: {@code usersvc} for {@code UserService}. */
    private String name(TypeElement type) {
        var explicit = Annotations.text(type, SERVICE).orElse("");
        var derived = type.getSimpleName().toString().toLowerCase(Locale.ROOT);
        return !explicit.isEmpty() ? explicit : derived.replaceFirst("(?<=.)service$", "svc");
    }

    private Set<String> memberTypes(TypeElement type) {
        return ElementFilter.typesIn(reading.elements().getAllMembers(type)).stream()
                .map(member -> member.getSimpleName().toString())
                .collect(Collectors.toSet());
    }

    /** Own methods first, then those of the interfaces extended, without the overridden ones. */
    private void readMethods(
            TypeElement service,
            TypeElement type,
            Site site,
            Map<Name, List<ExecutableElement>> seen,
            List<Method> found) {
        for (var method : ElementFilter.methodsIn(type.getEnclosedElements())) {
            var overriding = overriding(method, seen, service);
            overriding
                    .filter(each -> !each.equals(method))
                    .ifPresent(each -> applyRepeated(method, each));
            seen.computeIfAbsent(method.getSimpleName(), _ -> new ArrayList<>()).add(method);
            if (method.getModifiers().contains(Modifier.ABSTRACT) && overriding.isEmpty()) {
                var here = reading.sources().siteOf(method, type, site);
                found.add(methods.read(method, service, here));
                precompiled.addMethod(method, type, service);
            } else if (overriding.isEmpty()) {
                var here = reading.sources().siteOf(method, type, site);
                MethodsWithBodies.checkRoute(method, here, reading);
            }
        }
        for (var parent : type.getInterfaces()) {
            if (parent instanceof DeclaredType declared) {
                var element = (TypeElement) declared.asElement();
                readMethods(service, element, site.with(bound(declared, site)), seen, found);
            }
        }
    }

    private Optional<ExecutableElement> overriding(
            ExecutableElement method,
            Map<Name, List<ExecutableElement>> seen,
            TypeElement service) {
        var elements = reading.elements();
        return seen.getOrDefault(method.getSimpleName(), List.of()).stream()
                .filter(other -> other.equals(method) || elements.overrides(other, method, service))
                .findFirst();
    }

    /**
     * An overridden method's annotations count only if the overriding one repeats or replaces them.
     */
    private void applyRepeated(ExecutableElement method, ExecutableElement overriding) {
        var ledger = reading.ledger();
        Annotations.within(overriding).forEach(each -> ledger.apply(method, each));
        if (AccessRuleReader.hasRule(overriding) || overriding.isDefault()) {
            AccessRuleReader.apply(method, ledger);
        }
        for (int i = 0; i < method.getParameters().size(); i++) {
            for (var each : Annotations.within(overriding.getParameters().get(i))) {
                ledger.apply(method.getParameters().get(i), each);
            }
        }
    }

    private Map<Element, TypeUse> bound(DeclaredType type, Site site) {
        var bound = new HashMap<Element, TypeUse>();
        var parameters = ((TypeElement) type.asElement()).getTypeParameters();
        for (int i = 0; i < type.getTypeArguments().size(); i++) {
            var argument = type.getTypeArguments().get(i);
            var annotated = List.<AnnotationMirror>copyOf(argument.getAnnotationMirrors());
            bound.put(parameters.get(i), declarations.types().read(argument, annotated, site));
        }
        return bound;
    }
}
