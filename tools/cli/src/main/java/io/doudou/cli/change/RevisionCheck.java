package io.doudou.cli.change;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Project;
import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Shell;
import io.doudou.contract.Contract;
import io.doudou.contract.Section;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Compares a built project with the contract files of a git revision. */
public record RevisionCheck(Project project, Shell shell, String revision) {

    public Report run() throws IOException {
        var report = new Report(revision);
        var commit =
                git("rev-parse", "--verify", "--end-of-options", revision + "^{commit}").strip();
        var before = new ArrayList<Section>();
        for (var path : git("ls-tree", "-r", "-z", "--name-only", commit).split("\0", -1)) {
            if (path.endsWith("src/main/resources/" + Contract.FILE)
                    && isOwn(project.root().resolve(path))) {
                before.addAll(read(commit, path).sections());
            }
        }
        if (before.isEmpty()) {
            report.unknown(revision, "has no released contract; doudou svc contract records one");
        }
        var after = new ArrayList<Section>();
        for (var module : project.modules()) {
            after.addAll(Contract.compiled(module.classes()).sections());
        }
        Sections.breaks(before, after)
                .forEach(
                        it ->
                                report.add(
                                        Verdict.BREAKS,
                                        "programs and data of " + revision,
                                        "use",
                                        it));
        return report;
    }

    /** The service's folder also covers modules that were renamed or removed since. */
    private boolean isOwn(Path file) {
        return file.startsWith(project.home())
                || project.modules().stream().anyMatch(it -> file.startsWith(it.resources()));
    }

    private Contract read(String commit, String path) {
        try {
            return Contract.parse(git("show", commit + ":./" + path));
        } catch (IllegalArgumentException damaged) {
            throw new Failure(
                    "%s of %s, %s".formatted(path, revision, damaged.getMessage()), damaged);
        }
    }

    private String git(String... arguments) {
        var result =
                shell.runWithInput(Program.in(project.root(), "git").with(List.of(arguments)), "");
        if (!result.succeeded()) {
            throw new Failure(
                    "git cannot read the revision '"
                            + revision
                            + "'; a shallow clone may have to fetch it",
                    result.errors().lines().toList());
        }
        return result.output();
    }
}
