package io.doudou.cli.project;

import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Shell;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Asks Maven for its local repository, which any of several files and variables may name. */
record MavenRepository(Shell shell, Map<String, String> environment, Path home) {

    private static final Pattern ANSWER = Pattern.compile("Using local repository at (.+)");

    /** The repository of the user of this process. */
    static MavenRepository ofUser() {
        var home = Path.of(System.getProperty("user.home"));
        return new MavenRepository(Shell.system(), System.getenv(), home);
    }

    /** Maven's answer; without a Maven that works, what the user's settings say. */
    LocalRepository find() {
        return ask().orElseGet(() -> LocalRepository.of(environment, home));
    }

    /** As {@link #find}, but spares the start of Maven if the settings lead to the release. */
    LocalRepository findWith(Installation release) {
        try {
            var named = LocalRepository.of(environment, home);
            return named.has(release) ? named : find();
        } catch (Failure unreadableSettings) {
            return find();
        }
    }

    /** With an unknown phase Maven prints its configuration, and fails before it runs a plugin. */
    private Optional<LocalRepository> ask() {
        var maven =
                Program.in(
                                Files.isDirectory(home) ? home : Path.of("."),
                                "mvn",
                                "--offline",
                                "--batch-mode",
                                "--non-recursive",
                                "-X",
                                "no-such-phase")
                        .with("MAVEN_OPTS", environment.getOrDefault("MAVEN_OPTS", ""));
        try {
            return shell.run(maven).lines().stream()
                    .flatMap(line -> ANSWER.matcher(line).results())
                    .map(answer -> new LocalRepository(Path.of(answer.group(1).strip())))
                    .findFirst();
        } catch (Shell.MissingProgram noMaven) {
            return Optional.empty();
        }
    }
}
