package io.doudou.gossip.discovery;

import io.doudou.release.Release;

/**
 * Build information of a member's program, shown to operators; any part may be empty.
 *
 * @param runtime {@code java 25.0.3}, {@code go1.16.6}
 * @param framework the version of the framework
 * @param user who built the program
 * @param time when that was
 */
record Build(String runtime, String framework, String user, String time) {

    /** The prefix of {@code runtime} in Java programs. */
    static final String JAVA = "java ";

    static final Build UNKNOWN = new Build("", "", "", "");

    /** The build of this process, from the JVM and this library. */
    static Build current() {
        var runtime = JAVA + Runtime.version().feature() + "." + Runtime.version().interim();
        return new Build(runtime + "." + Runtime.version().update(), Release.CURRENT.id(), "", "");
    }

    /** A copy that takes less of the limited metadata. */
    Build withoutFramework() {
        return new Build(runtime, "", user, time);
    }
}
