package io.doudou.comparison;

import io.doudou.contract.Attribute;
import io.doudou.contract.Block;
import io.doudou.contract.Contract;
import io.doudou.contract.Section;
import io.doudou.contract.StoredName;
import io.doudou.contract.Words;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A public route that another service of the system has taken over, in a form that its callers
 * understand. Behind a gateway, that breaks nothing.
 *
 * @param name that of the break which its removal is to the service that had it
 * @param service the service that has it now; empty for a table or a queue, which move in the same
 *     way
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
            if (old.kind() == Section.Kind.TABLE
                    && isWhole
                    && hasTable(others, current, old.name())) {
                moved.add(new MovedRoute(old.name(), ""));
                continue;
            }
            var parts = new ArrayList<MovedRoute>();
            for (var method : old.operations()) {
                services.stream()
                        .filter(it -> takesOver(it, old, method, today))
                        .findFirst()
                        .ifPresent(it ->
                                parts.add(
                                        new MovedRoute(
                                                isWhole ? old.simpleName() : old.nameOf(method),
                                                it.name())));
            }
            if (!isWhole || parts.size() == old.operations().size()) {
                moved.addAll(parts);
            }
        }
        return moved.stream().distinct().toList();
    }

    private static boolean hasTable(List<Contract> all, Contract except, String name) {
        return all.stream()
                .filter(it -> !it.equals(except))
                .flatMap(it -> it.sections().stream())
                .anyMatch(it -> it.kind() == Section.Kind.TABLE && it.name().equals(name));
    }

    /**
     * Says what has changed in routes that would have moved otherwise, because their removal does
     * not.
     */
    public static List<String> changesOnTheWay(
            Contract released, List<Contract> others, LocalDate today) {
        var lines = new ArrayList<String>();
        for (var old : released.sections()) {
            for (var method : old.operations()) {
                others.stream()
                        .flatMap(it -> it.sections().stream())
                        .forEach(service ->
                                successors(service, old, method, today)
                                        .flatMap(List::stream)
                                        .forEach(it ->
                                                lines.add(
                                                        "%s%s%s, where %s"
                                                                .formatted(
                                                                        old.nameOf(method),
                                                                        MOVED,
                                                                        service.name(),
                                                                        it.summary()))));
            }
        }
        return lines;
    }

    private static boolean takesOver(Section service, Section old, Block method, LocalDate today) {
        return successors(service, old, method, today).anyMatch(List::isEmpty);
    }

    /** The breaks of each public method of another service that has this route. */
    private static Stream<List<Break>> successors(
            Section service, Section old, Block method, LocalDate today) {
        if (old.kind() != Section.Kind.SERVICE
                || service.kind() != Section.Kind.SERVICE
                || service.name().equals(old.name())) {
            return Stream.empty();
        }
        return service.operations().stream()
                .filter(it ->
                        it.has(Attribute.PUBLIC)
                                && RoutePatterns.of(it).equals(RoutePatterns.of(method)))
                .map(it -> new Block(it.kind(), method.name(), it.attributes(), it.members()))
                .map(it ->
                        Changes.of(alone(old, method, old), alone(old, it, service), today)
                                .refused());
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

    public boolean isQueue() {
        return name.startsWith(Words.of(StoredName.Kind.QUEUE) + ":");
    }

    /** Whether this is why the module that had it has such a break. */
    public boolean explains(Break found) {
        return found.name().equals(name) && (found.isRemoval() || isQueue());
    }

    /** As the file lists it. */
    public String summary() {
        return name + (service.isEmpty() ? " has moved to another service" : MOVED + service);
    }
}
