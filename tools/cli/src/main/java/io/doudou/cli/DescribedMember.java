package io.doudou.cli;

import io.doudou.cli.project.Project;
import io.doudou.cli.project.ProtoSources;
import io.doudou.cli.scaffold.NewProject;
import io.doudou.cli.scaffold.OpenApiProject;
import io.doudou.cli.scaffold.ProtoProject;
import io.doudou.cli.scaffold.Skeleton;
import io.doudou.cli.scaffold.SystemMember;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Adds a service to a system from an OpenAPI document or a {@code .proto} file. The interfaces go
 * to its API module, so that other services can call it.
 *
 * @param context in the folder of the new service
 */
record DescribedMember(CommandContext context, SystemMember member) {

    void add(Path file) throws IOException {
        if (file.toString().endsWith(".proto")) {
            addProto(file);
        } else {
            addDocument(file);
        }
        new Http(context).call();
    }

    private void addProto(Path file) throws IOException {
        var served = new ProtoProject(file, Version.number());
        var protos =
                served.files(member.names()).stream()
                        .filter(it -> it.path().endsWith(".proto"))
                        .toList();
        member.addApi(protos, served::withPlugin);
        member.addProgram(served.mainClass(), "\n\nGDD_PROTOCOLS=http,grpc");
        var generated =
                new ProtoSources(Project.containing(context.folder()).service(context.folder()));
        generated.update(context.shell(), context.terminal());
        addCode(served.code(member.names(), generated.services()));
    }

    private void addDocument(Path file) throws IOException {
        var sources = DocumentProject.sources(file, member.names().packageName());
        var served =
                new OpenApiProject(
                        sources, String.valueOf(file.getFileName()), false, Version.number());
        var contracts = served.contracts(member.names()).keySet();
        var code = served.code(member.names());
        member.addApi(
                code.stream().filter(it -> contracts.contains(it.path())).toList(),
                UnaryOperator.identity());
        member.addProgram(served.mainClass(), "");
        addCode(code.stream().filter(it -> !contracts.contains(it.path())).toList());
        DocumentProject.warnings(sources).forEach(context.terminal()::warning);
    }

    /** The main class, which is last, gets the method with which tests start the service. */
    private void addCode(List<Skeleton.File> code) throws IOException {
        for (var file : code) {
            var text = file.equals(code.getLast()) ? withOpen(file.content()) : file.content();
            NewProject.create(
                    context.folder(), new Skeleton.File(file.path(), text), context.terminal());
        }
    }

    private static String withOpen(String main) {
        return main.replaceFirst("\\s*\\.run\\(\\);", ";")
                .replace("Application.from(args)", "return app")
                .replace(
                        "(String[] args) {\n",
                        """
                        (String[] args) {
                                open(Application.from(args)).run();
                            }

                            /** Wires the service, for {@code main} and for tests. */
                            public static Application open(Application app) {
                        """);
    }
}
