package io.doudou.cli.table;

import io.doudou.cli.project.Project;
import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Shell;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The migration files that the current branch has ever had. A deployed database may have run any of
 * them, even one that was reverted since.
 */
public final class CommittedMigrations {

    private static final List<String> LOG =
            List.of(
                    "log",
                    "--format=%h",
                    "--name-only",
                    "--relative",
                    "--diff-filter=AM",
                    "--no-renames",
                    "--no-show-signature",
                    "--");

    private CommittedMigrations() {}

    /**
     * Each file with the last commit that has written it; none without git or a repository.
     *
     * @param root an existing folder above the resources
     */
    public static Map<Path, String> of(Path root, Path resources, Shell shell) {
        var files = new LinkedHashMap<Path, String>();
        var commit = "";
        for (var line : log(root, resources.resolve("db/migration"), shell)) {
            if (line.matches("\\p{XDigit}+")) {
                commit = line;
            } else if (line.contains("/") && !line.startsWith("\"")) {
                files.putIfAbsent(root.resolve(line), commit);
            }
        }
        return files;
    }

    private static List<String> log(Path root, Path folder, Shell shell) {
        var git = Program.in(root, "git", "-c", "core.quotePath=false").with(LOG);
        try {
            var outcome = shell.run(git.with(List.of(Project.relativePath(root, folder))));
            return outcome.succeeded() ? outcome.lines() : List.of();
        } catch (Shell.MissingProgram noGit) {
            return List.of();
        }
    }
}
