package io.doudou.cli.project;

import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.TreeParser;
import io.doudou.http.dispatch.PublicDocument;
import io.doudou.management.openapi.OpenApiMerge;
import io.doudou.system.SystemProgram;
import io.doudou.system.SystemProgram.PublicRoute;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Merges the public operations in the documents of a built system, as its gateway does. */
public record PublicOperations(BuiltSystem system) {
    private static final String SUFFIX = ".openapi.json";

    /** The document in OpenAPI 3.0. Its logins are those that the interfaces declare. */
    public Json document() throws IOException {
        var parts = new ArrayList<OpenApiMerge.Part>();
        for (var program : system.model().programs()) {
            var interfaces =
                    program.routes().stream()
                            .collect(
                                    Collectors.groupingBy(
                                            route ->
                                                    route.method()
                                                            .substring(
                                                                    0,
                                                                    route.method()
                                                                            .lastIndexOf('.')),
                                            TreeMap::new,
                                            Collectors.toList()));
            for (var each : interfaces.entrySet()) {
                parts.add(OpenApiMerge.qualified(part(program, each.getKey(), each.getValue())));
            }
        }
        if (parts.isEmpty()) {
            throw new Failure("the system has no public method; mark one with @Public");
        }
        parts.sort(Comparator.comparing(OpenApiMerge.Part::service));
        var merged = OpenApiMerge.of(parts).copy();
        return merged.put(
                "info",
                Json.object().put("title", "API").put("version", merged.at("info", "version")));
    }

    private OpenApiMerge.Part part(SystemProgram program, String name, List<PublicRoute> routes)
            throws IOException {
        var root =
                ("/" + system.settingsOf(program).text("GDD_ROUTE_ROOT_PATH").orElse(""))
                        .replaceAll("^/+", "/")
                        .replaceFirst("/$", "");
        var patterns = routes.stream().map(PublicRoute::pattern).collect(Collectors.toSet());
        // Services may have interfaces of the same name.
        for (var file : documents(program, name)) {
            var cut =
                    PublicDocument.cut(
                            TreeParser.lenient().parse(Files.readAllBytes(file)),
                            root,
                            (verb, path) ->
                                    patterns.contains(
                                            verb.replace("HEAD", "GET")
                                                    + " "
                                                    + root
                                                    + path.replaceAll("\\{[^{}]*}", "{}")));
            if (!cut.at("paths").members().isEmpty()) {
                return new OpenApiMerge.Part(routes.getFirst().service(), cut);
            }
        }
        throw new Failure(
                "the classes of %s have no %s; delete its folder target"
                        .formatted(program.name(), name + SUFFIX));
    }

    private List<Path> documents(SystemProgram program, String name) throws IOException {
        var found = new ArrayList<Path>();
        for (var classes : system.classesOf(program).stream().filter(Files::isDirectory).toList()) {
            try (var files = Files.walk(classes)) {
                files.filter(it -> it.endsWith(name + SUFFIX)).sorted().forEach(found::add);
            }
        }
        return found;
    }
}
