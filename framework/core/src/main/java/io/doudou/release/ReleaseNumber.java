package io.doudou.release;

import java.util.Optional;
import java.util.regex.Pattern;

/** The three numbers with which each version of Doudou begins. */
public record ReleaseNumber(int major, int minor, int patch) implements Comparable<ReleaseNumber> {

    /** The first release. A project that does not name its defaults has these. */
    public static final ReleaseNumber FIRST = new ReleaseNumber(0, 1, 0);

    private static final Pattern VERSION =
            Pattern.compile("(\\d{1,9})\\.(\\d{1,9})(?:\\.(\\d{1,9}))?(?:-[\\w.-]+)?");

    /** The numbers of {@code 0.2}, {@code 0.2.0} or {@code 0.8.0-SNAPSHOT}; else empty. */
    public static Optional<ReleaseNumber> of(String version) {
        var match = VERSION.matcher(version);
        if (!match.matches()) {
            return Optional.empty();
        }
        return Optional.of(
                new ReleaseNumber(
                        Integer.parseInt(match.group(1)),
                        Integer.parseInt(match.group(2)),
                        match.group(3) == null ? 0 : Integer.parseInt(match.group(3))));
    }

    /** The numbers of the release that runs; empty if its jar was repacked without its stamp. */
    public static Optional<ReleaseNumber> current() {
        return of(Release.CURRENT.version());
    }

    public boolean isAfter(ReleaseNumber other) {
        return compareTo(other) > 0;
    }

    @Override
    public int compareTo(ReleaseNumber other) {
        if (major != other.major) {
            return Integer.compare(major, other.major);
        }
        return minor != other.minor
                ? Integer.compare(minor, other.minor)
                : Integer.compare(patch, other.patch);
    }

    @Override
    public String toString() {
        return major + "." + minor + "." + patch;
    }
}
