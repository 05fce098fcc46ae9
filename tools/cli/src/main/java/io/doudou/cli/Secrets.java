package io.doudou.cli;

import io.doudou.cli.project.Failure;
import io.doudou.option.Option;
import io.doudou.option.Settings;

/** Reads a secret as a service does: from {@code NAME}, or from the file in {@code NAME_FILE}. */
final class Secrets {

    private Secrets() {}

    static String of(String name, Settings settings) {
        return Failure.ifInvalid(() -> settings.get(Option.text(name, "").secret()));
    }

    /** Ignores {@code .env}. */
    static String ofEnvironment(String name, CommandContext context) {
        var environment = context.environment();
        return environment.getOrDefault(name + "_FILE", "").isBlank()
                ? environment.getOrDefault(name, "")
                : of(name, Settings.read(new String[0], environment, context.folder()));
    }
}
