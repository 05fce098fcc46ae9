package io.doudou.contract;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A public route that another service of the system has taken over, in a form that its callers
 * understand. Behind a gateway, that breaks nothing.
 *
 * @param name that of the break which its removal is to the service that had it
 * @param service the service that has it now
 */
public record MovedRoute(String name, String service) {

    private static final String MOVED = " has moved to the service ";

    /**
     * The routes that one module has given to others.
     *
     * @param others the present contracts of all modules of the system
     */
    public static List<MovedRoute> find(
            Contract released, Contract current, List<Contract> others, LocalDate today) {
        var services =
                others.stream()
                        .flatMap(it -> it.sections().stream())
                        .filter(it -> it.kind() == Section.Kind.SERVICE)
                        .toList();
        var moved = new ArrayList<MovedRoute>();
        for (var old : released.sections()) {
            boolean isWhole = current.section(old.javaName()).isEmpty();
            var parts = new ArrayList<MovedRoute>();
            for (var method : old.operations()) {
                services.stream()
                        .filter(it -> takesOver(it, old, method, today))
                        .findFirst()
                        .ifPresent(
                                it ->
                                        parts.add(
                                                new MovedRoute(
                                                        isWhole
                                                                ? old.simpleName()
                                                                : old.nameOf(method),
                                                        it.name())));
            }
            if (!isWhole || parts.size() == old.operations().size()) {
                moved.addAll(parts);
            }
        }
        return moved.stream().distinct().toList();
    }

    private static boolean takesOver(Section service, Section old, Block method, LocalDate today) {
        return old.kind() == Section.Kind.SERVICE
                && !service.name().equals(old.name())
                && service.operations().stream()
                        .filter(
                                it ->
                                        it.has(Attribute.PUBLIC)
                                                && RoutePatterns.of(it)
                                                        .equals(RoutePatterns.of(method)))
                        .map(
                                it ->
                                        new Block(
                                                it.kind(),
                                                method.name(),
                                                it.attributes(),
                                                it.members()))
                        .anyMatch(
                                it ->
                                        Changes.of(
                                                        alone(old, method, old),
                                                        alone(old, it, service),
                                                        today)
                                                .refused()
                                                .isEmpty());
    }

    /** A contract of one method under the names of a section, with the types of another. */
    private static Contract alone(Section named, Block method, Section types) {
        var blocks =
                Stream.concat(Stream.of(method), types.blocks().stream().filter(Block::isType));
        return Contract.of(List.of(named.with(blocks.toList()).overHttp()));
    }

    /** The services to which a module has given routes, by the notes of its file. */
    public static List<String> servicesIn(Contract released) {
        return notedIn(released).stream().map(MovedRoute::service).toList();
    }

    /** The routes that a module has given away, by the notes of its file. */
    public static List<MovedRoute> notedIn(Contract released) {
        return released.ordered().stream()
                .filter(it -> it.contains(MOVED))
                .map(it -> it.split(MOVED, 2))
                .map(it -> new MovedRoute(it[0], it[1]))
                .toList();
    }

    /** As the file lists it. */
    public String summary() {
        return name + MOVED + service;
    }
}
