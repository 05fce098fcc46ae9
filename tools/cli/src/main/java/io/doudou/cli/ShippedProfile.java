package io.doudou.cli;

import io.doudou.cli.kube.Environment;
import io.doudou.cli.kube.MachineSettings;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.JavaFile;
import io.doudou.cli.project.SystemFolder;
import io.doudou.cli.upgrade.BuildDefaults;
import io.doudou.release.StricterRule;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Keeps a shell that has deployed from running the working tree in that environment, where it would
 * apply unfinished migrations, and take real events.
 */
final class ShippedProfile {

    private static final StricterRule RULE = StricterRule.SHIPPED_PROFILES;

    private ShippedProfile() {}

    /** Refuses such a profile unless the program's arguments choose one. */
    static void check(CommandContext context, List<String> arguments) {
        check(context, arguments, () -> BuildDefaults.binds(RULE, context.folder()));
    }

    /** The same for a service in one file, which names its own defaults. */
    static void checkFile(CommandContext context, List<String> arguments, Path file) {
        check(
                context,
                arguments,
                () -> JavaFile.read(file).defaults().filter(RULE::binds).isPresent());
    }

    private static void check(
            CommandContext context, List<String> arguments, BooleanSupplier isBound) {
        var profile = Environment.of(context.folder(), context.environment()).profile();
        if (profile.isEmpty()
                || arguments.stream().anyMatch(it -> it.matches("--env(=.*)?"))
                || !isShipped(profile, context.folder())) {
            return;
        }
        var problem =
                "GDD_ENV=%1$s would run your working tree and its migrations with the database and secrets of %1$s; unset GDD_ENV, or if that is meant, add: --env %1$s"
                        .formatted(profile);
        if (isBound.getAsBoolean()) {
            throw Failure.usageError(problem);
        }
        context.terminal().warning(problem + RULE.note());
    }

    /** Packing one service leaves no file, so the usual names count too. */
    private static boolean isShipped(String profile, Path folder) {
        var homes = new ArrayList<>(List.of(folder));
        SystemFolder.around(folder)
                .ifPresent(system -> {
                    homes.add(system.root());
                    homes.addAll(system.modules());
                });
        return profile.matches("prod(uction)?|stag(e|ing)")
                || homes.stream().anyMatch(it -> hasFilesOf(profile, it));
    }

    private static boolean hasFilesOf(String profile, Path home) {
        return new Environment(home, profile).exists()
                || Files.exists(home.resolve(MachineSettings.keysFile(profile)));
    }
}
