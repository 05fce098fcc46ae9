package io.doudou.cli;

import io.doudou.cli.feature.Library;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Module;
import io.doudou.cli.project.Names;
import io.doudou.cli.project.Project;
import io.doudou.cli.project.Repository;
import io.doudou.cli.project.SystemFolder;
import io.doudou.cli.shell.Terminal;
import io.doudou.option.SettingsFiles;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * {@code doudou add SERVICE}: lets a service of a system call another, and receive its events.
 *
 * @param callee the folder of the other service
 */
record ServiceLink(SystemFolder system, String callee) {

    /**
     * The link to {@code catalog} or {@code catalog-api}; empty if the system has no such service.
     */
    static Optional<ServiceLink> to(String name, SystemFolder system) {
        return all(system).stream()
                .filter(it -> name.equals(it.callee()) || name.equals(it.api()))
                .findFirst();
    }

    /**
     * The link to a program without an API module, such as {@code accounts}. Only tests can use it.
     */
    static Optional<ServiceLink> toProgram(String name, SystemFolder system) {
        return system.pom().modules().contains(name)
                        && !SharedLink.isShared(system.root().resolve(name), system)
                ? Optional.of(new ServiceLink(system, name))
                : Optional.empty();
    }

    static List<ServiceLink> all(SystemFolder system) {
        return system.pom().modules().stream()
                .filter(module -> module.endsWith(SystemFolder.API))
                .map(api ->
                        new ServiceLink(
                                system, api.substring(0, api.lastIndexOf(SystemFolder.API))))
                .toList();
    }

    /**
     * Adds the dependency to the module of the current folder.
     *
     * @param forTests whether its tests also get the other's program
     */
    void add(CommandContext context, boolean forTests) {
        var whole = Project.containing(context.folder());
        if (context.folder().equals(system.root())) {
            throw Failure.usageError(
                    "run this in the folder of the service that is to use " + callee);
        }
        var caller = whole.moduleIn(context.folder()).orElseThrow();
        var libraries = new ArrayList<Library>();
        if (hasApi()) {
            libraries.add(library(system, whole, caller, api()));
        }
        if (forTests) {
            libraries.add(library(system, whole, caller, callee).in("test"));
            libraries.addAll(databaseServers());
        }
        new Addition(whole, caller, context.terminal()).add(libraries, List.of());
        showUse(context.terminal(), whole, caller, forTests);
    }

    /** The other's libraries for tests do not come with it, but its database needs their server. */
    private List<Library> databaseServers() {
        var url =
                SettingsFiles.variables(system.root().resolve(callee, ".env.example"))
                        .getOrDefault("GDD_DB_URL", "");
        return Stream.of("postgresql", "mysql", "mariadb")
                .filter(kind -> url.startsWith("jdbc:" + kind + ":"))
                .map(kind ->
                        Library.module(kind.equals("postgresql") ? "postgres" : "testkit")
                                .in("test"))
                .toList();
    }

    private boolean hasApi() {
        return system.pom().modules().contains(api());
    }

    private String api() {
        return callee + SystemFolder.API;
    }

    /** The dependency on the module in a folder of the system. */
    static Library library(SystemFolder system, Project whole, Module caller, String folder) {
        var module =
                whole.moduleIn(system.root().resolve(folder))
                        .orElseThrow(() -> new Failure("this project has no module " + folder));
        if (whole.withDependencies(module).contains(caller)) {
            throw new Failure(
                    "%s needs %s, and Maven allows no cycle; use only one of the two directions"
                            .formatted(module.name(), caller.name()));
        }
        return Library.sibling(system.group(), module.name());
    }

    private void showUse(Terminal terminal, Project whole, Module caller, boolean forTests) {
        var type = Names.camel(callee);
        terminal.blank();
        if (hasApi() && caller.mainClass().isEmpty()) {
            terminal.line(
                    "The code of %s can now use the types of %s.".formatted(caller.name(), api()));
        } else if (hasApi()) {
            terminal.line(
                    terminal.bold("Next, in Main.open, with the interfaces of " + api() + ":"));
            terminal.line("  To call it: %1$s client = %1$sClient.of(app);".formatted(type));
            terminal.line(
                    "  To receive the events of an interface %1$sEvents: app.subscribe(%1$sEventsTopics.of(receiver).queue(\"%2$s\"));"
                            .formatted(type, caller.name()));
        }
        if (forTests) {
            var program = whole.moduleIn(system.root().resolve(callee));
            // The address of a test's system is that of the program that starts last.
            boolean isGateway = program.filter(Repository.in(system.root())::isGateway).isPresent();
            program.flatMap(Module::mainClass)
                    .ifPresent(main ->
                            terminal.line(
                                    "  In a test: TestSystem.of(%s::open, %s::open)"
                                            .formatted(
                                                    isGateway ? "Main" : main,
                                                    isGateway ? main : "Main")));
        }
    }
}
