package io.doudou.gateway.forward;

import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.dispatch.Target;
import io.doudou.http.socket.NodeAddress;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.text.HeaderNames;
import io.doudou.protocol.Head;

import java.net.URL;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Moves the redirects and cookies of a service below its prefix, of which it need not know.
 *
 * @param inner the beginning of its paths as the service sees them; often empty
 * @param outer the same place as the client sees it
 * @param target that the service was asked for
 */
record PrefixLinks(String inner, String outer, String target) {

    private static final String SET_COOKIE = "Set-Cookie";
    private static final List<String> HEADERS =
            List.of("Location", "Content-Location", "Refresh", SET_COOKIE);

    /** The delay of {@code Refresh}, scheme, authority, and the rest of a URL. */
    private static final Pattern URL =
            Pattern.compile("(?is)(\\d+\\s*;\\s*url=['\"]?|)(?:(https?:|)//([^/?#]*))?(.*)");

    private static final Pattern COOKIE_PATH =
            Pattern.compile("(?i)(;\\s*path\\s*=\\s*)(/[^;\\s]+)");

    /** Whether a request is for the prefix itself, where relative links would lead out of it. */
    static boolean lacksSlash(Head head, Destination to) {
        var mount = to.mount();
        return mount != null
                && mount.rewrites()
                && !to.prefix().isEmpty()
                && mount.basePath().isEmpty()
                && (head.method().equals("GET") || head.method().equals("HEAD"))
                && Target.of(head.target()).path().equals(to.prefix());
    }

    /** Whether a browser asks for a page. Other clients may not follow a redirect. */
    static boolean isNavigation(Head head) {
        var accepted = head.headers().get("Accept");
        return accepted != null && accepted.startsWith("text/html");
    }

    static Response redirectToSlash(String prefix, Head head) {
        var query = Target.of(head.target()).query();
        return Response.of(301).with("Location", prefix + (query.isEmpty() ? "/" : "/?" + query));
    }

    /** The headers of a response that its prefix changes, with their new values. */
    static Map<String, List<String>> changes(
            NodeResponse response, Request request, Destination to) {
        var mount = to.mount();
        if (mount == null || !mount.rewrites()) {
            return Map.of();
        }
        var changes = new HashMap<String, List<String>>();
        var headers = response.headers();
        for (var name : HEADERS) {
            if (headers.get(name) != null) {
                var links =
                        new PrefixLinks(
                                mount.basePath(), request.prefix() + to.prefix(), to.target());
                var host =
                        to.keepsHost() ? request.headers().first(HeaderNames.HOST).orElse("") : "";
                var values = headers.all(name);
                var moved =
                        values.stream()
                                .map(it ->
                                        name.equals(SET_COOKIE)
                                                ? links.cookie(it)
                                                : links.url(it, response.address(), host))
                                .toList();
                if (!moved.equals(values)) {
                    changes.put(name, moved);
                }
            }
        }
        return Collections.unmodifiableMap(changes);
    }

    /** The path {@code /} stays: it covers the prefix, and {@code __Host-} cookies need it. */
    String cookie(String header) {
        return COOKIE_PATH
                .matcher(header)
                .replaceAll(found ->
                        Matcher.quoteReplacement(
                                found.group(1) + moved(found.group(2)).orElse(found.group(2))));
    }

    /**
     * @param node the address of the service
     * @param host the client's name for the gateway, if the service takes it for its own; else
     *     empty
     */
    String url(String header, String node, String host) {
        var parts = URL.matcher(header);
        if (!parts.matches()) {
            return header;
        }
        var authority = parts.group(3);
        var rest = parts.group(4);
        if (authority == null) {
            return rest.startsWith("/") ? parts.group(1) + moved(rest).orElse(rest) : header;
        }
        var path = moved(rest.startsWith("/") ? rest : "/" + rest);
        if (authority.equalsIgnoreCase(host)) {
            return path.map(it -> header.substring(0, parts.start(4)) + it).orElse(header);
        }
        return isNode(parts.group(2), authority, NodeAddress.parse(node))
                ? path.map(it -> parts.group(1) + it).orElse(header)
                : header;
    }

    /**
     * A service that believes {@code X-Forwarded-Proto} has the client's scheme before its own
     * port.
     */
    private static boolean isNode(String scheme, String authority, NodeAddress node) {
        var hasPort = authority.endsWith(":" + node.port());
        var hasScheme = scheme.isEmpty() || scheme.equalsIgnoreCase("https:") == node.secure();
        return (authority.equalsIgnoreCase(node.authority()) && (hasPort || hasScheme))
                || authority.equalsIgnoreCase(node.authority() + ":" + node.port());
    }

    /** Empty for a path that the prefix does not publish. */
    private Optional<String> moved(String path) {
        if (hasPrefix(path)) {
            return Optional.of(path);
        }
        if (!isBelow(path, inner)) {
            return Optional.empty();
        }
        var moved = outer + path.substring(inner.length());
        // Browsers read what follows two slashes as a host.
        var namesHost = moved.length() > 1 && "/\\\t".indexOf(moved.charAt(1)) >= 0;
        return Optional.of(!moved.startsWith("/") ? "/" + moved : namesHost ? "/." + moved : moved);
    }

    /**
     * Whether the service has added the prefix itself. If its own paths begin like the prefix, it
     * is then there twice.
     */
    private boolean hasPrefix(String path) {
        return !outer.isEmpty() && isBelow(path, isBelow(target, outer) ? outer + outer : outer);
    }

    private static boolean isBelow(String path, String prefix) {
        return path.startsWith(prefix)
                && (path.length() == prefix.length()
                        || "/?#".indexOf(path.charAt(prefix.length())) >= 0);
    }
}
