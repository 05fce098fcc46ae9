package io.doudou.gateway.routing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Recognizes the paths that are never forwarded under a prefix: management pages, and paths that
 * could leave the prefix.
 *
 * <p>The server behind a prefix is unknown, and servers read paths differently: some decode twice,
 * take a backslash or {@code %2F} for a slash, drop {@code ;parameters} and file extensions, or
 * ignore case. So a path is read in the most lenient way, and closed if that reading is.
 */
final class ClosedPaths {

    /** Closed as the first segment. Further down, {@code /patients/7/health} is a resource. */
    private static final Set<String> FIRST =
            Set.of("health", "healthz", "livez", "readyz", "metrics", "prometheus");

    /** Closed anywhere, because the service may have a root path of its own. */
    private static final Set<String> ANYWHERE = Set.of("go-doudou", "actuator");

    private static final Set<String> BELOW_DEBUG = Set.of("pprof", "vars");

    private static final List<String> GRPC_SERVICES =
            List.of("grpc.reflection.", "grpc.health.", "grpc.channelz.");

    /** Servers skip it, but a filter that compares paths does not. */
    private static final Pattern EMPTY_SEGMENT = Pattern.compile("/(;[^/]*+)?/");

    private static final int DECODINGS_MAX = 3;

    private ClosedPaths() {}

    /** Whether a path, still encoded and without its query, must not be forwarded. */
    static boolean isClosed(String path) {
        if (isPlain(path) && !hasClosedWord(path)) {
            return false;
        }
        var segments = new ArrayList<>(segments(path));
        if (isAmbiguous(path, segments)) {
            return true;
        }
        segments.removeIf(String::isEmpty);
        for (int i = 0; i < segments.size(); i++) {
            var segment = segments.get(i);
            var name = before(segment, ".");
            if (ANYWHERE.contains(name)
                    || (i == 0 && FIRST.contains(name))
                    || (i > 0 && segments.get(i - 1).equals("debug") && BELOW_DEBUG.contains(name))
                    || GRPC_SERVICES.stream().anyMatch(segment::startsWith)) {
                return true;
            }
        }
        return false;
    }

    /** Whether a server may take a path for a prefix, or for one below it. */
    static boolean mayBeBelow(String path, String prefix) {
        return (lenient(path) + "/").startsWith(lenient(prefix) + "/");
    }

    private static String lenient(String path) {
        return isPlain(path)
                ? path
                : "/"
                        + String.join(
                                "/", segments(path).stream().filter(it -> !it.isEmpty()).toList());
    }

    /** Whether all servers read the path alike, as they do most paths. */
    private static boolean isPlain(String path) {
        for (int i = 0; i < path.length(); i++) {
            var c = path.charAt(i);
            if ((c < 'a' || c > 'z') && (c < '0' || c > '9') && "/-_".indexOf(c) < 0) {
                return false;
            }
        }
        return !path.contains("//");
    }

    private static boolean hasClosedWord(String plainPath) {
        for (var segment : plainPath.split("/", -1)) {
            if (FIRST.contains(segment)
                    || ANYWHERE.contains(segment)
                    || BELOW_DEBUG.contains(segment)) {
                return true;
            }
        }
        return false;
    }

    /** Whether a server may take the path for one outside of its first segments. */
    static boolean isAmbiguous(String path) {
        return isAmbiguous(path, segments(path));
    }

    private static boolean isAmbiguous(String path, List<String> segments) {
        return EMPTY_SEGMENT.matcher(path).find()
                || segments.stream().anyMatch(it -> !it.isEmpty() && it.replace(".", "").isEmpty());
    }

    /** The segments in the most lenient reading; one of dots if the encoding has no end. */
    private static List<String> segments(String path) {
        var text = path;
        for (int i = 0; i <= DECODINGS_MAX; i++) {
            var decoded = decoded(text);
            if (decoded.equals(text)) {
                return split(text.toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT));
            }
            text = decoded;
        }
        return List.of("..");
    }

    private static List<String> split(String text) {
        var segments = new ArrayList<String>();
        for (var segment : text.replace('\\', '/').split("/", -1)) {
            var kept = new StringBuilder();
            before(segment, ";?#\0").chars().filter(c -> c > ' ').forEach(kept::appendCodePoint);
            segments.add(kept.toString());
        }
        return segments;
    }

    /** Decodes what can be decoded, and replaces look-alikes such as a full-width full stop. */
    private static String decoded(String text) {
        if (text.chars().allMatch(c -> c != '%' && c < 0x80)) {
            return text;
        }
        var bytes = text.getBytes(UTF_8);
        var out = new ByteArrayOutputStream(bytes.length);
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] == '%' && isHex(bytes, i + 1) && isHex(bytes, i + 2)) {
                out.write(
                        HexFormat.fromHexDigit(bytes[i + 1]) << 4
                                | HexFormat.fromHexDigit(bytes[i + 2]));
                i += 2;
            } else {
                out.write(bytes[i]);
            }
        }
        return Normalizer.normalize(out.toString(UTF_8), Normalizer.Form.NFKC);
    }

    private static boolean isHex(byte[] bytes, int at) {
        return at < bytes.length && HexFormat.isHexDigit(bytes[at]);
    }

    private static String before(String text, String stops) {
        for (int i = 0; i < text.length(); i++) {
            if (stops.indexOf(text.charAt(i)) >= 0) {
                return text.substring(0, i);
            }
        }
        return text;
    }
}
