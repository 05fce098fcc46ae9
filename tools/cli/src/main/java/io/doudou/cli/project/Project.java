package io.doudou.cli.project;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The modules of a project, each after its dependencies. Every command reads them again, because
 * files change.
 *
 * @param root the folder of the outermost {@code pom.xml}, or of Gradle's settings
 * @param home the folder in which the service runs, with its {@code .env}: the root, unless there
 *     are several services or the program is {@linkplain Layout#isStandalone standalone}
 */
public record Project(Path root, List<Module> modules, Path home) {

    private static final String GENERATOR = "-Adoudou.";

    /**
     * Finds the outermost Maven project that includes the module in this folder.
     *
     * @throws Failure when this folder itself has no {@code pom.xml}
     */
    public static Project containing(Path folder) {
        GradleFolder.refuse(folder);
        var pom = folder.resolve("pom.xml");
        if (!Files.isRegularFile(pom)) {
            throw new Failure(
                    "there is no pom.xml in " + folder + "; create a project: doudou svc init");
        }
        return at(outermost(folder));
    }

    /** The project of this folder's {@code pom.xml}, whatever includes it. */
    static Project at(Path root) {
        return new Project(root, inOrder(modulesBelow(root)), root);
    }

    /**
     * The {@link #service} of a folder, because each has its own database; the whole project if it
     * has no program.
     *
     * @throws Failure when the folder belongs to several services
     */
    public Project serviceOrAll(Path folder) {
        return programsBelow(root).isEmpty() ? this : service(folder);
    }

    private static Path outermost(Path folder) {
        return including(folder).map(Project::outermost).orElse(folder);
    }

    /** The nearest folder above whose POM lists this one as a module. */
    static Optional<Path> including(Path folder) {
        return Stream.iterate(folder.getParent(), it -> it != null, Path::getParent)
                .filter(parent -> isModuleOf(parent, folder))
                .findFirst();
    }

    private static boolean isModuleOf(Path parent, Path folder) {
        var pom = parent.resolve("pom.xml");
        return Files.isRegularFile(pom)
                && Pom.read(pom).modules().stream()
                        .anyMatch(name -> parent.resolve(name).normalize().equals(folder));
    }

    private static List<Module> modulesBelow(Path folder) {
        var pom = Pom.read(folder.resolve("pom.xml"));
        var found = new ArrayList<Module>();
        found.add(new Module(folder, pom));
        for (var name : pom.modules()) {
            found.addAll(modulesBelow(folder.resolve(name)));
        }
        return found;
    }

    static List<Module> inOrder(List<Module> modules) {
        var ordered = new ArrayList<Module>();
        modules.forEach(module -> addAfterDependencies(module, modules, ordered, List.of()));
        return ordered;
    }

    private static void addAfterDependencies(
            Module module, List<Module> all, List<Module> ordered, List<Module> dependents) {
        if (ordered.contains(module) || dependents.contains(module)) {
            return; // Maven reports circular dependencies.
        }
        var path = new ArrayList<>(dependents);
        path.add(module);
        for (var needed : module.pom().dependencies()) {
            all.stream()
                    .filter(other -> other.name().equals(needed))
                    .forEach(other -> addAfterDependencies(other, all, ordered, path));
        }
        ordered.add(module);
    }

    /**
     * The module with the main class. It may depend on other modules with a main class, when
     * several services run in one process.
     *
     * @throws Failure when {@code home} has none, or more than one
     */
    public Module program() {
        var programs = programsBelow(home);
        if (programs.isEmpty()) {
            throw nothingToRun(root);
        }
        for (var program : programs) {
            if (program.layout().isStandalone() && program.folder().equals(home)) {
                return program;
            }
        }
        if (programs.size() > 1) {
            var names = String.join(", ", programs.stream().map(Module::name).toList());
            throw new Failure(
                    "there are several programs (%s); run the command in the folder of one of them"
                            .formatted(names));
        }
        return programs.getFirst();
    }

    Failure nothingToRun(Path folder) {
        if (isSystem()) {
            return new Failure("the system has no service yet; add one: doudou svc init NAME");
        }
        var details = new ArrayList<>(leftOut());
        if (modules.stream().allMatch(GradleModule::isOfGradle)) {
            details.add(
                    "A project with io.doudou:doudou may set the mainClass of the plugin"
                            + " application instead.");
        }
        return new Failure(
                "no module below %s sets the property doudou.main, so there is nothing to run"
                        .formatted(folder),
                details);
    }

    /** One sentence for each program that is not a service. */
    public List<String> leftOut() {
        return modules.stream()
                .flatMap(it ->
                        it
                                .whyNoService()
                                .map(why -> it.name() + " is left out, because " + why)
                                .stream())
                .toList();
    }

    /**
     * The {@link #program}, or the only module of a project that names no main class.
     *
     * @throws Failure when there is neither
     */
    public Module runnableOrOnlyModule() {
        return modules.size() == 1 ? modules.getFirst() : program();
    }

    /** The scope of a dependency that a module declares, or a module in a folder above it. */
    public Optional<String> scopeOf(Module module, String group, String artifact) {
        return modules.stream()
                .filter(each -> encloses(each, module))
                .sorted(Comparator.comparing(Module::folder).reversed())
                .flatMap(each -> each.pom().dependencyDetails().stream())
                .filter(dependency -> dependency.is(group, artifact))
                .map(Pom.Dependency::scope)
                .findFirst();
    }

    /** A property of a module, or of the nearest module in a folder above it. */
    public Optional<String> property(Module module, String name) {
        return modules.stream()
                .filter(each -> encloses(each, module))
                .sorted(Comparator.comparing(Module::folder).reversed())
                .flatMap(each -> Stream.ofNullable(each.pom().properties().get(name)))
                .findFirst();
    }

    /** The first module with a main class; the first of all if none has one. */
    public Module mainModule() {
        return modules.stream()
                .filter(module -> module.mainClass().isPresent())
                .findFirst()
                .orElse(modules.getFirst());
    }

    /**
     * Reduces the project to one service: the nearest program to the folder in which the command
     * runs, and its dependencies.
     *
     * @throws Failure when there is none, or several are equally near
     */
    public Project service(Path folder) {
        var near = isSystem() && !folder.equals(root) ? SystemFolder.programOf(folder) : folder;
        while (!near.equals(root) && programsBelow(near).isEmpty()) {
            near = Optional.ofNullable(near.getParent()).orElse(root);
        }
        var program = new Project(root, modules, near).program();
        var needed =
                (isSystem() ? withoutProgramsForTests(program) : this).withDependencies(program);
        if (program.layout().isStandalone()) {
            refuseUnrelated(folder, needed);
            return new Project(root, needed, program.folder());
        }
        if (programsBelow(root).size() == 1 && !isSystem()) {
            return this;
        }
        var part =
                modules.stream()
                        .filter(module -> needed.stream().anyMatch(it -> encloses(module, it)))
                        .toList();
        return new Project(root, part, homeOf(program));
    }

    /** Whether the project is that of a {@link SystemFolder}. */
    public boolean isSystem() {
        return modules.stream().map(Module::pom).anyMatch(SystemFolder::isRoot);
    }

    /** The module whose build file is in this folder. */
    public Optional<Module> moduleIn(Path folder) {
        return modules.stream().filter(module -> module.folder().equals(folder)).findFirst();
    }

    /** The tables and routes of a service that only tests start are not the program's. */
    private Project withoutProgramsForTests(Module program) {
        var rest = new ArrayList<>(modules);
        for (var dependency : program.pom().dependencyDetails()) {
            if (dependency.scope().equals("test")) {
                rest.removeIf(it -> it.mainClass().isPresent() && dependency.names(it.name()));
            }
        }
        return new Project(root, rest, home);
    }

    /** A command in the folder of a Spring Boot program must not pack or migrate its neighbour. */
    private void refuseUnrelated(Path folder, List<Module> needed) {
        for (var module : modules) {
            if (module.folder().equals(folder)
                    && needed.stream().noneMatch(it -> encloses(module, it))) {
                throw new Failure(
                        "%s is not a service, because %s"
                                .formatted(
                                        module.name(),
                                        module.whyNoService().orElse("it has no main class")));
            }
        }
    }

    /** A module after all that it depends on. */
    public List<Module> withDependencies(Module module) {
        var needed = new ArrayList<Module>();
        addAfterDependencies(module, modules, needed, List.of());
        return needed;
    }

    /** The {@link #home} of each program. */
    public List<Path> homes() {
        return programsBelow(root).stream().map(this::homeOf).toList();
    }

    /** The folder for the packed service. */
    public Path output() {
        return modules.stream()
                .filter(module -> module.folder().equals(home))
                .map(module -> module.layout().output())
                .findFirst()
                .orElse(home.resolve("target"));
    }

    /**
     * Whether the project builds this entry of a class path. It may also keep others' jars in its
     * folder.
     */
    public boolean isOwn(Path entry) {
        return (entry.startsWith(root) && !entry.toString().endsWith(".jar"))
                || modules.stream()
                        .anyMatch(it ->
                                entry.equals(it.classes())
                                        || entry.startsWith(it.layout().output()));
    }

    List<Module> programsBelow(Path folder) {
        return modules.stream()
                .filter(module -> module.folder().startsWith(folder))
                .filter(module -> module.mainClass().isPresent())
                .toList();
    }

    private static boolean encloses(Module module, Module other) {
        return other.folder().startsWith(module.folder());
    }

    /**
     * Where a program runs: unless it is standalone, the outermost folder that contains no other.
     */
    Path homeOf(Module program) {
        if (program.layout().isStandalone() || isSystem()) {
            return program.folder();
        }
        if (programsBelow(root).size() == 1) {
            return root;
        }
        var home = program.folder();
        for (var parent = home.getParent();
                parent != null && programsBelow(parent).size() == 1;
                parent = parent.getParent()) {
            home = parent;
        }
        return home;
    }

    /** Whether a module depends on {@code doudou-data}. */
    public boolean usesDatabase() {
        return modules.stream()
                .anyMatch(module -> module.pom().dependencies().contains("doudou-data"));
    }

    /** The services that depend on {@code doudou-data}. */
    public List<Project> servicesWithTables() {
        return homes().stream().map(this::service).filter(Project::usesDatabase).toList();
    }

    /** The module of a source file. */
    public Optional<Module> moduleOf(Path source) {
        return modules.stream().filter(module -> source.startsWith(module.sources())).findFirst();
    }

    /**
     * The options of the generator in the POMs of a module, {@code doudou.case=snake}, as a map.
     */
    public Map<String, String> generatorOptions(Module module) {
        var options = new LinkedHashMap<String, String>();
        Stream.of(modules.getFirst(), module)
                .flatMap(each -> each.pom().compilerArguments().stream())
                .filter(argument -> argument.startsWith(GENERATOR) && argument.contains("="))
                .map(argument -> argument.substring(GENERATOR.length() - "doudou.".length()))
                .map(argument -> argument.split("=", 2))
                .forEach(option -> options.put(option[0], option[1]));
        return options;
    }

    /** A path relative to the project, as the user would write it. */
    public String relativePath(Path file) {
        return relativePath(root, file);
    }

    public static String relativePath(Path folder, Path file) {
        return folder.relativize(file).toString().replace('\\', '/');
    }
}
