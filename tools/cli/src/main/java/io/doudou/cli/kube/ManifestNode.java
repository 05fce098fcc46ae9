package io.doudou.cli.kube;

import io.doudou.codec.tree.Json;

import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

import java.util.List;

/** A part of a {@link ManifestTree}; a part that is missing is empty. */
record ManifestNode(@Nullable Node yaml) {

    static final ManifestNode MISSING = new ManifestNode(null);

    ManifestNode at(String... path) {
        var found = this;
        for (var key : path) {
            found = found.member(key);
        }
        return found;
    }

    /** Of two equal keys the last one counts, as for kubectl. */
    private ManifestNode member(String key) {
        var members = yaml instanceof MappingNode map ? map.getValue() : List.<NodeTuple>of();
        return members.reversed().stream()
                .filter(it -> new ManifestNode(it.getKeyNode()).is(key))
                .map(it -> new ManifestNode(it.getValueNode()))
                .findFirst()
                .orElse(MISSING);
    }

    boolean has(String key) {
        return member(key).yaml != null;
    }

    List<String> keys() {
        return yaml instanceof MappingNode map
                ? map.getValue().stream()
                        .map(it -> new ManifestNode(it.getKeyNode()).text())
                        .toList()
                : List.of();
    }

    /** Only for generated text, which means the same in all versions of YAML. */
    Json json() {
        if (yaml instanceof MappingNode) {
            var members = Json.object();
            for (var key : keys()) {
                var value = at(key).json();
                if (!value.isNull()) {
                    members.put(key, value);
                }
            }
            return members;
        }
        if (yaml instanceof ScalarNode scalar && isScalar()) {
            return scalar.getTag().equals(Tag.INT) || scalar.getTag().equals(Tag.BOOL)
                    ? new Json.Literal(scalar.getValue())
                    : Json.of(scalar.getValue());
        }
        return yaml instanceof SequenceNode
                ? new Json.Elements(items().stream().map(ManifestNode::json).toList())
                : Json.Literal.NULL;
    }

    List<ManifestNode> items() {
        return yaml instanceof SequenceNode list
                ? list.getValue().stream().map(ManifestNode::new).toList()
                : List.of();
    }

    boolean isScalar() {
        return yaml instanceof ScalarNode && !yaml.getTag().equals(Tag.NULL);
    }

    /** A scalar as it is written, without its quotes. */
    String text() {
        return yaml instanceof ScalarNode scalar && isScalar() ? scalar.getValue().strip() : "";
    }

    boolean is(String text) {
        return text().equals(text);
    }
}
