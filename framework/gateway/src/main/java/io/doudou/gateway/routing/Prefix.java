package io.doudou.gateway.routing;

import io.doudou.http.socket.NodeAddress;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A path under which the operator publishes a whole service.
 *
 * @param path without a slash at the end; empty for all paths that nothing else takes
 * @param service its name in the registry; for a fixed address, its host, port and path
 * @param address empty if it is found by its name
 * @param words those after the target
 */
record Prefix(String path, String service, String address, Set<Prefix.Word> words) {

    /** The options of a prefix. */
    enum Word {
        /** The service gets the path with the prefix. */
        KEEP,
        /** A Doudou service serves its methods without {@code @Public}, too. */
        ALL,
        /** The requests from one address go to one node. */
        STICKY,
        /** Redirects and cookies stay as they are, and no slash is added. */
        VERBATIM
    }

    private static final int PATH_CHARS_MAX = 200;

    private static final Pattern ENTRY =
            Pattern.compile("(/[A-Za-z0-9._~/-]*)\\s*=\\s*(\\S+)(\\s.*)?");

    /**
     * Reads the value of {@link RoutingOptions#PREFIXES}; the longest prefix comes first.
     *
     * @throws IllegalArgumentException naming the entry that is wrong
     */
    static List<Prefix> parse(String setting) {
        var prefixes = new ArrayList<Prefix>();
        for (var entry : RoutingSettings.entries(setting)) {
            var prefix = of(entry);
            if (prefixes.stream().anyMatch(other -> other.path.equals(prefix.path))) {
                throw wrong(entry, "an earlier entry has the same prefix");
            }
            prefixes.add(prefix);
        }
        prefixes.sort(Comparator.comparingInt(prefix -> -prefix.path.length()));
        return List.copyOf(prefixes);
    }

    private static Prefix of(String entry) {
        var parts = ENTRY.matcher(entry);
        if (!parts.matches() || parts.group(1).length() > PATH_CHARS_MAX) {
            throw wrong(
                    entry, "write /pay=payments, /pay=http://10.0.0.5:8080 or /pay=payments keep");
        }
        var words = parts.group(3) == null ? Set.<Word>of() : words(entry, parts.group(3));
        var written = parts.group(1);
        if (ClosedPaths.isAmbiguous(written)
                || RouteTable.isManagement(written)
                || (words.contains(Word.KEEP) && ClosedPaths.isClosed(written))) {
            throw wrong(entry, "the gateway never forwards that path; choose another prefix");
        }
        var path = written.endsWith("/") ? written.substring(0, written.length() - 1) : written;
        var target = parts.group(2);
        if (!target.contains(":")) {
            return new Prefix(path, target, "", words);
        }
        try {
            var address = NodeAddress.parse(target);
            return new Prefix(
                    path, address.authority() + address.root(), address.toString(), words);
        } catch (IllegalArgumentException notHttp) {
            throw wrong(entry, "an address must look like http://host:port/path");
        }
    }

    private static Set<Word> words(String entry, String text) {
        try {
            return Stream.of(text.strip().split("\\s+"))
                    .map(word -> Word.valueOf(word.toUpperCase(Locale.ROOT)))
                    .collect(Collectors.toUnmodifiableSet());
        } catch (IllegalArgumentException unknown) {
            throw wrong(
                    entry, "only the words keep, all, sticky and verbatim may follow the target");
        }
    }

    private static IllegalArgumentException wrong(String entry, String advice) {
        return RoutingSettings.invalidEntry(RoutingOptions.PREFIXES, entry, advice);
    }

    boolean isKept() {
        return has(Word.KEEP);
    }

    boolean has(Word word) {
        return words.contains(word);
    }

    boolean isCatchAll() {
        return path.isEmpty();
    }

    /** Whether this prefix is below another that leads to the same service, or host and port. */
    boolean isPartOf(Prefix outer) {
        return path.length() > outer.path.length()
                && outer.covers(path)
                && server().equals(outer.server());
    }

    private String server() {
        var slash = service.indexOf('/');
        return slash < 0 ? service : service.substring(0, slash);
    }

    /** Whether a path is this prefix or below it, exactly as it is spelled. */
    boolean covers(String other) {
        return other.startsWith(path)
                && (other.length() == path.length() || other.charAt(path.length()) == '/');
    }
}
