package io.doudou.cli;

import io.doudou.call.CallScope;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Identifies the OpenAPI document that a source was generated from, by the source's first line.
 * That line does not depend on the machine, or on credentials in well-known query parameters.
 *
 * @param name the document's name in that line
 * @param formerName its name in sources that earlier versions generated
 */
record DocumentOrigin(String name, String formerName) {

    private static final String HEADER_PREFIX = "// Written by \"doudou svc http client\" from ";

    /** Further parameters with credentials, such as those of cloud providers' signed URLs. */
    private static final Pattern CREDENTIAL =
            Pattern.compile(
                    "(?i)([^=]*(key|token|secret|passw|auth|credential|signature|session|expires)[^=]*"
                        + "|x-(amz|goog)-[^=]*|code|policy|sig|se|st)(=.*)?");

    DocumentOrigin {
        name = printable(name);
        formerName = printable(formerName);
    }

    /** A file of the project, by its path from the root. */
    static DocumentOrigin inProject(String path) {
        return new DocumentOrigin(path, path);
    }

    /**
     * A file outside the project, by name and title, because its folder differs between machines.
     */
    static DocumentOrigin outside(Path file, String title) {
        var name = String.valueOf(file.getFileName());
        return new DocumentOrigin(title.isBlank() ? name : name + " (" + title.strip() + ")", name);
    }

    /**
     * A document at a URL. The query may be all that tells two documents apart, and may hold
     * secrets under any name, so known credentials are dropped and the rest is hashed.
     */
    static DocumentOrigin ofAddress(String address) {
        var plain = withoutQuery(address);
        int query = address.indexOf('?');
        if (query < 0) {
            return new DocumentOrigin(plain, plain);
        }
        var whole = address.substring(query + 1);
        var rest =
                Arrays.stream(whole.split("&", -1))
                        .filter(CREDENTIAL.asMatchPredicate().negate())
                        .filter(pair -> !CallScope.isCredential(pair.split("=", 2)[0]))
                        .collect(Collectors.joining("&"));
        return new DocumentOrigin(
                plain + "?" + (rest.isEmpty() ? "" : hash(rest)), plain + "?" + hash(whole));
    }

    /** An address without its query and its password. */
    static String withoutQuery(String address) {
        return address.replaceFirst("\\?.*", "").replaceFirst("//[^/@]*@", "//");
    }

    /** The name of the document in the first line of a source; empty for a hand-written source. */
    static Optional<String> nameIn(String source) {
        return source.lines()
                .findFirst()
                .filter(line -> line.startsWith(HEADER_PREFIX))
                .map(line -> line.substring(HEADER_PREFIX.length()));
    }

    String firstLine() {
        return HEADER_PREFIX + name + "\n";
    }

    /** Whether a name from a first line means this document. */
    boolean hasName(String other) {
        return other.equals(name) || other.equals(formerName);
    }

    private static String hash(String query) {
        return Integer.toHexString(("?" + query).hashCode());
    }

    /** A line break, or a Unicode escape of one, would end the comment. */
    private static String printable(String name) {
        return name.replaceAll("[\\p{Cntrl}\\\\]", "?");
    }
}
