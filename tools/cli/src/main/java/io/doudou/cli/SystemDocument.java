package io.doudou.cli;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.PublicOperations;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;

/** The command {@code doudou svc openapi}: writes the document that a system's gateway serves. */
@Command(
        name = "openapi",
        header = "Write the OpenAPI document of a system's public methods, without running it.",
        description = {
            "",
            "Builds all services. The document has the paths and names that the gateway serves at",
            "/docs/openapi.json, so a client can be generated from it in a pipeline.",
            "",
            "  doudou svc openapi web/openapi.json",
            ""
        })
final class SystemDocument implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description = "The file to write; default: openapi.json.")
    private Path file = Path.of("openapi.json");

    SystemDocument(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        var system =
                context.builtSystem()
                        .orElseThrow(() ->
                                new Failure(
                                        "this folder is in no system with doudou.defaults"
                                                + " 0.5.0 or later; for a single service, use"
                                                + " the .openapi.json beside its classes"));
        ProjectContracts.build(context.in(system.root()).services(), context);
        system.check(context.terminal());
        var document = new PublicOperations(system).document();
        var target = context.folder().resolve(file).normalize();
        Files.createDirectories(Objects.requireNonNull(target.getParent()));
        Files.writeString(target, document.indented().stripTrailing() + "\n");
        context.terminal()
                .done(
                        "Wrote %s with %s paths"
                                .formatted(file, document.at("paths").members().size()));
        return 0;
    }
}
