package io.doudou.cli.kube;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.cli.project.Failure;

import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.schema.CoreSchema;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The values that the service's container gets from a manifest. Its arguments win over {@code env},
 * and that over {@code envFrom}; within each, the last entry wins.
 */
final class ContainerSettings {

    /** What a container gets for a setting. */
    sealed interface Value {}

    /** A value that is written in the manifest. */
    record Text(String text) implements Value {}

    /** A value that only the cluster knows, such as that of a Secret. */
    record Unknown() implements Value {}

    /** A part of a YAML document; a part that is missing is empty. */
    private record Node(@Nullable Object content) {

        Node at(String key) {
            return new Node(content instanceof Map<?, ?> map ? map.get(key) : null);
        }

        boolean has(String key) {
            return content instanceof Map<?, ?> map && map.containsKey(key);
        }

        List<Node> items() {
            return content instanceof List<?> list
                    ? list.stream().map(Node::new).toList()
                    : List.of();
        }

        String text() {
            return content == null ? "" : content.toString().strip();
        }
    }

    private final List<Node> objects;
    private final Node container;
    private final Predicate<String> isInSecret;

    /**
     * @param service the name of the container; if none has it, the first one counts
     * @param isInSecret whether the Secret that the pods import has a setting
     * @throws Failure if the manifest is not YAML
     */
    ContainerSettings(
            ManifestSettings manifest, Path file, String service, Predicate<String> isInSecret) {
        this.objects = objects(manifest, file);
        this.isInSecret = isInSecret;
        var containers =
                objects.stream()
                        .filter(it -> it.at("kind").text().matches("Deployment|StatefulSet"))
                        .map(it -> it.at("spec").at("template").at("spec").at("containers"))
                        .flatMap(it -> it.items().stream())
                        .toList();
        this.container =
                containers.stream()
                        .filter(it -> it.at("name").text().equals(service))
                        .findFirst()
                        .orElse(containers.isEmpty() ? new Node(null) : containers.getFirst());
    }

    private static List<Node> objects(ManifestSettings manifest, Path file) {
        var yaml = new String(manifest.text().getBytes(ISO_8859_1), UTF_8);
        var options = LoadSettings.builder().setSchema(new CoreSchema());
        var load = new Load(options.setAllowDuplicateKeys(true).build());
        var objects = new ArrayList<Node>();
        try {
            for (var document : load.loadAllFromString(yaml)) {
                var node = new Node(document);
                objects.addAll(node.has("items") ? node.at("items").items() : List.of(node));
            }
        } catch (YamlEngineException wrong) {
            // The parser's own message quotes the line, which may have a password.
            var place =
                    wrong instanceof MarkedYamlEngineException marked
                            ? marked.getProblemMark().map(it -> " in line " + (it.getLine() + 1))
                            : Optional.<String>empty();
            throw new Failure(
                    "cannot check the protections in %s: correct its YAML%s"
                            .formatted(file.getFileName(), place.orElse("")),
                    wrong);
        }
        return objects;
    }

    /** The names of the probes at the service's port that leave their scheme to the default. */
    List<String> probesWithoutScheme() {
        return Stream.of("startupProbe", "readinessProbe", "livenessProbe")
                .filter(it -> container.at(it).at("httpGet").at("port").text().equals("http"))
                .filter(it -> !container.at(it).at("httpGet").has("scheme"))
                .toList();
    }

    /** Empty if the container does not get the setting at all. */
    Optional<Value> get(String name) {
        return argument(name).or(() -> variable(name)).or(() -> imported(name));
    }

    private Optional<Value> argument(String name) {
        var words =
                Stream.of("command", "args")
                        .flatMap(key -> container.at(key).items().stream())
                        .map(Node::text)
                        .toList();
        for (int i = words.size() - 1; i >= 0; i--) {
            var parts = words.get(i).split("=", 2);
            if (parts[0].startsWith("--") && flag(parts[0].substring(2)).equals(flag(name))) {
                var hasNext = i + 1 < words.size() && !words.get(i + 1).startsWith("--");
                var next = hasNext ? words.get(i + 1) : "true";
                return Optional.of(expanded(parts.length == 2 ? parts[1] : next));
            }
        }
        return Optional.empty();
    }

    private static String flag(String name) {
        return name.replaceFirst("^(GDD|MICRO)_", "").toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Kubernetes replaces {@code $(NAME)} in arguments and variables. */
    private static Value expanded(String text) {
        return text.contains("$(") ? new Unknown() : new Text(text);
    }

    private Optional<Value> variable(String name) {
        return container.at("env").items().reversed().stream()
                .filter(it -> it.at("name").text().equals(name))
                .findFirst()
                .map(this::valueOf);
    }

    private Value valueOf(Node variable) {
        if (!variable.has("valueFrom")) {
            return expanded(variable.at("value").text());
        }
        var reference = variable.at("valueFrom").at("configMapKeyRef");
        return entry(reference, reference.at("key").text()).orElseGet(Unknown::new);
    }

    private Optional<Value> imported(String name) {
        return container.at("envFrom").items().reversed().stream()
                .filter(source -> source.at("prefix").text().isEmpty())
                .flatMap(source -> importedFrom(source, name).stream())
                .findFirst();
    }

    private Optional<Value> importedFrom(Node source, String name) {
        return source.has("secretRef") && isInSecret.test(name)
                ? Optional.of(new Unknown())
                : entry(source.at("configMapRef"), name);
    }

    private Optional<Value> entry(Node reference, String key) {
        var name = reference.at("name").text();
        return objects.stream()
                .filter(it -> it.at("kind").text().equals("ConfigMap"))
                .filter(it -> it.at("metadata").at("name").text().equals(name))
                .map(it -> it.at("data"))
                .filter(data -> data.has(key))
                .findFirst()
                .map(data -> new Text(data.at(key).text()));
    }
}
