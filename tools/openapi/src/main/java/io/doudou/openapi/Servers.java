package io.doudou.openapi;

import io.doudou.openapi.Method.Annotation;
import io.doudou.openapi.Operations.Operation;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The main server of a document, and the servers of single paths and operations. Not thread-safe.
 */
final class Servers {

    /** Splits a server URL into address and path; a remaining {@code {variable}} does not match. */
    private static final Pattern SERVER = Pattern.compile("([a-zA-Z]+://[^/{}]+)?(/[^?#{}]*)?");

    /** Common beginnings of host names, which do not tell servers apart. */
    private static final Set<String> COMMON_HOST_WORDS = Set.of("www", "api");

    private static final String NO_ADDRESS = "is ignored: it is not an address";

    private final Node root;
    private final Omissions omissions;
    private final ServerLocation main;
    private final Map<String, String> names = new LinkedHashMap<>();

    /** Server names in use; {@code login} is reserved, as {@code *_LOGIN} holds credentials. */
    private final Set<String> taken = new HashSet<>(Set.of("login"));

    /**
     * The location of a server.
     *
     * @param address without a path; empty if the document names no host
     * @param path without a trailing slash
     */
    record ServerLocation(String address, String path) {}

    Servers(Node root, Omissions omissions) {
        this.root = root;
        this.omissions = omissions;
        var first = first();
        var location = first.flatMap(this::location);
        if (first.isPresent() && location.isEmpty()) {
            omissions.add(first.get(), NO_ADDRESS);
        }
        this.main = location.orElse(new ServerLocation("", ""));
    }

    /** The main server; some documents name it only at each operation. */
    private Optional<Node> first() {
        var own = root.at("servers").items();
        if (!own.isEmpty()) {
            return Optional.of(own.getFirst());
        }
        var all =
                root.at("paths")
                        .resolvedMembers()
                        .flatMap(Servers::ofOperations)
                        .map(Node::items)
                        .toList();
        return all.isEmpty() || all.contains(List.<Node>of())
                ? Optional.empty()
                : Optional.of(all.getFirst().getFirst());
    }

    private static Stream<Node> ofOperations(Node path) {
        return path.resolvedMembers()
                .filter(each -> each.at("responses").exists())
                .map(each -> nearest(path, each));
    }

    /** The servers of an operation, or those of its path. */
    private static Node nearest(Node path, Node operation) {
        var own = operation.at("servers");
        return own.items().isEmpty() ? path.at("servers") : own;
    }

    ServerLocation main() {
        return main;
    }

    /** The addresses of the other servers, by their names in {@code Server} annotations. */
    Map<String, String> others() {
        var others = new LinkedHashMap<String, String>();
        names.forEach((address, name) -> others.put(name, address));
        return others;
    }

    /** The {@code Server} annotation of an operation that does not use the main server. */
    Optional<Annotation> of(Operation operation) {
        var servers = nearest(operation.item(), operation.node());
        if (servers.items().isEmpty()) {
            return Optional.empty();
        }
        reportSeveral(servers);
        var location = location(servers.items().getFirst());
        if (location.isEmpty()) {
            omissions.add(servers, NO_ADDRESS);
        }
        return location.filter(each -> !each.equals(main)).flatMap(this::annotation);
    }

    /** Reports that only the first of several servers is used. */
    void reportSeveral(Node servers) {
        if (servers.items().size() > 1) {
            omissions.add(
                    servers,
                    "has several addresses: the path is that of the first, and a setting chooses"
                            + " the server");
        }
    }

    private Optional<Annotation> annotation(ServerLocation location) {
        boolean isMainServer =
                location.address().isEmpty() || location.address().equals(main.address());
        var name = isMainServer ? "" : names.computeIfAbsent(location.address(), this::name);
        if (location.path().equals(main.path())) {
            return name.isEmpty() ? Optional.empty() : Optional.of(new Annotation("Server", name));
        }
        var path = "path = " + SourceFile.quoted(location.path().isEmpty() ? "/" : location.path());
        var value = name.isEmpty() ? "" : "value = " + SourceFile.quoted(name) + ", ";
        return Optional.of(Annotation.ofCode("Server", value + path));
    }

    /** The first word by which an address differs: {@code uploads}. */
    private String name(String address) {
        var known = words(main.address());
        var own = words(address);
        var name =
                own.stream()
                        .filter(each -> !known.contains(each) && !COMMON_HOST_WORDS.contains(each))
                        .findFirst()
                        .orElse(String.join("-", own));
        return Names.unique(name, taken);
    }

    private static List<String> words(String address) {
        var host = address.replaceFirst("^.*//", "").toLowerCase(Locale.ROOT);
        return Arrays.stream(host.split("[^a-z0-9]+")).filter(each -> !each.isEmpty()).toList();
    }

    private Optional<ServerLocation> location(Node server) {
        var found = SERVER.matcher(resolved(withDefaults(server)));
        return found.matches()
                ? Optional.of(new ServerLocation(text(found.group(1)), text(found.group(2))))
                : Optional.empty();
    }

    private static String text(@Nullable String part) {
        return part == null ? "" : part.replaceFirst("/+$", "");
    }

    private static String withDefaults(Node server) {
        var address = server.text("url");
        for (var variable : server.at("variables").members().entrySet()) {
            address =
                    address.replace(
                            "{" + variable.getKey() + "}", variable.getValue().text("default"));
        }
        return address;
    }

    /**
     * Resolves an address that begins with a slash against the URL of a downloaded document. In a
     * local one, {@code //host} means HTTPS.
     */
    private String resolved(String address) {
        if ("file".equals(root.file().getScheme())) {
            return address.startsWith("//") ? "https:" + address : address;
        }
        return address.startsWith("/") ? root.file().resolve(address).toString() : address;
    }
}
