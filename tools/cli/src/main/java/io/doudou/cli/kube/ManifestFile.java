package io.doudou.cli.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.cli.project.Failure;
import io.doudou.codec.tree.Json;

import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The objects of a manifest as they are sent to the cluster. kubectl converts them, because its
 * YAML is of version 1.1, in which {@code 0400} and {@code yes} mean something else than for other
 * parsers.
 */
record ManifestFile(Path path, List<KubeObject> objects, Supplier<ManifestTree> tree) {

    /** Reads a file, or an environment with the team's edits, without a call to the cluster. */
    static ManifestFile read(Path path, Kubectl kubectl) {
        var folder = Environment.at(path).map(Environment::folder);
        var objects = KubeObject.in(kubectl.parse(folder.orElse(path)));
        if (objects.isEmpty()) {
            throw new Failure(
                    path.getFileName() + " has no objects; delete it, and run doudou svc push");
        }
        return new ManifestFile(
                path,
                objects.stream().map(it -> it.is("Secret") ? encoded(it) : it).toList(),
                () ->
                        folder.isPresent()
                                ? new ManifestTree(YamlText.of(objects), path)
                                : ManifestTree.read(path));
    }

    ManifestSettings settings() {
        return new ManifestSettings(tree.get());
    }

    /**
     * Moves {@code stringData} to {@code data}, or the cluster would keep a key that leaves the
     * file.
     */
    private static KubeObject encoded(KubeObject secret) {
        var encoded = secret;
        for (var entry : secret.json().at("stringData").members().entrySet()) {
            if (entry.getValue() instanceof Json.Text value) {
                var base64 = Base64.getEncoder().encodeToString(value.text().getBytes(UTF_8));
                encoded =
                        encoded.without("stringData", entry.getKey())
                                .with(Json.of(base64), "data", entry.getKey());
            }
        }
        return encoded.json().at("stringData").equals(Json.object())
                ? encoded.without("stringData")
                : encoded;
    }

    /** Whether it is the file of an {@link Environment}, which need not be written yet. */
    boolean isRendered() {
        return path.endsWith(Environment.RENDERED)
                && path.toAbsolutePath().resolve("../..").normalize().endsWith(Environment.FOLDER);
    }

    /** The namespace that the first workload names. */
    Optional<String> namespace() {
        return objects.stream()
                .filter(KubeObject::isWorkload)
                .findFirst()
                .map(ManifestFile::namespaceOf)
                .filter(name -> !name.isEmpty());
    }

    /** Stops if an object names another namespace. */
    void requireNamespace(String namespace) {
        for (var object : objects) {
            var own = namespaceOf(object);
            if (!own.isEmpty() && !own.equals(namespace)) {
                throw new Failure(
                        "%s in %s names the namespace %s, but the service goes to %s; change the file or --namespace"
                                .formatted(object, path.getFileName(), own, namespace));
            }
        }
    }

    private static String namespaceOf(KubeObject object) {
        return object.json().at("metadata", "namespace").text();
    }

    /**
     * The name under which the cluster knows these objects. The two generated files replace each
     * other. Any other file may describe only a part of the service, and must not remove the rest.
     */
    String owner(String service) {
        var name = String.valueOf(path.getFileName()).replaceFirst("\\.\\w+$", "");
        if (name.matches(service + "_(deployment|statefulset)") || isRendered()) {
            return service;
        }
        // Files in two folders may have one name.
        var first =
                objects.stream()
                        .filter(KubeObject::isWorkload)
                        .findFirst()
                        .orElse(objects.getFirst());
        return service
                + "."
                + (first.name() + "-" + name)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9]+", "-")
                        .replaceAll("^-|-$", "");
    }
}
