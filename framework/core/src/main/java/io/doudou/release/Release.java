package io.doudou.release;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/**
 * One build of Doudou.
 *
 * @param version its version in Maven repositories
 * @param commit the commit that it was built from; empty after a plain Maven build
 */
public record Release(String version, String commit) {

    /** The file in each of Doudou's jars that names the build. */
    static final String STAMP = "META-INF/doudou/release.properties";

    private static final String UNKNOWN = "unknown";

    /** The build that this class belongs to. */
    public static final Release CURRENT = read(Release.class.getResourceAsStream("/" + STAMP));

    /** Reads and closes a stamp, or Maven's {@code pom.properties}. */
    static Release read(@Nullable InputStream file) {
        var properties = new Properties();
        try (file) {
            if (file != null) {
                properties.load(file);
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        var commit = properties.getProperty("commit", UNKNOWN);
        return new Release(
                properties.getProperty("version", UNKNOWN), commit.equals(UNKNOWN) ? "" : commit);
    }

    /** Version and commit as one word, for tables and metadata: {@code 0.2.0+1a2b3c4d}. */
    public String id() {
        return commit.isEmpty() || version.endsWith(commit) ? version : version + "+" + commit;
    }

    /** The modules of a snapshot are built one at a time, so their commits may differ. */
    boolean isSameRelease(Release other) {
        return version.equals(other.version)
                && (commit.equals(other.commit)
                        || commit.isEmpty()
                        || other.commit.isEmpty()
                        || version.endsWith("-SNAPSHOT"));
    }

    /** Version and commit for sentences: {@code 0.2.0 (commit 1a2b3c4d)}. */
    @Override
    public String toString() {
        return commit.isEmpty() ? version : version + " (commit " + commit + ")";
    }
}
