package io.doudou.cli.pack;

import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Shell;

import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;

/**
 * The current Git commit of a project.
 *
 * @param revision its hash, with {@code -dirty} when tracked files differ from it
 * @param time the commit time
 */
public record Commit(String revision, Instant time) {

    /** For a project without history, so that its image is reproducible as well. */
    private static final Commit NONE = new Commit("", Instant.EPOCH);

    /** The commit of a folder; one without a revision when there is none, or no Git. */
    public static Commit of(Path folder, Shell shell) {
        if (shell.find("git").isEmpty()) {
            return NONE;
        }
        var last = shell.run(Program.in(folder, "git", "log", "-1", "--format=%H %cI"));
        if (!last.succeeded() || last.lines().isEmpty()) {
            return NONE;
        }
        var parts = last.lines().getLast().split(" ");
        var time = OffsetDateTime.parse(parts[1]).toInstant();
        return new Commit(parts[0] + (isChanged(folder, shell) ? "-dirty" : ""), time);
    }

    /** Ignores the Kubernetes files, which every push changes and the image does not contain. */
    private static boolean isChanged(Path folder, Shell shell) {
        var difference =
                Program.in(folder, "git", "diff", "--quiet", "HEAD", "--", ".")
                        .with(List.of(":!*_deployment.yaml", ":!*_statefulset.yaml", ":!deploy"));
        return !shell.run(difference).succeeded();
    }
}
