package io.doudou.data;

import java.util.stream.Stream;

/** Finds the program's own line in a stack, for messages. */
final class CallSites {

    private static final String UNKNOWN = "an unknown place";

    private CallSites() {}

    static String caller() {
        return StackWalker.getInstance()
                .walk(frames ->
                        frames.filter(frame -> !isLibrary(frame.getClassName())).findFirst())
                .map(Object::toString)
                .orElse(UNKNOWN);
    }

    /** Whether the current thread runs any code of the program, if only a method reference. */
    static boolean hasCaller() {
        return StackWalker.getInstance(StackWalker.Option.SHOW_HIDDEN_FRAMES)
                .walk(frames -> frames.anyMatch(frame -> !isLibrary(frame.getClassName())));
    }

    static String in(StackTraceElement[] stack) {
        return Stream.of(stack)
                .filter(frame -> !isLibrary(frame.getClassName()))
                .findFirst()
                .map(Object::toString)
                .orElse(UNKNOWN);
    }

    private static boolean isLibrary(String name) {
        return Stream.of(
                        "io.doudou.data.",
                        "io.doudou.app.",
                        "io.doudou.broker.",
                        "io.doudou.work.",
                        "org.jooq.",
                        "org.springframework.",
                        "org.hibernate.",
                        "org.apache.ibatis.",
                        "org.jdbi.",
                        "com.zaxxer.",
                        "org.h2.",
                        "org.postgresql.",
                        "org.mariadb.",
                        "com.mysql.",
                        "org.sqlite.",
                        "sun.",
                        "java.",
                        "jdk.")
                .anyMatch(name::startsWith);
    }
}
