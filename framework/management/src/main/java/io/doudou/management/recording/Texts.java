package io.doudou.management.recording;

import io.doudou.call.CallScope;

import java.util.regex.Pattern;

/** Limits the length of recorded text, and removes the secret parts of URLs from it. */
final class Texts {

    static final int NAME_CHARS_MAX = 128;

    private static final Pattern USER_INFO = Pattern.compile("://[^\\s/]*@");
    private static final Pattern QUERY =
            Pattern.compile("((?:://|\\bjdbc:)[^\\s?;]*+[?;])[^\\s]++");

    /** A name and what follows it, in {@code name=value} or {@code "name": "value"}. */
    private static final Pattern NAME = Pattern.compile("(?<![\\w-])([\\w-]++)(?:=|\" ?: ?)");

    private static final Pattern VALUE =
            Pattern.compile("\"[^\"]*+\"?|'[^']*+'?|(?:Bearer |Basic )?\\S*+");

    /** Text is read this far beyond its limit, so that the cut hides no part of a URL. */
    private static final int OVERLAP = 512;

    private Texts() {}

    static String name(String text) {
        return cut(text, NAME_CHARS_MAX);
    }

    static String cut(String text, int charsMax) {
        if (text.length() <= charsMax) {
            return text;
        }
        int end = charsMax - 3;
        return text.substring(0, Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end)
                + "...";
    }

    /**
     * A message without named credentials, and without the user info and the parameters of its
     * URLs.
     */
    static String message(String text, int charsMax) {
        var start = cut(text, charsMax + OVERLAP);
        if (start.contains("://") || start.contains("jdbc:")) {
            start = QUERY.matcher(USER_INFO.matcher(start).replaceAll("://")).replaceAll("$1...");
        }
        return cut(withoutCredentials(start), charsMax);
    }

    /** A record's {@code toString} writes its password like any other component. */
    private static String withoutCredentials(String text) {
        if (text.indexOf('=') < 0 && text.indexOf('"') < 0) {
            return text;
        }
        var kept = new StringBuilder();
        int from = 0;
        for (var name = NAME.matcher(text); name.find(); ) {
            if (name.start() >= from && CallScope.isCredential(name.group(1))) {
                var value = VALUE.matcher(text).region(name.end(), text.length());
                kept.append(text, from, name.end()).append("***");
                from = value.lookingAt() ? value.end() : text.length();
            }
        }
        return kept.append(text, from, text.length()).toString();
    }

    /** The scheme, host and port of an address, whose path may be a secret too. */
    static String origin(String address) {
        int start = address.contains("://") ? address.indexOf("://") + 3 : 0;
        var rest = address.substring(start).split("[/?#]", 2)[0];
        return name(address.substring(0, start) + rest.substring(rest.lastIndexOf('@') + 1));
    }

    /** The most memory that a string takes. */
    static int bytes(String text) {
        return text.isEmpty() ? 0 : 48 + 2 * text.length();
    }
}
