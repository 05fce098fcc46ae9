package io.doudou.cli.project;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Orders the programs of a system: a service before its callers, and gateways last. */
public final class ShippingOrder {

    private final List<Module> programs;
    private final Set<Module> visited = new HashSet<>();
    private final List<Path> ordered = new ArrayList<>();

    private ShippingOrder(List<Module> programs) {
        this.programs = programs;
    }

    /**
     * The folders of the programs. Of two that call each other, either may be first.
     *
     * @throws Failure when there is none
     */
    public static List<Path> of(Path root) {
        var repository = Repository.in(root);
        var order = new ShippingOrder(repository.programs());
        order.programs.stream()
                .sorted(Comparator.comparing(repository::isGateway))
                .forEachOrdered(order::addAfterCallees);
        return List.copyOf(order.ordered);
    }

    private void addAfterCallees(Module program) {
        if (visited.add(program)) {
            programs.stream()
                    .filter(it ->
                            program.pom().dependencies().contains(it.name() + SystemFolder.API))
                    .forEach(this::addAfterCallees);
            ordered.add(program.folder());
        }
    }
}
