package io.doudou.cli.kube;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.cli.project.Failure;

import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.schema.CoreSchema;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A parsed manifest, which answers every question about the file's content. Its nodes know their
 * places in the text, so an edit keeps comments, layout and encoding.
 */
final class ManifestTree {

    private static final int ALIASES_MAX = 1000;

    private final String text;
    private final Charset charset;
    private final List<ManifestNode> objects;

    /**
     * @param file names the text in errors
     * @throws Failure if the text is not YAML
     */
    ManifestTree(String text, Path file) {
        this(text, UTF_8, file, UnaryOperator.identity());
    }

    private ManifestTree(String text, Charset charset, Path file, UnaryOperator<String> mask) {
        this.text = text;
        this.charset = charset;
        // The bytes of an unknown encoding, as in a comment, would be refused as control
        // characters.
        var readable = charset.equals(ISO_8859_1) ? text.replaceAll("[^\\p{ASCII}]", "_") : text;
        this.objects = parse(mask.apply(readable), file);
    }

    /**
     * @throws Failure if the file cannot be read, or is not YAML
     */
    static ManifestTree read(Path file) {
        return read(file, UnaryOperator.identity());
    }

    /** Also reads a template, whose values are then not to be trusted; empty for other files. */
    static Optional<ManifestTree> readToEdit(Path file) {
        return tryToRead(file, UnaryOperator.identity())
                .or(() -> tryToRead(file, TemplateActions::masked));
    }

    private static Optional<ManifestTree> tryToRead(Path file, UnaryOperator<String> mask) {
        try {
            return Optional.of(read(file, mask));
        } catch (Failure unreadable) {
            if (isNotYaml(unreadable)) {
                return Optional.empty();
            }
            throw unreadable;
        }
    }

    static boolean isNotYaml(Failure failure) {
        return failure.getCause() instanceof YamlEngineException;
    }

    private static ManifestTree read(Path file, UnaryOperator<String> mask) {
        try {
            var bytes = Files.readAllBytes(file);
            var charset = charsetOf(bytes);
            return new ManifestTree(new String(bytes, charset), charset, file, mask);
        } catch (IOException failure) {
            throw new Failure("cannot read " + file + ": " + failure.getMessage(), failure);
        }
    }

    /** An encoding in which the text gives the same bytes again. */
    private static Charset charsetOf(byte[] bytes) {
        return Stream.of(UTF_16LE, UTF_16BE, UTF_8)
                .filter(it -> it.equals(UTF_8) || new String(bytes, it).startsWith("\ufeff"))
                .filter(it -> Arrays.equals(new String(bytes, it).getBytes(it), bytes))
                .findFirst()
                .orElse(ISO_8859_1);
    }

    private static List<ManifestNode> parse(String yaml, Path file) {
        var options =
                LoadSettings.builder()
                        .setSchema(new CoreSchema())
                        .setMaxAliasesForCollections(ALIASES_MAX);
        var objects = new ArrayList<ManifestNode>();
        try {
            for (var document : new Compose(options.build()).composeAllFromString(yaml)) {
                var node = new ManifestNode(document);
                objects.addAll(node.has("items") ? node.at("items").items() : List.of(node));
            }
        } catch (YamlEngineException wrong) {
            throw notYaml(file, wrong);
        }
        return List.copyOf(objects);
    }

    /** The parser's own message quotes the line, which may have a password. */
    private static Failure notYaml(Path file, YamlEngineException wrong) {
        var place =
                wrong instanceof MarkedYamlEngineException marked
                        ? marked.getProblemMark().map(it -> " in line " + (it.getLine() + 1))
                        : Optional.<String>empty();
        return new Failure(
                "cannot read %s: correct its YAML%s"
                        .formatted(file.getFileName(), place.orElse("")),
                wrong);
    }

    /** The whole text, with its comments. */
    String text() {
        return text;
    }

    /** Only for generated text; kubectl converts the files of users. */
    List<KubeObject> generatedObjects() {
        return objects.stream().map(it -> new KubeObject(it.json())).toList();
    }

    List<ManifestNode> objects(String kind) {
        return objects.stream().filter(it -> it.at("kind").is(kind)).toList();
    }

    /** The containers of all pod templates, with those that run before the others. */
    List<ManifestNode> allContainers() {
        return Stream.of("containers", "initContainers")
                .flatMap(key -> objects.stream().flatMap(it -> containers(it, key)))
                .toList();
    }

    /**
     * The container with the name of the service, or else the first one. Those of a Deployment or
     * StatefulSet are preferred to those of a Job or the like.
     */
    ManifestNode container(String service) {
        var workloads = new ArrayList<>(objects("Deployment"));
        workloads.addAll(objects("StatefulSet"));
        var containers =
                objects.stream()
                        .filter(it -> workloads.isEmpty() || workloads.contains(it))
                        .flatMap(it -> containers(it, "containers"))
                        .toList();
        return containers.stream()
                .filter(it -> it.at("name").is(service))
                .findFirst()
                .orElse(containers.isEmpty() ? ManifestNode.MISSING : containers.getFirst());
    }

    private static Stream<ManifestNode> containers(ManifestNode object, String key) {
        return object.at("spec", "template", "spec", key).items().stream();
    }

    /**
     * The bytes of the file with another word for a scalar, or for the one that an alias names.
     * Empty if the node is no scalar, or has escapes or several lines.
     */
    Optional<byte[]> replace(ManifestNode node, String word) {
        if (!(node.yaml() instanceof ScalarNode scalar) || !node.isScalar()) {
            return Optional.empty();
        }
        var old = node.text();
        int end = offset(scalar.getEndMark());
        // Searched from the end, because an anchor or a tag before the value belongs to the node.
        int begin = old.isEmpty() ? end - 1 : text.lastIndexOf(old, end - old.length());
        var changed = new StringBuilder(text);
        return begin < offset(scalar.getStartMark())
                ? Optional.empty()
                : Optional.of(changed.replace(begin, begin + old.length(), word).toString())
                        .map(it -> it.getBytes(charset));
    }

    private int offset(Optional<Mark> mark) {
        return text.offsetByCodePoints(0, mark.orElseThrow().getIndex());
    }
}
