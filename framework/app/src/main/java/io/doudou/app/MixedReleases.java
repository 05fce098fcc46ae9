package io.doudou.app;

import io.doudou.release.ReleaseCheck;

import java.util.Optional;

/** Finds jars of several releases, even if {@code doudou-core} is too old to do so. */
final class MixedReleases {

    private MixedReleases() {}

    /** The reason why the program must not start; empty if all jars are of one release. */
    static Optional<String> conflict() {
        try {
            return ReleaseCheck.conflict();
        } catch (NoClassDefFoundError olderCore) {
            return Optional.of(
                    "the class path has jars of different releases of Doudou: doudou-core is of"
                            + " 0.1.0, and doudou-app is newer. Give all dependencies of the group"
                            + " io.doudou one version, and delete old jars from the program's"
                            + " folder");
        }
    }
}
