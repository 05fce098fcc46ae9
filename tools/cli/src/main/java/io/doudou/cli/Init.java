package io.doudou.cli;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.JavaFile;
import io.doudou.cli.project.Project;
import io.doudou.cli.project.ProtoSources;
import io.doudou.cli.project.SystemFolder;
import io.doudou.cli.scaffold.GatewayProject;
import io.doudou.cli.scaffold.NewProject;
import io.doudou.cli.scaffold.ProtoProject;
import io.doudou.cli.scaffold.SingleFileProject;
import io.doudou.cli.scaffold.SystemMember;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;

/** The command {@code doudou svc init}: creates a project that runs. Existing files are kept. */
@Command(
        name = "init",
        header = "Create a project: interface, implementation, settings, Dockerfile.",
        description = {
            "",
            "Existing files are kept, so running it again changes nothing.",
            "",
            "  doudou svc init shop --system    for several services; add each with svc init there",
            "  doudou svc init money --shared   in a system: a module for types that services"
                    + " share",
            "  doudou svc init user-service",
            "  doudou svc init user-service --package com.shop.user",
            "  doudou svc init user-service --db",
            "  doudou svc init catalog --type Product",
            "  doudou svc init hello --from Hello.java",
            "  doudou svc init petstore --from openapi.yaml    responds with examples at once",
            "  doudou svc init              here, named after this folder",
            ""
        })
final class Init implements Callable<Integer> {

    private final CommandContext context;

    @Parameters(
            arity = "0..1",
            paramLabel = "DIR",
            description = "The project's folder, created if absent. Default: this folder.")
    private String folder = ".";

    @Option(
            names = {"-p", "--package"},
            paramLabel = "NAME",
            description = "The package of the interface. Default: made from the folder's name.")
    private Optional<String> packageName = Optional.empty();

    @Option(
            names = "--db",
            description =
                    "Store the data in a database: a file at first, any server by one setting.")
    private boolean database;

    @Option(
            names = {"-t", "--type"},
            paramLabel = "NAME",
            description =
                    "What the service stores, such as Product. Default: guessed from its name.")
    private Optional<String> type = Optional.empty();

    @Option(
            names = {"-f", "--from"},
            paramLabel = "FILE",
            description =
                    "Create the project from a Java file, an OpenAPI document or a .proto file.")
    private Optional<Path> file = Optional.empty();

    @Option(names = "--gateway", description = "Create a gateway in place of a service.")
    private boolean gateway;

    @Option(
            names = "--system",
            description = "Create a repository for several services, with none yet.")
    private boolean system;

    @Option(
            names = "--shared",
            description = "In a system, create a module with no program, for shared types.")
    private boolean shared;

    Init(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        if (gateway && (database || type.isPresent() || file.isPresent())) {
            throw Failure.usageError("--db, --type and --from are not for a --gateway");
        }
        var around = SystemFolder.around(context.resolve(folder));
        if (shared && (around.isEmpty() || system || gateway || database || type.isPresent())) {
            throw Failure.usageError(
                    "--shared takes only --package, and adds to a system; run it at the root of"
                            + " one");
        }
        if (system) {
            return createSystem(around);
        }
        if (around.isPresent()) {
            return extend(around.get());
        }
        if (gateway) {
            return createGateway();
        }
        if (file.isPresent()) {
            var path = context.resolve(file.get().toString());
            if (path.toString().endsWith(".proto")) {
                return createFromProto(path);
            }
            return file.get().toString().endsWith(".java")
                    ? createFromFile(path)
                    : createFromDocument(path);
        }
        var project = new NewProject(folder, packageName, database, type);
        project.create(context.folder(), Version.number(), context.terminal(), context.shell());
        return 0;
    }

    private int createSystem(Optional<SystemFolder> around) throws IOException {
        if (gateway || database || type.isPresent() || file.isPresent()) {
            throw Failure.usageError(
                    "a new --system has no service yet; add each in its folder: doudou svc init"
                            + " NAME");
        }
        if (around.isPresent() && !around.get().root().equals(context.resolve(folder))) {
            throw Failure.usageError(
                    around.get().root()
                            + " is a system already; leave out --system to add a service");
        }
        SystemSettings.restore(context.in(context.resolve(folder)));
        new NewProject(folder, packageName, false, type)
                .createSystem(
                        context.folder(), Version.number(), context.terminal(), context.shell());
        return 0;
    }

    private int extend(SystemFolder around) throws IOException {
        if (file.isPresent()
                && (shared
                        || database
                        || type.isPresent()
                        || file.get().toString().endsWith(".java"))) {
            throw Failure.usageError(
                    "in a system, --from takes an OpenAPI document or a .proto file, and no other"
                            + " option but --package");
        }
        var terminal = context.terminal();
        var member = new SystemMember(around, context.resolve(folder), packageName, terminal);
        SystemSettings.restore(context.in(around.root()));
        if (shared) {
            member.addShared();
            terminal.blank();
            terminal.line(
                    "Next, in each service that uses it: "
                            + terminal.bold("doudou add " + context.resolve(folder).getFileName()));
            return 0;
        }
        if (gateway) {
            member.addGateway();
        } else if (file.isPresent()) {
            new DescribedMember(context.in(context.resolve(folder)), member)
                    .add(context.resolve(file.get().toString()));
        } else {
            member.addService(database, type);
            if (database) {
                new SystemAddition(around, terminal).shareDatabaseWith(context.resolve(folder));
            }
        }
        terminal.blank();
        terminal.line("Next, at the root of the system: " + terminal.bold("doudou run"));
        return 0;
    }

    private int createGateway() throws IOException {
        var files = new GatewayProject(Version.number());
        new NewProject(folder, packageName, false, type)
                .create(context.folder(), context.terminal(), context.shell(), files::files);
        return 0;
    }

    private int createFromDocument(Path document) throws IOException {
        if (type.isPresent()) {
            throw Failure.usageError(
                    "--type is not for a project --from a document, which names its types");
        }
        new DocumentProject(context, document)
                .create(new NewProject(folder, packageName, database, type));
        return 0;
    }

    private int createFromProto(Path source) throws IOException {
        rejectDbAndType("a .proto file");
        var served = new ProtoProject(source, Version.number());
        var project = new NewProject(folder, packageName, false, type);
        project.create(context.folder(), context.terminal(), context.shell(), served::files);
        var root = context.resolve(folder).normalize();
        var generated = new ProtoSources(Project.containing(root));
        generated.update(context.shell(), context.terminal());
        for (var each : served.code(project.names(context.folder()), generated.services())) {
            NewProject.create(root, each, context.terminal());
        }
        return new Http(context.in(root)).call();
    }

    private void rejectDbAndType(String source) {
        if (database || type.isPresent()) {
            throw Failure.usageError("--db and --type are not for a project --from " + source);
        }
    }

    private int createFromFile(Path source) throws IOException {
        var fileProject = new SingleFileProject(JavaFile.read(source), Version.number());
        rejectDbAndType("a Java file");
        fileProject
                .project(folder, packageName)
                .create(context.folder(), context.terminal(), context.shell(), fileProject::files);
        return 0;
    }
}
