package io.doudou.cli;

import io.doudou.cli.feature.EnvText;
import io.doudou.cli.feature.SigningKey;
import io.doudou.cli.feature.Variable;
import io.doudou.cli.kube.ShippedSettings;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Project;
import io.doudou.cli.project.SystemFolder;
import io.doudou.option.SettingsFiles;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.TreeSet;

/**
 * Gives a clone of a system the {@code .env} files that git ignores. Without them its services
 * would run and ship without their login.
 */
final class SystemSettings {

    private SystemSettings() {}

    /**
     * Copies the example of each missing file, and warns of outdated ones. Does nothing outside a
     * system.
     */
    static void restore(CommandContext context) {
        SystemFolder.around(context.folder())
                .ifPresent(system -> {
                    restore(context, system.root());
                    system.modules().forEach(module -> restore(context, module));
                });
    }

    private static void restore(CommandContext context, Path folder) {
        var file = folder.resolve(".env");
        var example = folder.resolve(".env.example");
        if (!Files.isRegularFile(example)) {
            return;
        }
        var terminal = context.terminal();
        var shown = Project.relativePath(context.folder(), file);
        if (!Files.exists(file)) {
            writeWithKey(example, file);
            terminal.line(terminal.green("  new   ") + shown + terminal.dim(" from its example"));
        }
        var missing = new TreeSet<>(SettingsFiles.variables(example).keySet());
        missing.removeAll(SettingsFiles.variables(file).keySet());
        missing.remove(ShippedSettings.ACCEPT);
        if (!missing.isEmpty()) {
            terminal.warning(
                    "%1$s lacks %2$s of %1$s.example; copy the lines, or set empty values"
                            .formatted(shown, String.join(", ", missing)));
        }
    }

    /** Copies settings, with a new signing key if theirs is empty. */
    static void writeWithKey(Path from, Path to) {
        var text = new EnvText(FileTree.read(from));
        try {
            if ("".equals(SettingsFiles.variables(from).get(SigningKey.SETTING))) {
                text = text.with(new Variable(SigningKey.SETTING, SigningKey.create(), false));
                restrictToOwner(to);
            }
            Files.write(to, text.bytes());
        } catch (IOException broken) {
            throw new Failure("cannot write " + to + ": " + broken, broken);
        }
    }

    /** Creates the file if necessary, so that it is protected before it holds the secret. */
    private static void restrictToOwner(Path file) throws IOException {
        Files.write(file, new byte[0], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        try {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        } catch (UnsupportedOperationException | FileSystemException _) {
            // Windows and some mounted file systems have no such permissions.
        }
    }
}
