package io.doudou.cli.project;

import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.TreeParser;
import io.doudou.gateway.site.BuiltDocument;
import io.doudou.wiring.SystemProgram;
import io.doudou.wiring.SystemProgram.PublicRoute;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/** Merges the public operations in the documents of a built system, as its gateway does. */
public record PublicOperations(BuiltSystem system) {
    private static final String SUFFIX = ".openapi.json";

    /** The document in OpenAPI 3.0. */
    public Json document() throws IOException {
        var programs = system.model().programs();
        if (programs.stream().allMatch(it -> it.routes().isEmpty())) {
            throw new Failure("the system has no public method; mark one with @Public");
        }
        var document = new BuiltDocument();
        for (var program : programs) {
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
                add(program, each.getKey(), each.getValue(), document);
            }
        }
        return document.merged();
    }

    private void add(
            SystemProgram program, String name, List<PublicRoute> routes, BuiltDocument document)
            throws IOException {
        var root =
                ("/" + system.settingsOf(program).text("GDD_ROUTE_ROOT_PATH").orElse(""))
                        .replaceAll("^/+", "/")
                        .replaceFirst("/$", "");
        var patterns = routes.stream().map(PublicRoute::pattern).collect(Collectors.toSet());
        BiPredicate<String, String> isPublic =
                (verb, path) ->
                        patterns.contains(
                                verb.replace("HEAD", "GET")
                                        + " "
                                        + root
                                        + path.replaceAll("\\{[^{}]*}", "{}"));
        // Services may have interfaces of the same name.
        for (var file : documents(program, name)) {
            if (document.add(
                    routes.getFirst().service(),
                    TreeParser.lenient().parse(Files.readAllBytes(file)),
                    root,
                    isPublic)) {
                return;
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
