package io.doudou.cli.upgrade;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.GradleFolder;
import io.doudou.cli.project.Repository;
import io.doudou.cli.shell.Terminal;

import java.nio.file.Path;

/**
 * Warns when a project has another release than the command. The project then runs with its own
 * release, which a user who has just installed a new one does not expect.
 */
public final class VersionNotice {

    private VersionNotice() {}

    /** Warns for each project in or below a folder. */
    public static void print(Path folder, String own, Terminal terminal) {
        try {
            Repository.gradleFolders(folder).stream()
                    .map(GradleFolder::root)
                    .distinct()
                    .forEach(root -> print(root, new GradleFiles(root), own, terminal));
        } catch (Failure notUnderstood) {
            // A script may compute the version.
        }
        try {
            for (var project : Repository.in(folder).projects()) {
                print(project.root(), new MavenFiles(project.root()), own, terminal);
            }
        } catch (Failure notUnderstood) {
            // The command itself reports a missing or broken POM.
        }
    }

    private static void print(Path root, BuildFiles files, String own, Terminal terminal) {
        for (var version : files.versions()) {
            if (!version.equals(own)) {
                terminal.warning(notice(root, version, own));
            }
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
