package io.doudou.gateway.forward;

import java.util.Arrays;

/**
 * Header names, compared without regard to case. Any punctuation counts as a hyphen, because
 * servers that map names to variables read {@code X_Real_IP} as {@code X-Real-IP}. Immutable.
 */
final class NameSet {

    /** The names by their first letter, because every header of every request is looked up. */
    private final String[][] byInitial = new String[32][0];

    /**
     * @param names in lower case; one that ends with a hyphen stands for all that begin so
     */
    NameSet(String... names) {
        for (var name : names) {
            var slot = slot(name);
            byInitial[slot] = Arrays.copyOf(byInitial[slot], byInitial[slot].length + 1);
            byInitial[slot][byInitial[slot].length - 1] = name;
        }
    }

    private static int slot(String name) {
        return name.isEmpty() ? 0 : name.charAt(0) & 31;
    }

    boolean has(String name) {
        for (var known : byInitial[slot(name)]) {
            var fits =
                    name.length() == known.length()
                            || (name.length() > known.length()
                                    && known.charAt(known.length() - 1) == '-');
            if (fits && beginsWith(name, known)) {
                return true;
            }
        }
        return false;
    }

    /** The name with a hyphen for any punctuation. */
    static String withHyphens(String name) {
        var usual = new StringBuilder();
        name.chars().forEach(c -> usual.appendCodePoint(Character.isLetterOrDigit(c) ? c : '-'));
        return usual.toString();
    }

    /** Whether a name is read as another, which is in lower case and has hyphens. */
    static boolean isSpelling(String name, String usual) {
        return name.length() == usual.length() && beginsWith(name, usual);
    }

    private static boolean beginsWith(String name, String known) {
        for (int i = 0; i < known.length(); i++) {
            var c = name.charAt(i);
            if ((Character.isLetterOrDigit(c) ? Character.toLowerCase(c) : '-')
                    != known.charAt(i)) {
                return false;
            }
        }
        return true;
    }
}
