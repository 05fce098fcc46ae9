package io.doudou.http;

import io.doudou.fault.Fault;

import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Finds a mistyped member of a partial update, whose caller would be told that all is well. Other
 * unknown members pass, because clients send back what they have read.
 *
 * @param changes the names of the record's {@code Change} components
 * @param others those of its other components
 */
record PartialUpdate(List<String> changes, List<String> others) {

    /** Shorter names are too often alike. */
    private static final int NAME_CHARS_MIN = 4;

    /**
     * @param refuses false if earlier defaults allow a mistyped member
     */
    void check(Collection<?> members, boolean refuses) {
        var problem = problem(members.stream().map(String::valueOf).toList()).orElse(null);
        if (problem == null) {
            return;
        }
        if (refuses) {
            throw new Fault(400, "body.malformed", problem);
        }
        System.getLogger(Input.class.getName())
                .log(Level.WARNING, problem + " (a 400 from doudou.defaults 0.6.0 on)");
    }

    private Optional<String> problem(List<String> sent) {
        var unknown = sent.stream().filter(it -> !has(changes, it) && !has(others, it)).toList();
        if (unknown.isEmpty()) {
            return Optional.empty();
        }
        var absent = changes.stream().filter(it -> !has(sent, it)).toList();
        if (absent.size() == changes.size()) {
            return Optional.of(
                    "The body would change nothing, because it has none of the members %s."
                            .formatted(String.join(", ", changes)));
        }
        return absent.stream()
                .filter(name -> unknown.stream().anyMatch(it -> isSlip(it, name)))
                .findFirst()
                .map(name -> "The body has an unknown member that seems to mean " + name + ".");
    }

    private static boolean has(List<String> names, String name) {
        return names.stream().anyMatch(name::equalsIgnoreCase);
    }

    /** The same letters in another order, or with one more or less. */
    private static boolean isSlip(String written, String meant) {
        if (meant.length() < NAME_CHARS_MIN || Math.abs(written.length() - meant.length()) > 1) {
            return false;
        }
        boolean isLonger = written.length() > meant.length();
        var rest = new StringBuilder((isLonger ? written : meant).toLowerCase(Locale.ROOT));
        var shorter = (isLonger ? meant : written).toLowerCase(Locale.ROOT);
        for (int i = 0; i < shorter.length(); i++) {
            int at = rest.indexOf(shorter.substring(i, i + 1));
            if (at < 0) {
                return false;
            }
            rest.deleteCharAt(at);
        }
        return true;
    }
}
