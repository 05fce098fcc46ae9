package io.doudou.generator.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import javax.annotation.processing.Filer;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.tools.StandardLocation;

/**
 * The doc comments and parameter names of the module's types, for builds that compile only some of
 * them. The files lie among the generated sources, so no jar has them.
 */
final class SavedComments {

    private static final String FOLDER = "META-INF/doudou/comments/";

    /** Follows the signature of a method in the line with the names of its parameters. */
    private static final String NAMES = "/parameters";

    private final @Nullable Filer filer;
    private final Map<String, Map<String, String>> files = new HashMap<>();

    private SavedComments(@Nullable Filer filer) {
        this.filer = filer;
    }

    static SavedComments of(Filer filer) {
        return new SavedComments(filer);
    }

    static SavedComments none() {
        return new SavedComments(null);
    }

    /** Writes one line for each comment: the signature, a space, and the encoded text. */
    void write(TypeElement topLevel, Function<Element, String> comments) throws IOException {
        if (filer == null) {
            return;
        }
        var lines = new StringBuilder();
        for (var element : commented(topLevel)) {
            lines.append(line(Signatures.of(element), comments.apply(element)));
            if (element instanceof ExecutableElement method) {
                var names = method.getParameters().stream().map(Element::getSimpleName);
                lines.append(line(Signatures.of(method) + NAMES, names.collect(joining(","))));
            }
        }
        new ResourceFiles(filer, StandardLocation.SOURCE_OUTPUT)
                .write(FOLDER + topLevel.getQualifiedName(), lines.toString(), topLevel);
    }

    private static String line(String key, String text) {
        return text.isEmpty() ? "" : key + " " + URLEncoder.encode(text, UTF_8) + "\n";
    }

    private static List<Element> commented(TypeElement topLevel) {
        var elements = new ArrayList<Element>();
        for (var type : Nesting.withNested(List.of(topLevel)).toList()) {
            if (Nesting.isDescribed(type)) {
                elements.add(type);
            }
            // A record's comment describes its components, for whose own Eclipse throws.
            if (Nesting.isDescribed(type) && type.getKind() != ElementKind.RECORD) {
                elements.addAll(ElementFilter.fieldsIn(type.getEnclosedElements()));
                elements.addAll(ElementFilter.methodsIn(type.getEnclosedElements()));
            }
        }
        return elements;
    }

    /** The comment as it was last compiled; empty for a type of another module. */
    String text(Element element) {
        return fileOf(element).getOrDefault(Signatures.of(element), "");
    }

    /** The names as they were last compiled; empty for a method of another module. */
    Optional<List<String>> parameterNames(ExecutableElement method) {
        return Optional.ofNullable(fileOf(method).get(Signatures.of(method) + NAMES))
                .map(names -> List.of(names.split(",", -1)));
    }

    private Map<String, String> fileOf(Element element) {
        var name = FOLDER + Nesting.outermost(element).getQualifiedName();
        return files.computeIfAbsent(name, this::read);
    }

    private Map<String, String> read(String name) {
        var comments = new HashMap<String, String>();
        for (var line : content(name).lines().toList()) {
            var words = line.split(" ", 2);
            if (words.length == 2) {
                comments.put(words[0], URLDecoder.decode(words[1], UTF_8));
            }
        }
        return comments;
    }

    private String content(String name) {
        if (filer == null) {
            return "";
        }
        try (var in =
                filer.getResource(StandardLocation.SOURCE_OUTPUT, "", name).openInputStream()) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException absent) {
            return "";
        }
    }
}
