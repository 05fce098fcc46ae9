package io.doudou.cli.run;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Module;
import io.doudou.cli.project.Neighbours;
import io.doudou.cli.project.Project;
import io.doudou.cli.project.Repository;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The programs of a repository that are run, chosen so that no service runs twice.
 *
 * @param services sorted by name
 * @param notes one sentence for each program that is left out
 * @param needs the modules of each service, by its name
 * @param isSingle whether it is the plan of one chosen service, which every change affects
 */
record Plan(
        Repository repository,
        List<LocalService> services,
        List<String> notes,
        Map<String, List<Module>> needs,
        boolean isSingle) {

    /**
     * Finds the services of a folder's Maven projects.
     *
     * @param nodes the number of nodes by the name of a service
     * @throws Failure when there is none, or {@code nodes} names an unknown one
     */
    static Plan of(Path folder, Map<String, Integer> nodes) {
        return of(Repository.in(folder), nodes);
    }

    /** As above, for projects that were found already. */
    static Plan of(Repository repository, Map<String, Integer> nodes) {
        var notes = new ArrayList<>(repository.whole().leftOut());
        var programs = withoutDuplicates(repository, notes);
        var services = new ArrayList<LocalService>();
        var needs = new HashMap<String, List<Module>>();
        for (var program : programs) {
            var name = name(repository, program, programs);
            needs.put(name, repository.needs(program));
            int count = nodes.getOrDefault(name, 1);
            var home = repository.home(program);
            services.add(
                    new LocalService(name, program, home, count, repository.isGateway(program)));
        }
        services.sort(Comparator.comparing(LocalService::name));
        var plan = new Plan(repository, List.copyOf(services), List.copyOf(notes), needs, false);
        plan.requireServices("--nodes", nodes.keySet());
        return plan;
    }

    /**
     * Only the service that {@code svc run} starts in a folder of a project.
     *
     * @throws Failure when there is none, or several are equally near
     */
    static Plan ofService(Project whole, Path folder) {
        var project = whole.service(folder);
        var repository = new Neighbours(whole, project).repository();
        var program = project.program();
        var name = String.valueOf(project.home().getFileName());
        var service =
                new LocalService(name, program, project.home(), 1, repository.isGateway(program));
        var modules =
                Stream.concat(project.modules().stream(), repository.needs(program).stream())
                        .distinct()
                        .toList();
        return new Plan(repository, List.of(service), List.of(), Map.of(name, modules), true);
    }

    /** Refuses an option that names an unknown service. */
    void requireServices(String option, Collection<String> named) {
        var names = names();
        for (var name : named) {
            if (!names.contains(name)) {
                throw Failure.usageError(
                        "%s names '%s', but the services are %s"
                                .formatted(option, name, String.join(", ", names)));
            }
        }
    }

    List<String> names() {
        return services.stream().map(LocalService::name).toList();
    }

    /**
     * The modules to build for a service, each with its dependencies. A single service has all of
     * its project, also those that a POM names only through a property or a profile.
     */
    List<Module> targets(LocalService service) {
        return isSingle ? modulesOf(service) : List.of(service.module());
    }

    List<Module> watchedModules() {
        return isSingle ? modulesOf(services.getFirst()) : repository.whole().modules();
    }

    private List<Module> modulesOf(LocalService service) {
        return needs.getOrDefault(service.name(), List.of());
    }

    /**
     * Leaves out a program that only bundles others. If it has a service of its own too, it runs in
     * their place.
     */
    private static List<Module> withoutDuplicates(Repository repository, List<String> notes) {
        var programs = new ArrayList<>(repository.programs());
        for (var program : List.copyOf(programs)) {
            var others =
                    repository.needs(program).stream()
                            .filter(other -> !other.equals(program) && programs.contains(other))
                            .toList();
            var parts = others.stream().filter(it -> Sources.runs(program, it)).toList();
            if (parts.isEmpty()) {
                continue;
            }
            var names = String.join(", ", parts.stream().map(Module::name).toList());
            if (Sources.servesMoreThan(program, parts)) {
                programs.removeAll(parts);
                notes.add(program.name() + " runs " + names + " too");
            } else {
                programs.remove(program);
                notes.add(program.name() + " is left out, because it only bundles " + names);
            }
        }
        return programs;
    }

    /** The name of the program's folder; its path if another program's folder has that name too. */
    private static String name(Repository repository, Module program, List<Module> all) {
        var home = repository.home(program);
        var name = String.valueOf(home.getFileName());
        var namesakes = all.stream().filter(it -> repository.home(it).endsWith(name)).count();
        return namesakes == 1
                ? name
                : repository.whole().relativePath(program.folder()).replace('/', '-');
    }

    /** The services whose code or settings are among these files. */
    List<LocalService> affectedBy(Collection<Path> files) {
        return services.stream()
                .filter(service ->
                        isSingle || files.stream().anyMatch(file -> affects(file, service)))
                .toList();
    }

    private boolean affects(Path file, LocalService service) {
        if (isSettingsFile(file) && service.readsSettingsIn(file.resolveSibling(""))) {
            return true;
        }
        return modulesOf(service).stream().anyMatch(module -> module.layout().contains(file));
    }

    static boolean isSettingsFile(Path file) {
        var name = String.valueOf(file.getFileName());
        return name.equals(".env") || (name.startsWith(".env.") && !name.equals(".env.example"));
    }

    /** Whether a service is the repository's own gateway. */
    boolean hasGateway() {
        return services.stream().anyMatch(LocalService::isGateway);
    }

    /** Whether the command should start a gateway for some services, which have public methods. */
    boolean needsGateway(List<LocalService> some) {
        return !hasGateway()
                && some.stream()
                        .flatMap(service -> modulesOf(service).stream())
                        .distinct()
                        .anyMatch(Sources::marksPublic);
    }
}
