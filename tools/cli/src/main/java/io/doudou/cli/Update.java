package io.doudou.cli;

import io.doudou.cli.code.Endpoint;
import io.doudou.cli.code.ParameterOrder;
import io.doudou.cli.code.ServiceCode;
import io.doudou.cli.code.ServiceCode.Plan;
import io.doudou.cli.example.ExampleTests;
import io.doudou.cli.project.Compilation;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.GeneratedFiles;
import io.doudou.cli.project.Javac;
import io.doudou.cli.project.Names;
import io.doudou.cli.project.Project;
import io.doudou.cli.project.SourceText;
import io.doudou.cli.scaffold.ExampleLogins;
import io.doudou.cli.scaffold.OpenApiProject;
import io.doudou.cli.shell.Terminal;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

/** The command {@code doudou svc update}: follows a changed OpenAPI document. */
@Command(
        name = "update",
        header = "Follow the changed OpenAPI document that the project was made from.",
        description = {
            "",
            "Updates interfaces, types and examples. Code that you wrote stays as it is;",
            "new operations beside it refuse with 501, and what no longer fits is listed.",
            "",
            "  doudou svc update",
            "  doudou svc update --from v2/openapi.yaml",
            ""
        })
final class Update implements Callable<Integer> {

    private final CommandContext context;
    private final Terminal terminal;

    @Option(
            names = {"-f", "--from"},
            paramLabel = "FILE",
            description = "The document. Default: the one that was used last.")
    private Optional<Path> file = Optional.empty();

    @Option(
            names = "--accept",
            description = "Also make the changes that it stopped for, such as weaker access.")
    private boolean accepts;

    Update(CommandContext context) {
        this.context = context;
        this.terminal = context.terminal();
    }

    @Override
    public Integer call() throws IOException {
        var project = Project.containing(context.folder());
        var root = project.root();
        var before = GeneratedFiles.read(root).orElseThrow(Update::notOfDocument);
        refuseUnmerged(root, before);
        var document =
                file.map(it -> context.resolve(it.toString()))
                        .orElseGet(() -> root.resolve(before.document()));
        var sources = DocumentProject.sources(document.normalize(), before.packageName());
        var name = String.valueOf(document.getFileName());
        var served = new OpenApiProject(sources, name, before.hasDatabase(), Version.number());
        var names = Names.of("service", Optional.of(before.packageName()));
        var contracts = served.contracts(names).keySet();
        var code = new ProjectCode(context, project);
        try (var javac = new Javac()) {
            var old = Endpoint.in(javac, root, before.files());
            var services = old.stream().map(Endpoint::service).distinct().toList();
            var outdated = OutdatedDocuments.of(root, document, services);
            outdated.refuseOverwriting(sources.services());
            var skeleton = new TreeMap<String, String>();
            served.code(names).forEach(it -> skeleton.put(it.path(), it.content()));
            var ordered = ParameterOrder.kept(javac, root, old, skeleton);
            var files = generated(javac, code, project, ordered, new ExampleLogins(sources));
            var changes = new DocumentChanges(javac, root, before.files(), files, contracts);
            var wanted = Endpoint.in(javac, root, files);
            var endpoints = compare(javac, project, code, changes);
            endpoints.compareRemoved(old, wanted);
            refuseUnaccepted(endpoints.risks());
            var unenforced = endpoints.unenforced(old, wanted, before.unenforced());

            changes.write(terminal);
            var after =
                    new GeneratedFiles(
                            GeneratedFiles.pathOf(document, root),
                            before.packageName(),
                            before.hasDatabase(),
                            sources.logins(),
                            accepts ? List.of() : List.copyOf(unenforced.keySet()),
                            files);
            FileTree.write(root.resolve(GeneratedFiles.PATH), after.text());
            DocumentProject.warnings(sources).forEach(terminal::warning);
            endpoints.risks().forEach(terminal::warning);
            endpoints.notices().forEach(terminal::warning);
            warnOfLogins(before, after);
            warnOfRoles(sources.roles(), old);
            warnOfUnserved(sources.services(), code.sources());
            var left = new ArrayList<>(changes.conflicts());
            left.addAll(unaccepted(unenforced.values()));
            left.addAll(complete(javac, code, project, contracts, outdated));
            if (!left.isEmpty()) {
                throw new Failure(
                        "the project is updated, but this is left for you to change", left);
            }
        }
        return 0;
    }

    private static EndpointChanges compare(
            Javac javac, Project project, ProjectCode code, DocumentChanges changes) {
        var present = changes.present();
        var own =
                code.sources().stream()
                        .filter(it -> !present.containsKey(project.relativePath(it.file())))
                        .map(SourceText::text)
                        .toList();
        return new EndpointChanges(
                Endpoint.in(javac, project.root(), present),
                Endpoint.in(javac, project.root(), changes.planned()),
                it ->
                        changes.isWrittenImplementation(
                                        it.file().replaceFirst("\\.java$", "Impl.java"))
                                || own.stream().anyMatch(text -> text.contains(it.service())));
    }

    private void refuseUnaccepted(List<String> risks) {
        if (!risks.isEmpty() && !accepts) {
            var details = new ArrayList<>(risks);
            details.add(
                    "Correct the document, or repeat the command with --accept and then see to"
                            + " each.");
            throw new Failure("these changes need your review, so no file was changed", details);
        }
    }

    /** Accepted rules are only warned of. */
    private List<String> unaccepted(Collection<String> unenforced) {
        if (accepts) {
            unenforced.forEach(terminal::warning);
            return List.of();
        }
        return unenforced.stream()
                .map(it -> it + "; change the rule, or keep it with --accept")
                .toList();
    }

    private static Failure notOfDocument() {
        return new Failure(
                "there is no "
                        + GeneratedFiles.PATH
                        + ", so generated code cannot be told from yours",
                List.of(
                        "The project was not made from a document, or by an earlier release.",
                        "Make a new one: doudou svc init NEW --from DOCUMENT --package PACKAGE",
                        "Then copy your own classes and settings into it, and run doudou svc update"
                                + " there."));
    }

    private static void refuseUnmerged(Path root, GeneratedFiles generated) {
        var unmerged =
                generated.files().keySet().stream()
                        .map(path -> path + DocumentChanges.UNMERGED)
                        .filter(path -> Files.exists(root.resolve(path)))
                        .toList();
        if (!unmerged.isEmpty()) {
            throw new Failure(
                    "first merge these files of the last update, and delete them", unmerged);
        }
    }

    /** The files of a new project for the document, with their examples and tests. */
    private static Map<String, String> generated(
            Javac javac,
            ProjectCode code,
            Project project,
            Map<String, String> skeleton,
            ExampleLogins logins)
            throws IOException {
        var files = new TreeMap<>(skeleton);
        var sources = new ArrayList<SourceText>();
        var work = project.root().resolve("target/doudou/update");
        FileTree.delete(work);
        for (var each : skeleton.entrySet()) {
            if (each.getKey().endsWith(".java")) {
                sources.add(SourceText.of(project.root().resolve(each.getKey()), each.getValue()));
            } else {
                FileTree.write(work.resolve(each.getKey()), each.getValue());
            }
        }

        return code.analyze(
                javac,
                sources,
                List.of(work.resolve("src/main/resources")),
                (analysis, compilation) -> {
                    var plan = ServiceCode.plan(analysis, compilation, false);
                    code.check(plan);
                    plan.additions()
                            .forEach(
                                    it -> files.put(project.relativePath(it.file()), it.content()));
                    for (var service : plan.services().keySet()) {
                        ExampleTests.of(analysis, compilation, service, logins)
                                .ifPresent(it -> files.put(it.path(), it.content()));
                    }
                    return files;
                });
    }

    private void warnOfLogins(GeneratedFiles before, GeneratedFiles after) {
        if (!before.logins().equals(after.logins())) {
            terminal.warning(
                    "the document's logins are now [%s] instead of [%s]; change GDD_LOGIN_* in .env and the Dockerfile"
                            .formatted(
                                    String.join(", ", after.logins()),
                                    String.join(", ", before.logins())));
        }
    }

    private void warnOfRoles(List<String> roles, List<Endpoint> old) {
        var added = new ArrayList<>(roles);
        old.stream()
                .flatMap(it -> it.access().roles().stream())
                .forEach(rule -> added.removeAll(List.of(rule.split("[\" ]"))));
        if (!added.isEmpty()) {
            terminal.warning(
                    "operations now require the roles %s; set GDD_LOGIN_SCHEME_ROLES=true, and give them to the keys and passwords that may have them"
                            .formatted(String.join(" ", added)));
        }
    }

    /** A main class that was edited does not follow the document. */
    private void warnOfUnserved(List<String> services, List<SourceText> sources) {
        for (var service : services) {
            var routes = Pattern.compile("\\b" + service + "Routes\\b");
            if (sources.stream().noneMatch(it -> routes.matcher(it.text()).find())) {
                terminal.warning(
                        "%s is not served; add to the main class: .serve(%1$sRoutes.of(new %1$sImpl(...)))"
                                .formatted(service));
            }
        }
    }

    private record Checked(Plan plan, Compilation compilation) {}

    /** Adds stubs for missing methods, writes the documents, and returns what does not fit. */
    private List<String> complete(
            Javac javac,
            ProjectCode code,
            Project project,
            Set<String> contracts,
            OutdatedDocuments outdated)
            throws IOException {
        var checked = check(javac, code);
        var broken =
                checked.compilation().errors().stream()
                        .flatMap(it -> it.file().stream())
                        .map(project::relativePath);
        if (!checked.plan().additions().isEmpty() && broken.noneMatch(contracts::contains)) {
            for (var addition : checked.plan().additions()) {
                FileTree.write(addition.file(), addition.content());
                terminal.line(terminal.green("  added ") + Http.describe(project, addition));
            }
            checked = check(javac, code);
        }
        Http.writeDocuments(project, terminal, checked.plan(), checked.compilation());
        if (!checked.plan().services().isEmpty()) {
            outdated.delete(checked.plan().services().keySet(), terminal);
        }
        Http.warn(project, terminal, checked.plan());
        return checked.compilation().errors().stream().map(it -> it.format(project)).toList();
    }

    private static Checked check(Javac javac, ProjectCode code) {
        return code.analyze(
                javac,
                code.sources(),
                (analysis, compilation) ->
                        new Checked(ServiceCode.planStubs(analysis, compilation), compilation));
    }
}
