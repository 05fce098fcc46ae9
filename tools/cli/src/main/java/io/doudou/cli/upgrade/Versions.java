package io.doudou.cli.upgrade;

import io.doudou.cli.project.Failure;
import io.doudou.release.ReleaseNumber;

import java.util.Optional;
import java.util.regex.Pattern;

/** The order of Doudou's versions. */
final class Versions {

    /** A release, a build before it ({@code -alpha-COUNT-gHASH}), or one after it. */
    private static final Pattern BUILD =
            Pattern.compile("[\\d.]+(?:-(alpha-)?(\\d{1,9})-g\\p{XDigit}+)?");

    private Versions() {}

    /**
     * The numbers of a version.
     *
     * @throws Failure for a range or any other text
     */
    static ReleaseNumber number(String version) {
        return ReleaseNumber.of(version)
                .orElseThrow(() ->
                        new Failure(
                                "'%s' is not a version of Doudou; write one such as 0.1.0"
                                        .formatted(version)));
    }

    /**
     * Whether a version is known to be newer than another. A snapshot has no place in its release.
     */
    static boolean isNewer(String version, String other) {
        int byNumber = number(version).compareTo(number(other));
        if (byNumber != 0) {
            return byNumber > 0;
        }
        var place = place(version);
        return place.isPresent() && place(other).filter(it -> place.get() > it).isPresent();
    }

    /** Whether a text is a version that an upgrade to another one should replace. */
    static boolean isEarlier(String text, String version) {
        return ReleaseNumber.of(text).isPresent()
                && !text.equals(version)
                && !isNewer(text, version);
    }

    /**
     * Whether an upgrade brings a change; false if that names no version. A snapshot may lack any
     * change of its release, and a build before a release may have any.
     */
    static boolean passes(String change, String from, String to) {
        if (ReleaseNumber.of(change).isEmpty() || from.equals(to)) {
            return false;
        }
        var isOfThatRelease = change.equals(number(to).toString());
        if (isNewer(change, to) && !isOfThatRelease) {
            return false;
        }
        return !withoutCount(from).equals(withoutCount(change)) && !isNewer(from, change);
    }

    /** A shallow clone gives the same commit another count. */
    private static String withoutCount(String version) {
        return version.replaceFirst("-\\d+-g", "-g");
    }

    private static Optional<Long> place(String version) {
        var build = BUILD.matcher(version);
        if (!build.matches()) {
            return Optional.empty();
        }
        long count = build.group(2) == null ? 0 : Long.parseLong(build.group(2));
        return Optional.of(build.group(1) == null ? count : Integer.MIN_VALUE + count);
    }
}
