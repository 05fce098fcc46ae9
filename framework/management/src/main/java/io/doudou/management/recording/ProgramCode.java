package io.doudou.management.recording;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.regex.Pattern;

/**
 * Tells the program's classes from those of libraries. They are in the organization's package, such
 * as {@code com.acme}, of a class that sets up the application or of an interface that it serves.
 * Thread-safe.
 */
final class ProgramCode {

    private static final int FRAMES_MAX = 256;
    private static final String APPLICATION = "io.doudou.app.Application";

    /** They set up applications for a program. */
    private static final List<String> INTERMEDIARIES =
            List.of("java.", "jdk.", "io.doudou.app.", "io.doudou.gateway.", "io.doudou.testkit.");

    /** A domain that many projects share and a project; or a domain; or a package without one. */
    private static final Pattern ORGANIZATION =
            Pattern.compile(
                    "(\\w+\\.(git\\w+|apache|eclipse|google|doudou|com?|org|ac|edu|gov)\\."
                            + "|(\\w\\w|com|org|net|edu|gov|dev)\\.)?[^.]+\\.");

    private final Set<String> packages = new CopyOnWriteArraySet<>();

    /** Adds the class that has called the application on this thread. */
    void addCaller() {
        StackWalker.getInstance()
                .walk(frames ->
                        frames.limit(FRAMES_MAX)
                                .map(StackWalker.StackFrame::getClassName)
                                .dropWhile(name -> !name.equals(APPLICATION))
                                .filter(name -> !startsWithAny(name, INTERMEDIARIES))
                                .findFirst())
                .ifPresent(this::add);
    }

    void add(String className) {
        var organization = ORGANIZATION.matcher(className);
        if (!startsWithAny(className, INTERMEDIARIES) && organization.lookingAt()) {
            packages.add(organization.group());
        }
    }

    boolean has(StackTraceElement frame) {
        var name = frame.getClassName();
        return name.indexOf('.') < 0 || startsWithAny(name, packages);
    }

    private static boolean startsWithAny(String name, Collection<String> prefixes) {
        for (var prefix : prefixes) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    /** The innermost line that the program's authors wrote; empty if there is none. */
    String line(StackTraceElement[] frames) {
        for (int i = 0; i < frames.length; i++) {
            var frame = frames[i];
            var isGenerated =
                    i > 0
                            && frames[i - 1]
                                    .getClassName()
                                    .equals("io.doudou.http.client.TypedClient")
                            && frame.getClassName().endsWith("Client");
            if (has(frame) && !isGenerated) {
                return Texts.cut(text(frame), 2 * Texts.NAME_CHARS_MAX);
            }
        }
        return "";
    }

    /** Without class loader and module. */
    static String text(StackTraceElement frame) {
        return new StackTraceElement(
                        frame.getClassName(),
                        frame.getMethodName(),
                        frame.getFileName(),
                        frame.getLineNumber())
                .toString();
    }
}
