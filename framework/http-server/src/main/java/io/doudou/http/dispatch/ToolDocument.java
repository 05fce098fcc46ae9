package io.doudou.http.dispatch;

import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.TreeParser;
import io.doudou.http.Access;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.service.Tool;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the tools that the generator has written beside an interface. */
public final class ToolDocument {

    private static final String SUFFIX = ".tools.json";

    private ToolDocument() {}

    /** The entry of each tool, with the route that serves it. */
    public static Map<Json, Route> of(Routes routes) {
        var tools = new LinkedHashMap<Json, Route>();
        for (var entry : routes.document(SUFFIX).map(ToolDocument::read).orElse(List.of())) {
            if (isMarked(routes.contract(), entry.at("javaMethod").text())) {
                routes.list().stream()
                        .filter(route -> route.method().equals(entry.at("method").text()))
                        .filter(route -> route.path().equals(entry.at("path").text()))
                        .forEach(route -> tools.put(entry, route));
            }
        }
        return tools;
    }

    /**
     * The entries of the public tools, each with its access rule, so that a proxy can list them.
     */
    public static List<Json> ofPublic(Routes routes) {
        var entries = new ArrayList<Json>();
        for (var tool : of(routes).entrySet()) {
            if (tool.getValue().isPublic()) {
                var access = tool.getValue().access().orElse(Access.ANYONE);
                entries.add(tool.getKey().copy().put("access", json(access)));
            }
        }
        return entries;
    }

    private static Json json(Access access) {
        return switch (access) {
            case Access.Rule rule -> new Json.Text(rule.name());
            case Access.Roles roles -> Json.of(roles.names().stream().sorted().toList());
        };
    }

    /**
     * The access rule in an entry of {@link #ofPublic}; a rule of a later release admits nobody.
     */
    public static Access access(Json entry) {
        var access = entry.at("access");
        return switch (access.text()) {
            case "ANYONE" -> Access.ANYONE;
            case "LOGGED_IN" -> Access.LOGGED_IN;
            default ->
                    Access.roles(
                            access.elements().stream()
                                    .map(Json::text)
                                    .distinct()
                                    .toArray(String[]::new));
        };
    }

    private static List<Json> read(InputStream document) {
        try (document) {
            return TreeParser.lenient().parse(document.readAllBytes()).elements();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** An incremental build may leave the document behind when the last mark is removed. */
    private static boolean isMarked(Class<?> contract, String name) {
        return Arrays.stream(contract.getMethods())
                .anyMatch(method ->
                        method.getName().equals(name) && method.isAnnotationPresent(Tool.class));
    }
}
