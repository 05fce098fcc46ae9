package io.doudou.installed;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A pod as the API server has it.
 *
 * @param objects all of its namespace
 */
record Pod(JsonNode json, JsonNode objects, String address) {

    private static final Pattern REFERENCE = Pattern.compile("\\$\\((\\w+)\\)");

    String service() {
        return json.at("/metadata/labels/app").asText();
    }

    private JsonNode container() {
        return json.at("/spec/containers/0");
    }

    /** The names of the Services that lead to it. */
    Stream<String> hostNames() {
        return objects.valueStream()
                .filter(it -> it.at("/kind").asText().equals("Service"))
                .filter(it -> it.at("/spec/selector/app").asText().equals(service()))
                .map(it -> it.at("/metadata/name").asText());
    }

    /** Its variables, as a kubelet gives them. */
    Map<String, String> variables() {
        var variables = new TreeMap<String, String>();
        for (var source : container().at("/envFrom")) {
            variables.putAll(data("ConfigMap", source.at("/configMapRef/name")));
            variables.putAll(data("Secret", source.at("/secretRef/name")));
        }
        for (var variable : container().at("/env")) {
            variables.put(variable.at("/name").asText(), value(variable, variables));
        }
        return variables;
    }

    private String value(JsonNode variable, Map<String, String> earlier) {
        var key = variable.at("/valueFrom/secretKeyRef");
        if (!key.isMissingNode()) {
            return Objects.requireNonNull(
                    data("Secret", key.at("/name")).get(key.at("/key").asText()), key::toString);
        }
        return switch (variable.at("/valueFrom/fieldRef/fieldPath").asText()) {
            case "metadata.name" -> json.at("/metadata/name").asText();
            case "metadata.namespace" -> json.at("/metadata/namespace").asText();
            case "status.podIP" -> address;
            case "" ->
                    REFERENCE
                            .matcher(variable.at("/value").asText())
                            .replaceAll(it -> earlier.get(it.group(1)));
            default -> throw new AssertionError("an unknown field: " + variable);
        };
    }

    /** The value of a key in a Secret, as a PodMonitor names it. */
    String secret(JsonNode reference) {
        return Objects.requireNonNull(
                data("Secret", reference.at("/name")).get(reference.at("/key").asText()),
                reference::toString);
    }

    /**
     * The endpoint of the PodMonitor that selects it, and that the cluster's Prometheus selects.
     */
    JsonNode scrapedEndpoint() {
        return objects.valueStream()
                .filter(it -> it.at("/kind").asText().equals("PodMonitor"))
                .filter(it -> it.at("/metadata/labels/release").asText().equals("stack"))
                .filter(it -> it.at("/spec/selector/matchLabels/app").asText().equals(service()))
                .findFirst()
                .orElseThrow()
                .at("/spec/podMetricsEndpoints/0");
    }

    private Map<String, String> data(String kind, JsonNode name) {
        var values = new TreeMap<String, String>();
        for (var object : objects) {
            if (object.at("/kind").asText().equals(kind)
                    && object.at("/metadata/name").equals(name)) {
                object.at("/data").forEachEntry((key, value) -> values.put(key, value.asText()));
            }
        }
        if (kind.equals("Secret")) {
            values.replaceAll((_, value) -> new String(Base64.getDecoder().decode(value), UTF_8));
        }
        return values;
    }

    /**
     * Writes the Secrets and ConfigMaps that it mounts below a folder, and returns its variables
     * with those paths.
     */
    Map<String, String> mount(Path root) throws IOException {
        var variables = variables();
        for (var volume : json.at("/spec/volumes")) {
            for (var mount : container().at("/volumeMounts")) {
                if (!volume.has("emptyDir") && mount.at("/name").equals(volume.at("/name"))) {
                    var path = mount.at("/mountPath").asText();
                    var folder = Files.createDirectories(Path.of(root + path));
                    var files =
                            volume.has("secret")
                                    ? data("Secret", volume.at("/secret/secretName"))
                                    : data("ConfigMap", volume.at("/configMap/name"));
                    for (var file : files.entrySet()) {
                        Files.writeString(folder.resolve(file.getKey()), file.getValue());
                    }
                    variables.replaceAll((_, value) ->
                            (value + "/").startsWith(path + "/") ? root + value : value);
                }
            }
        }
        return variables;
    }

    /** The URL of a probe, such as {@code readinessProbe}. */
    String probe(String name) {
        var get = container().at("/" + name + "/httpGet");
        return url(get.at("/scheme").asText(), get.at("/port").asText()) + get.at("/path").asText();
    }

    /** The URL of a named port. */
    String url(String scheme, String port) {
        var number =
                container()
                        .at("/ports")
                        .valueStream()
                        .filter(it -> it.at("/name").asText().equals(port))
                        .findFirst()
                        .orElseThrow()
                        .at("/containerPort");
        return scheme.toLowerCase(Locale.ROOT) + "://" + address + ":" + number;
    }
}
