package io.doudou.cli;

import io.doudou.cli.project.Installation;

import picocli.CommandLine.Command;

import java.io.IOException;
import java.util.concurrent.Callable;

/**
 * Copies the libraries of a release to the local Maven repository; run by the script {@code
 * install}.
 */
@Command(
        name = "install-libraries",
        hidden = true,
        header = "Install the libraries of this release into the local Maven repository.")
final class InstallLibraries implements Callable<Integer> {

    private final CommandContext context;

    InstallLibraries(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        var release = Installation.current();
        if (release.isPresent()) {
            var folder = release.get().installLibraries();
            context.terminal().line("The libraries are in Maven's local repository, " + folder);
        }
        return 0;
    }
}
