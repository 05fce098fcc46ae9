package io.doudou.cli.scaffold;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.cli.feature.Features;
import io.doudou.cli.feature.Library;
import io.doudou.cli.feature.PomText;
import io.doudou.cli.project.BuildTool;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Names;
import io.doudou.cli.project.Pom;
import io.doudou.cli.project.SystemFolder;
import io.doudou.cli.shell.Terminal;
import io.doudou.option.SettingsFiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Adds a program to a system: its folders, and their lines in the root POM. Existing files are
 * kept.
 */
public final class SystemMember {

    private static final int GATEWAY_PORT = 6060;

    /** As under {@code doudou run}, whose console has the port between. */
    private static final int FIRST_SERVICE_PORT = 6062;

    private static final Library DATA = Library.module("data");

    private final SystemFolder system;
    private final String name;
    private final Names names;
    private final Terminal terminal;

    /**
     * @param folder of the program
     * @param packageName empty: the system's group and the folder's name
     * @throws Failure when the folder cannot be a module of the system
     */
    public SystemMember(
            SystemFolder system, Path folder, Optional<String> packageName, Terminal terminal) {
        if (!system.root().equals(folder.getParent())) {
            throw Failure.usageError(
                    "the services of this system are directly below %s; run there: doudou svc init NAME"
                            .formatted(system.root()));
        }
        this.system = system;
        this.terminal = terminal;
        this.name = String.valueOf(folder.getFileName());
        var own = Names.of(name, packageName);
        this.names =
                Names.of(
                        name,
                        packageName.or(
                                () -> Optional.of(system.group() + "." + own.packageName())));
        requireFreeName();
    }

    private void requireFreeName() {
        if (!name.equals(names.project())
                || name.endsWith(SystemFolder.API)
                || name.equals(system.pom().artifact())) {
            throw Failure.usageError(
                    "'%s' cannot be a service of this system; choose a name of letters, digits and dashes that is not the system's, and does not end in -api"
                            .formatted(name));
        }
        for (var module : List.of(name, name + SystemFolder.API)) {
            if (BuildTool.isBuild(system.root().resolve(module))
                    && !system.pom().modules().contains(module)) {
                throw new Failure(
                        module
                                + " has a project that is no module of this system; choose another"
                                + " name");
            }
        }
    }

    /** Adds a service, and the module that its callers depend on. */
    public void addService(boolean hasDatabase, Optional<String> type) throws IOException {
        var skeleton = published(skeleton(hasDatabase, type));
        var api = name + SystemFolder.API;
        var ownApi = Library.sibling(system.group(), api);
        var program =
                program(
                        "service.Main",
                        FIRST_SERVICE_PORT,
                        hasDatabase ? Skeleton.part("database-env") : "",
                        hasDatabase ? List.of(ownApi, DATA) : List.of(ownApi));
        addModule(api, code(skeleton, "api/"), skeleton.listing("member-api-index").files());
        addModule(name, code(skeleton, "service/"), program);
        LoginMark.addToMember(system, system.root().resolve(name), terminal);
    }

    public Names names() {
        return names;
    }

    /** Adds the API module of a service with these sources, and with a change of its usual POM. */
    public void addApi(List<Skeleton.File> sources, UnaryOperator<String> pom) throws IOException {
        if (Files.exists(
                system.root().resolve(name, "src/main/java", names.packagePath(), "service"))) {
            throw new Failure(
                    "the system has a service named %s already; choose another name"
                            .formatted(name));
        }
        var code = new ArrayList<>(sources);
        code(skeleton(), "api/").stream()
                .filter(it -> !it.path().endsWith(".java"))
                .map(it ->
                        new Skeleton.File(
                                it.path(),
                                sources.stream()
                                                .anyMatch(
                                                        source -> source.path().endsWith(".proto"))
                                        ? it.content().replace("\nprotocols http\n", "\n")
                                        : it.content()))
                .forEach(code::add);
        addModule(
                name + SystemFolder.API,
                code,
                skeleton().listing("member-api-index").files().stream()
                        .map(it -> new Skeleton.File(it.path(), pom.apply(it.content())))
                        .toList());
    }

    /** Adds the module that serves those interfaces, still without sources. */
    public void addProgram(String main, String settings) throws IOException {
        addModule(
                name,
                List.of(),
                program(
                        main,
                        FIRST_SERVICE_PORT,
                        settings,
                        List.of(Library.sibling(system.group(), name + SystemFolder.API))));
        LoginMark.addToMember(system, system.root().resolve(name), terminal);
    }

    /** Adds a module without a program. */
    public void addShared() throws IOException {
        if (Features.named(name).isPresent()) {
            throw Failure.usageError(
                    "'doudou add %s' means a feature of Doudou; choose another name"
                            .formatted(name));
        }
        var pom = system.root().resolve(name, "pom.xml");
        if (Files.exists(pom) && Pom.read(pom).properties().containsKey("doudou.main")) {
            throw new Failure(
                    "the system has a program named %s already; choose another name"
                            .formatted(name));
        }
        addModule(name, List.of(), skeleton().listing("shared-index").files());
    }

    public void addGateway() throws IOException {
        var program =
                program(
                        "Main",
                        GATEWAY_PORT,
                        Skeleton.part("member-gateway-env"),
                        List.of(Library.module("gateway")));
        addModule(name, code(skeleton().listing("gateway-index"), ""), program);
        LoginMark.addToMember(system, system.root().resolve(name), terminal);
    }

    /**
     * Adds the service that stores users and signs their tokens. Its key is left empty.
     *
     * @param hasCookie whether it also logs browsers in
     */
    public void addAccounts(boolean hasCookie) throws IOException {
        var program =
                program(
                        "Main",
                        FIRST_SERVICE_PORT,
                        Skeleton.part("accounts-env"),
                        List.of(DATA, Features.PASSWORD_HASHES));
        var parts =
                Map.of(
                        "importInterface",
                        "import io.doudou.service.Delete;\n",
                        "importImplementation",
                        "import io.doudou.security.TokenCookie;\n",
                        "sessionInterface",
                        "\n" + Skeleton.part("accounts-session-interface.txt"),
                        "sessionImplementation",
                        "\n" + Skeleton.part("accounts-session-implementation.txt"));
        var skeleton = skeleton().listing("accounts-index");
        for (var part : parts.entrySet()) {
            skeleton = skeleton.with(part.getKey(), hasCookie ? part.getValue() : "");
        }
        addModule(name, skeleton.files(), program);
    }

    /** Marks the example methods as public, unless another service's would have the same paths. */
    private Skeleton published(Skeleton skeleton) throws IOException {
        var type = skeleton.storedType();
        for (var module : system.modules()) {
            var sources = module.resolve("src/main/java");
            if (!module.endsWith(name + SystemFolder.API)
                    && Files.isDirectory(sources)
                    && FileTree.files(sources).stream()
                            .anyMatch(it -> it.endsWith(type + "Page.java"))) {
                terminal.warning(
                        "%s has the type %s too, so the new methods are not @Public; give them other names before you mark them"
                                .formatted(module.getFileName(), type));
                return skeleton;
            }
        }
        return skeleton.with("public", "@Public\n    ")
                .with("publicImport", "import io.doudou.service.Public;\n");
    }

    private Skeleton skeleton() {
        return skeleton(false, Optional.empty());
    }

    /** Without a version of Doudou, which only the root names. */
    private Skeleton skeleton(boolean hasDatabase, Optional<String> type) {
        var pom = system.pom();
        return new Skeleton(names, "", hasDatabase, type)
                .with("system", pom.artifact())
                .with("systemGroup", system.group())
                .with("systemVersion", pom.version());
    }

    /** The sources that a project outside a system has in one of its modules. */
    private static List<Skeleton.File> code(Skeleton skeleton, String module) {
        return skeleton.files().stream()
                .filter(file -> file.path().matches(module + "(src|public)/.*"))
                .map(file ->
                        new Skeleton.File(file.path().substring(module.length()), file.content()))
                .toList();
    }

    /** The POM and the settings of a program. */
    private List<Skeleton.File> program(
            String main, int lowestPort, String settings, List<Library> libraries) {
        var mainClass = names.packageName() + "." + main;
        refuseOtherProgram(mainClass);
        var skeleton =
                skeleton()
                        .listing("member-index")
                        .with("main", mainClass)
                        .with("port", freePort(lowestPort))
                        .with("settings", settings)
                        .with(
                                "seed",
                                valuesOf("GDD_MEM_PORT").isEmpty()
                                        ? Skeleton.part("member-seed-env")
                                        : "");
        return skeleton.files().stream()
                .map(file -> file.path().equals("pom.xml") ? with(file, libraries) : file)
                .toList();
    }

    private void refuseOtherProgram(String mainClass) {
        var pom = system.root().resolve(name, "pom.xml");
        if (Files.exists(pom) && !mainClass.equals(Pom.read(pom).properties().get("doudou.main"))) {
            throw new Failure(
                    "the system has another module named %s already; rename one of them"
                            .formatted(name));
        }
    }

    private String freePort(int lowest) {
        var taken = valuesOf("GDD_PORT");
        return IntStream.rangeClosed(lowest, lowest + taken.size())
                .mapToObj(String::valueOf)
                .filter(port -> !taken.contains(port))
                .findFirst()
                .orElseThrow();
    }

    private List<String> valuesOf(String setting) {
        return system.modules().stream()
                .map(module -> SettingsFiles.variables(module.resolve(".env.example")))
                .flatMap(variables -> Stream.ofNullable(variables.get(setting)))
                .toList();
    }

    private static Skeleton.File with(Skeleton.File pom, List<Library> libraries) {
        var bytes = pom.content().getBytes(UTF_8);
        for (var library : libraries) {
            bytes = PomText.with(bytes, library);
        }
        return new Skeleton.File(pom.path(), new String(bytes, UTF_8));
    }

    private void addModule(String module, List<Skeleton.File> code, List<Skeleton.File> build)
            throws IOException {
        for (var file : Stream.concat(code.stream(), build.stream()).toList()) {
            NewProject.create(
                    system.root(),
                    new Skeleton.File(module + "/" + file.path(), file.content()),
                    terminal);
        }
        if (!system.pom().modules().contains(module)) {
            Files.write(
                    system.pomFile(), PomText.withModule(FileTree.read(system.pomFile()), module));
            terminal.line(terminal.green("  added ") + module + terminal.dim(" to pom.xml"));
        }
    }
}
