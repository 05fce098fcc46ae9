package io.doudou.cli.finding;

import java.util.List;

/**
 * One case of a {@link Hazard}.
 *
 * @param subject the topic or job that it is about; empty if it is about the whole program
 * @param harm what can be lost or exposed
 * @param remedy the line that helps
 */
record Finding(Hazard hazard, String subject, String harm, String remedy) {

    private static final int NAMED_MAX = 3;

    /** The name by which a user accepts it, such as {@code no-queue:orders.placed}. */
    String name() {
        return subject.isEmpty()
                ? hazard.label()
                : hazard.label() + ":" + subject.replaceAll("[\\s,#]+", "-");
    }

    /** A list that fits into a line: {@code a, b, c and 2 more}. */
    static String few(List<String> names) {
        var first = String.join(", ", names.subList(0, Math.min(NAMED_MAX, names.size())));
        return names.size() > NAMED_MAX
                ? first + " and " + (names.size() - NAMED_MAX) + " more"
                : first;
    }
}
