package io.doudou.cli.upgrade;

import io.doudou.cli.edit.FileText;
import io.doudou.cli.project.Failure;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The build files of one project, with changes that are kept in memory. */
sealed interface BuildFiles permits MavenFiles, GradleFiles {

    /**
     * The versions of Doudou that the files name.
     *
     * @throws Failure for a version that is set in a way that cannot be changed safely
     */
    Set<String> versions();

    /** The values of {@code doudou.defaults} in the files. */
    Set<String> defaults();

    void setVersion(String version);

    /** Returns whether the compiler will get the value. */
    boolean setDefaults(String release);

    /** How the user passes the defaults to the compiler if {@link #setDefaults} cannot. */
    String defaultsStep(String release);

    /** The command that builds and tests the project. */
    String buildCommand();

    /** Removes the Maven repositories that are folders of a release, and returns their URLs. */
    default List<String> removeReleaseFolders() {
        return List.of();
    }

    /** The earlier versions that {@link #setVersion} has not reached. */
    List<Leftover> leftovers(String version);

    /** What else the user has to do. */
    default List<String> steps() {
        return List.of();
    }

    /** The files whose removal makes the build compile again after a change of its options. */
    default List<Path> buildStates() {
        return List.of();
    }

    /** The present content of each file. */
    Map<Path, FileText> files();

    /** The refusal of a variable whose change would also change another version. */
    static Failure sharedVersion(String position) {
        return new Failure(
                position + ": this has the version of Doudou and of something else",
                List.of("Give Doudou a property of its own."));
    }

    /** The refusal of a project that names no version of Doudou. */
    static Failure noVersion(Path root) {
        return new Failure(
                "the build files in " + root + " name no version of Doudou",
                List.of(
                        "If a parent or a platform outside this folder sets it, upgrade that"
                                + " one."));
    }
}
