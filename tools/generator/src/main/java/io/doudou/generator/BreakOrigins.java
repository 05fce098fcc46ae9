package io.doudou.generator;

import io.doudou.comparison.Location;
import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.Origin;
import io.doudou.generator.model.Service;
import io.doudou.generator.read.ElementOrigin;
import io.doudou.generator.read.SourceFiles;
import io.doudou.generator.shape.SectionReader.Described;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;

/** Finds the Java element at which a break of the contract is reported. */
final class BreakOrigins {

    private final Elements elements;
    private final SourceFiles sources;
    private final Map<String, Described> sections = new HashMap<>();

    BreakOrigins(Elements elements, SourceFiles sources) {
        this.elements = elements;
        this.sources = sources;
    }

    void add(Described described) {
        sections.put(described.section().javaName(), described);
    }

    /** The member, or else the nearest thing around it that is in the sources. */
    Origin of(Location location) {
        var described = sections.get(location.javaName());
        if (described == null) {
            return Origin.NONE;
        }
        return recorded(described, location)
                .or(() ->
                        recorded(
                                described, new Location(location.javaName(), location.block(), "")))
                .or(() -> declared(described.model(), location))
                .or(() -> source(location.javaName()))
                .<Origin>map(ElementOrigin::new)
                .orElse(Origin.NONE);
    }

    private Optional<Element> recorded(Described described, Location location) {
        return described.origins().get(location) instanceof ElementOrigin at
                ? inThisRound(at.element())
                : Optional.empty();
    }

    /** The compiler creates members anew in each round, and knows no line of the earlier ones. */
    private Optional<Element> inThisRound(Element element) {
        if (element instanceof TypeElement type) {
            return source(type.getQualifiedName().toString());
        }
        return Optional.ofNullable(element.getEnclosingElement())
                .flatMap(this::inThisRound)
                .flatMap(owner ->
                        part(
                                owner,
                                each ->
                                        each.getKind() == element.getKind()
                                                && each.getSimpleName()
                                                        .contentEquals(element.getSimpleName())));
    }

    private Optional<Element> declared(Service model, Location location) {
        return model.declarations().stream()
                .filter(each -> each.name().equals(location.block()))
                .findFirst()
                .flatMap(
                        type -> alternative(model, type, location.member()).or(() -> source(type)));
    }

    private Optional<Element> alternative(Service model, Declaration declaration, String name) {
        return switch (declaration) {
            case Declaration.RecordType _ -> Optional.empty();
            case Declaration.ChoiceType choice ->
                    choice.variants().stream()
                            .filter(each -> each.tag().equals(name))
                            .findFirst()
                            .flatMap(variant -> source(model.record(variant.type())));
            case Declaration.EnumType type ->
                    type.constants().stream()
                            .filter(each -> each.wireName().equals(name))
                            .findFirst()
                            .flatMap(constant -> constant(type, constant.name()));
        };
    }

    private Optional<Element> constant(Declaration type, String name) {
        return source(type)
                .flatMap(owner -> part(owner, each -> each.getSimpleName().contentEquals(name)));
    }

    private static Optional<Element> part(Element owner, Predicate<Element> isWanted) {
        var parts =
                owner instanceof ExecutableElement method
                        ? method.getParameters()
                        : owner.getEnclosedElements();
        return parts.stream().filter(isWanted).map(Element.class::cast).findFirst();
    }

    private Optional<Element> source(Declaration type) {
        return source(type.javaName().canonicalName());
    }

    private Optional<Element> source(String name) {
        return Optional.ofNullable(elements.getTypeElement(name))
                .filter(sources::contain)
                .map(Element.class::cast);
    }
}
