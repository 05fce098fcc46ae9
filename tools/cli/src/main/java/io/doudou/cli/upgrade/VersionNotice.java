package io.doudou.cli.upgrade;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Repository;
import io.doudou.cli.shell.Terminal;

import java.nio.file.Path;

/**
 * Warns when a project has another release than the command. The project then runs with its own
 * release, which a user who has just installed a new one does not expect.
 */
public final class VersionNotice {

    private VersionNotice() {}

    /** Warns for each Maven project in or below a folder. */
    public static void print(Path folder, String own, Terminal terminal) {
        try {
            for (var project : Repository.in(folder).projects()) {
                for (var version : new MavenFiles(project.root()).versions()) {
                    if (!version.equals(own)) {
                        terminal.warning(notice(project.root(), version, own));
                    }
                }
            }
        } catch (Failure notUnderstood) {
            // The command itself reports a missing or broken POM.
        }
    }

    private static String notice(Path root, String version, String own) {
        return "%s uses Doudou %s, and this command is %s; %s"
                .formatted(
                        root.getFileName(),
                        version,
                        own,
                        Versions.isNewer(version, own)
                                ? "install the project's release"
                                : "to change the project, run: doudou upgrade");
    }
}
