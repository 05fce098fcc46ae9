package io.doudou.openapi;

import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The files of one API description, each read once. A local file may refer to any other local file,
 * but not to a server. A downloaded file may refer to files on its own server or on the server that
 * the user named, but not to a local file. Not thread-safe.
 */
final class Documents {

    private static final int FILES_MAX = 10_000;

    /** Characters that are valid in schema names but not in a URI. */
    private static final Pattern ILLEGAL_IN_URI =
            Pattern.compile("[\\x00-\\x20\"<>\\\\^`{|}]|%(?!\\p{XDigit}{2})|#(?<=#.{0,999}#)");

    private final URI first;
    private final boolean hasFormerReading;
    private final Map<URI, Node> roots = new HashMap<>();

    /** The targets of the references in each file. */
    private final Map<URI, Map<String, Node>> targets = new HashMap<>();

    /** Files that could not be read, cached because many references may point to each. */
    private final Map<URI, DocumentProblem> unreadable = new HashMap<>();

    private Documents(URI first, boolean hasFormerReading) {
        this.hasFormerReading = hasFormerReading;
        this.first = first;
    }

    /**
     * Reads the first file.
     *
     * @param hasFormerReading see {@link DocumentSources.Detail#FORMER_READING}
     * @throws DocumentProblem if it cannot be read, or is neither JSON nor YAML
     */
    static Node read(URI address, boolean hasFormerReading) {
        var first = normalized(address);
        return new Documents(first, hasFormerReading).root(first);
    }

    boolean hasFormerReading() {
        return hasFormerReading;
    }

    /** Resolves a reference to its target. */
    Node target(Node from, String reference) {
        var ofFile = targets.computeIfAbsent(from.file(), _ -> new HashMap<>());
        var known = ofFile.get(reference);
        if (known == null) {
            known = find(from, reference);
            ofFile.put(reference, known);
        }
        return known;
    }

    private Node find(Node from, String reference) {
        var prefix = from.location() + ": the reference " + reference;
        URI resolved;
        URI file;
        try {
            resolved = address(from.file(), reference);
            file = normalized(URI.create(resolved.toString().replaceFirst("#.*", "")));
        } catch (IllegalArgumentException failure) {
            throw new DocumentProblem(prefix + " is not an address", failure);
        }
        if (!haveSameOrigin(file, from.file()) && !haveSameOrigin(file, first)) {
            throw new DocumentProblem(
                    prefix
                            + " is in a location that this document may not refer to; save that"
                            + " file beside this one");
        }
        var found =
                root(file).atPointer(resolved.getFragment() == null ? "" : resolved.getFragment());
        if (!found.exists()) {
            throw new DocumentProblem(prefix + " leads to nothing");
        }
        return found;
    }

    /**
     * Resolves a reference in a file to a URI.
     *
     * @throws IllegalArgumentException if the reference is not a valid URI
     */
    static URI address(URI file, String reference) {
        return file.resolve(
                ILLEGAL_IN_URI
                        .matcher(reference)
                        .replaceAll(found -> "%%%02X".formatted((int) found.group().charAt(0))));
    }

    /** Normalizes a URI, so that each file has only one. */
    private static URI normalized(URI file) {
        return "file".equals(file.getScheme())
                ? Path.of(file).normalize().toUri()
                : file.normalize();
    }

    private static boolean haveSameOrigin(URI one, URI other) {
        return Objects.equals(one.getScheme(), other.getScheme())
                && Objects.equals(one.getAuthority(), other.getAuthority());
    }

    /** The root node of a file, located at its URI after redirects. */
    private Node root(URI file) {
        var problem = unreadable.get(file);
        if (problem != null) {
            throw problem;
        }
        if (!roots.containsKey(file)) {
            if (roots.size() + unreadable.size() >= FILES_MAX) {
                throw new DocumentProblem("the description has more than " + FILES_MAX + " files");
            }
            try {
                load(file);
            } catch (DocumentProblem failure) {
                unreadable.put(file, failure);
                throw failure;
            }
        }
        return Objects.requireNonNull(roots.get(file));
    }

    private void load(URI file) {
        var content = Downloads.read(file);
        var address = content.address();
        var parsed = DocumentParser.read(name(address), content.bytes(), !hasFormerReading);
        var tree = hasFormerReading ? parsed : Spellings.normalized(parsed);
        boolean isFirst = roots.isEmpty();
        var root = roots.computeIfAbsent(address, _ -> new Node(this, address, tree));
        roots.put(file, root);
        if (isFirst) {
            var upgraded = new Node(this, address, Swagger2.upgraded(this, address, tree));
            roots.put(file, upgraded);
            roots.put(address, upgraded);
        }
    }

    /** The name of a file in messages. */
    static String name(URI file) {
        return "file".equals(file.getScheme())
                ? String.valueOf(Path.of(file).getFileName())
                : Downloads.withoutSecrets(file);
    }
}
