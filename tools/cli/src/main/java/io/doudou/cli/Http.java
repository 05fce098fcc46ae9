package io.doudou.cli;

import io.doudou.cli.code.ServiceCode;
import io.doudou.cli.code.ServiceCode.Addition;
import io.doudou.cli.code.ServiceCode.Plan;
import io.doudou.cli.example.ExampleTests;
import io.doudou.cli.project.Compilation;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Javac;
import io.doudou.cli.project.Javac.Analysis;
import io.doudou.cli.project.Module;
import io.doudou.cli.project.Names;
import io.doudou.cli.project.Project;
import io.doudou.cli.project.ProtoSources;
import io.doudou.cli.project.SourceText;
import io.doudou.cli.project.SystemFolder;
import io.doudou.cli.scaffold.ExampleLogins;
import io.doudou.cli.scaffold.NewProject;
import io.doudou.cli.scaffold.Skeleton;
import io.doudou.cli.shell.Terminal;
import io.doudou.cli.upgrade.BuildDefaults;
import io.doudou.release.StricterRule;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;

/**
 * The command {@code doudou svc http}: adds missing methods to the implementation of a changed
 * interface, and writes {@code openapi.json}. All checks come before the first write, so a failed
 * check changes no file.
 */
@Command(
        name = "http",
        header = "Add methods that the interface has and its class lacks; write openapi.json.",
        description = {
            "",
            "Added methods return example values, so callers can work with them at once.",
            "The rest of each file is left unchanged.",
            "",
            "  doudou svc http",
            "  doudou svc http --stub       added methods refuse with 501 instead",
            ""
        })
final class Http implements Callable<Integer> {

    private final CommandContext context;
    private final Terminal terminal;

    /** Empty: no tests are written. */
    private final Optional<ExampleLogins> loginsOfTests;

    @Option(names = "--stub", description = "Added methods throw a Fault with status 501 instead.")
    private boolean stub;

    @Mixin private final GoFlags flags = new GoFlags();

    Http(CommandContext context) {
        this(context, Optional.empty());
    }

    private Http(CommandContext context, Optional<ExampleLogins> loginsOfTests) {
        this.loginsOfTests = loginsOfTests;
        this.context = context;
        this.terminal = context.terminal();
    }

    /** The command for a project created from an OpenAPI document; it also generates tests. */
    static Http withTests(CommandContext context, ExampleLogins logins) {
        return new Http(context, Optional.of(logins));
    }

    /** A plan, the compilation with the documents that the generator wrote, and new tests. */
    private record Result(Plan plan, Compilation compilation, List<Skeleton.File> tests) {}

    @Override
    public Integer call() throws IOException {
        var whole = Project.containing(context.folder());
        flags.remarks().forEach(remark -> terminal.line(terminal.dim("  " + remark)));
        if (!whole.isSystem()) {
            update(whole);
            return 0;
        }
        for (var each : context.services()) {
            update(whole.service(each.folder()));
        }
        return 0;
    }

    private void update(Project project) throws IOException {
        var conventions = Conventions.with(project, flags.conventions());
        var code = new ProjectCode(context, project, conventions);
        try (var javac = new Javac()) {
            var sources = new ArrayList<>(code.sources());
            var result = read(javac, sources, code);
            var created = newImplementations(project, result.plan());
            if (!created.isEmpty()) {
                sources.addAll(created);
                result = read(javac, sources, code);
            }
            conventions.save(terminal);
            write(project, result);
            warnOfSkipped(project, result.plan());
            printServeHint(created);
        }
    }

    private Result read(Javac javac, List<SourceText> sources, ProjectCode code) {
        var result = code.analyze(javac, sources, this::result);
        code.check(result.plan());
        return result;
    }

    private Result result(Analysis analysis, Compilation compilation) {
        var plan = ServiceCode.plan(analysis, compilation, stub);
        var tests = new ArrayList<Skeleton.File>();
        if (loginsOfTests.isPresent() && plan.problems().isEmpty()) {
            for (var service : plan.services().keySet()) {
                ExampleTests.of(analysis, compilation, service, loginsOfTests.get())
                        .ifPresent(tests::add);
            }
        }
        return new Result(plan, compilation, tests);
    }

    /** New classes, beside the main class, for services without an implementation. */
    private static List<SourceText> newImplementations(Project project, Plan plan) {
        var program = project.mainModule();
        if (program.mainClass().isEmpty()) {
            return List.of();
        }
        var main = program.mainClass().orElseThrow();
        var packageName = Names.packageOf(main);
        return plan.unimplemented().stream()
                .filter(services(project, plan)::contains)
                .map(service -> emptyImplementation(program, packageName, service))
                .filter(source -> !Files.exists(source.file()))
                .toList();
    }

    /** The services that get a class and a document. */
    private static Set<String> services(Project project, Plan plan) {
        if (project.isSystem()) {
            return new LinkedHashSet<>(ownServices(project, plan));
        }
        var all = plan.services().keySet();
        var written = new ProtoSources(project).handwritten(plan.services()).keySet();
        var isMixed = !written.isEmpty() && !written.equals(all);
        return isMixed
                        && !BuildDefaults.binds(
                                StricterRule.PROTO_SERVICES_IN_SVC_HTTP, project.root())
                ? written
                : all;
    }

    private void warnOfSkipped(Project project, Plan plan) {
        var skipped = new ArrayList<>(ownServices(project, plan));
        skipped.removeAll(services(project, plan));
        for (var service : skipped) {
            terminal.warning(
                    "%s is from a .proto file, and gets a class and a document from doudou.defaults %s on"
                            .formatted(service, StricterRule.PROTO_SERVICES_IN_SVC_HTTP.since()));
        }
    }

    private static SourceText emptyImplementation(
            Module program, String packageName, String service) {
        var type = Names.simpleName(service);
        var file =
                program.sources()
                        .resolve(packageName.replace('.', '/'))
                        .resolve(type + "Impl.java");
        var text = new StringBuilder();
        if (!packageName.isEmpty()) {
            text.append("package ").append(packageName).append(";\n\n");
        }
        if (!service.equals(packageName + "." + type)) {
            text.append("import ").append(service).append(";\n\n");
        }
        text.append("/** The implementation of {@link ").append(type).append("}. */\n");
        text.append("public final class ").append(type).append("Impl implements ");
        return SourceText.of(file, text.append(type).append(" {\n}\n").toString());
    }

    private void write(Project project, Result result) throws IOException {
        var plan = result.plan();
        for (var addition : plan.additions()) {
            FileTree.write(addition.file(), addition.content());
            terminal.line(terminal.green("  added ") + describe(project, addition));
        }
        if (plan.additions().isEmpty()) {
            terminal.line(terminal.dim("  every method is implemented"));
        }
        for (var test : result.tests()) {
            NewProject.create(project.root(), test, terminal);
        }
        writeDocuments(project, terminal, plan, result.compilation());
        warn(project, terminal, plan);
    }

    static void writeDocuments(
            Project project, Terminal terminal, Plan plan, Compilation compilation)
            throws IOException {
        for (var document : documents(project, plan, compilation).entrySet()) {
            ProjectCode.write(project, terminal, document.getKey(), document.getValue());
        }
    }

    /** Prints the methods that no longer fit their interface. */
    static void warn(Project project, Terminal terminal, Plan plan) {
        for (var notice : plan.notices()) {
            var place = project.relativePath(notice.file()) + ":" + notice.line();
            terminal.warning(place + ": " + notice.message());
        }
    }

    static String describe(Project project, Addition addition) {
        var place = project.relativePath(addition.file()) + ":" + addition.line();
        return String.join(", ", addition.methods()) + " to " + place;
    }

    /**
     * The OpenAPI documents by file: {@code openapi.json} for a single service, one named after the
     * service for several.
     */
    private static Map<Path, byte[]> documents(
            Project project, Plan plan, Compilation compilation) {
        var documents = new LinkedHashMap<Path, byte[]>();
        var services = services(project, plan);
        for (var service : services) {
            var name = documentName(service, services);
            var bytes = compilation.classes().get(service.replace('.', '/') + ".openapi.json");
            if (bytes != null) {
                documents.put(project.home().resolve(name), bytes);
            }
        }
        return documents;
    }

    /** In a system, without the interfaces of the services that this one calls. */
    private static List<String> ownServices(Project project, Plan plan) {
        var home = project.home();
        var api = SystemFolder.apiOf(home);
        return plan.services().entrySet().stream()
                .filter(it ->
                        !project.isSystem()
                                || it.getValue().startsWith(home)
                                || it.getValue().startsWith(api))
                .map(Map.Entry::getKey)
                .toList();
    }

    static String documentName(String service, Collection<String> services) {
        var type = Names.simpleName(service);
        return services.size() == 1 ? "openapi.json" : type + ".openapi.json";
    }

    private void printServeHint(List<SourceText> created) {
        for (var source : created) {
            var name = source.file().getFileName().toString().replace("Impl.java", "");
            terminal.blank();
            terminal.line("Serve it in the main class:");
            terminal.line("  .serve(" + name + "Routes.of(new " + name + "Impl()))");
        }
    }
}
