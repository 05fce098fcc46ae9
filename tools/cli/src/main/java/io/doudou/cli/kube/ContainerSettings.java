package io.doudou.cli.kube;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The values that the service's container gets from a manifest. Live settings win over its
 * arguments, those over {@code env}, and that over {@code envFrom}; within each, the last entry
 * wins.
 */
final class ContainerSettings {

    /** What a container gets for a setting. */
    sealed interface Value {}

    /** A value that is known, as one that is written in the manifest. */
    record Text(String text) implements Value {}

    /** A value that only the cluster knows, such as that of a Secret. */
    record Unknown() implements Value {}

    /** What is known of the Secrets of the cluster. */
    interface Secrets {

        /** Empty if the Secret lacks the key. */
        Optional<Value> get(String secret, String key);
    }

    static final Secrets NO_SECRETS = (_, _) -> Optional.empty();

    private final ManifestTree tree;
    private final ManifestNode container;
    private final Secrets secrets;

    ContainerSettings(ManifestTree tree, ManifestNode container, Secrets secrets) {
        this.tree = tree;
        this.container = container;
        this.secrets = secrets;
    }

    /** Those of a service's container, without any Secret. */
    static ContainerSettings of(ManifestTree tree, String service) {
        return new ContainerSettings(tree, tree.container(service), NO_SECRETS);
    }

    /** All variables and live settings whose values the manifest has. */
    Map<String, String> texts() {
        var inMaps =
                tree.objects("ConfigMap").stream().flatMap(it -> it.at("data").keys().stream());
        var inPod = container.at("env").items().stream().map(it -> it.at("name").text());
        var texts = new TreeMap<String, String>();
        for (var name : Stream.concat(inMaps, inPod).toList()) {
            if (get(name).orElse(null) instanceof Text(var text)) {
                texts.put(name, text);
            }
        }
        return texts;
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
        return live(name)
                .or(() -> argument(name))
                .or(() -> variable(name))
                .or(() -> imported(name));
    }

    /** The value if it is known; otherwise the empty string. */
    String text(String name) {
        return get(name).orElse(null) instanceof Text(var text) ? text : "";
    }

    /**
     * From the ConfigMap that has the label of live settings, if the container reads such settings.
     */
    private Optional<Value> live(String name) {
        if (name.equals(PodSettings.LIVE_SETTINGS) || get(PodSettings.LIVE_SETTINGS).isEmpty()) {
            return Optional.empty();
        }
        return tree.objects("ConfigMap").stream()
                .filter(it ->
                        it.at("metadata", "labels")
                                .at(SettingsStamp.LIVE_LABEL)
                                .text()
                                .equals("true"))
                .map(it -> it.at("data"))
                .filter(data -> data.has(name))
                .findFirst()
                .map(data -> new Text(data.at(name).text()));
    }

    private Optional<Value> argument(String name) {
        var words =
                Stream.of("command", "args")
                        .flatMap(key -> container.at(key).items().stream())
                        .map(ManifestNode::text)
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

    private Value valueOf(ManifestNode variable) {
        if (!variable.has("valueFrom")) {
            return expanded(variable.at("value").text());
        }
        var inMap = variable.at("valueFrom", "configMapKeyRef");
        var inSecret = variable.at("valueFrom", "secretKeyRef");
        var value =
                inSecret.has("name")
                        ? secrets.get(inSecret.at("name").text(), inSecret.at("key").text())
                        : entry(inMap, inMap.at("key").text());
        return value.orElseGet(Unknown::new);
    }

    private Optional<Value> imported(String name) {
        return container.at("envFrom").items().reversed().stream()
                .filter(source -> source.at("prefix").text().isEmpty())
                .flatMap(source -> importedFrom(source, name).stream())
                .findFirst();
    }

    private Optional<Value> importedFrom(ManifestNode source, String name) {
        return source.has("secretRef")
                ? secrets.get(source.at("secretRef", "name").text(), name)
                : entry(source.at("configMapRef"), name);
    }

    private Optional<Value> entry(ManifestNode reference, String key) {
        var name = reference.at("name").text();
        return tree.objects("ConfigMap").stream()
                .filter(it -> it.at("metadata").at("name").text().equals(name))
                .map(it -> it.at("data"))
                .filter(data -> data.has(key))
                .findFirst()
                .map(data -> new Text(data.at(key).text()));
    }
}
