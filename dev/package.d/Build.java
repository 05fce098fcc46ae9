import java.nio.file.Path;
import java.time.Instant;

/**
 * One build of a release, and the places in its work folder.
 *
 * @param date of the commit, which every file in the zip gets
 */
record Build(Path work, String version, String commit, Instant date) {

    /** A file in the copy of the commit, which Maven builds. */
    Path source(String file) {
        return work.resolve("source").resolve(file);
    }

    /** A file of the Maven project that describes the contents of the zip. */
    Path contents(String file) {
        return source("dev/package.d/contents").resolve(file);
    }

    /** The local Maven repository of this build. */
    Path repository() {
        return work.resolve("repository");
    }

    /** The folder that becomes the zip. */
    Path release() {
        return work.resolve("doudou-" + version);
    }

    /** A file in the folder that becomes the zip. */
    Path release(String file) {
        return release().resolve(file);
    }

    /** A module of Doudou with the version of this build. */
    Artifact module(String name) {
        return new Artifact(Artifact.DOUDOU, name, version);
    }
}
