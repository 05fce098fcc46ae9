package io.doudou.cli;

import io.doudou.cli.cluster.Printable;
import io.doudou.cli.events.ManagementClient;
import io.doudou.cli.project.Failure;
import io.doudou.codec.tree.Json;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** The command {@code doudou profile}: records where a running node uses its processors. */
@Command(
        name = "profile",
        header = "Record a profile of a running node for five seconds.",
        description = {
            "",
            "Prints the methods that ran most. The node needs GDD_MANAGE_ENABLE=true.",
            "",
            "  doudou profile --node 10.0.0.5:6061",
            "  doudou profile --output busy.jfr        also for JDK Mission Control or an IDE",
            ""
        })
final class Profile implements Runnable {

    private final CommandContext context;

    @Mixin private final NodeOptions options = new NodeOptions();

    @Option(
            names = "--output",
            paramLabel = "FILE",
            description = "Save the recording in this file.")
    private Optional<Path> output = Optional.empty();

    Profile(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        var client = options.client(context);
        var profile = options.isJson() ? record(client) : recordWithProgress(client);
        options.print(context.terminal(), profile.copy().remove("jfr"), () -> print(profile));
        output.ifPresent(file -> save(profile.at("jfr").text(), context.folder().resolve(file)));
    }

    private Json recordWithProgress(ManagementClient client) {
        try (var step = context.terminal().step("Recording")) {
            var profile = record(client);
            step.done();
            return profile;
        }
    }

    private static Json record(ManagementClient client) {
        return client.send("PUT", "/api/profile", List.of());
    }

    private void print(Json profile) {
        var methods = profile.at("methods").elements();
        if (methods.isEmpty()) {
            context.terminal()
                    .line("No Java code ran. To see what the node waits for: doudou threads");
        }
        for (var method : methods) {
            double share =
                    Double.parseDouble(method.at("samples").text())
                            / Double.parseDouble(profile.at("samples").text());
            context.terminal()
                    .line(
                            "%3s %%  %s"
                                    .formatted(
                                            Math.round(100 * share),
                                            Printable.of(method.at("method").text())));
        }
    }

    private static void save(String base64, Path file) {
        if (base64.isEmpty()) {
            throw new Failure("the recording is too large to send, so " + file + " is not written");
        }
        try {
            Files.write(file, Base64.getDecoder().decode(base64));
        } catch (IOException broken) {
            throw new Failure("cannot write " + file + ": " + broken, broken);
        }
    }
}
