package io.doudou.cli.table;

import static java.util.stream.Collectors.joining;

import io.doudou.cli.example.TypeNames;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Elements;

/**
 * Writes types and annotations for one new source file, and imports those whose names are free: a
 * table may well be called {@code Post} or {@code Page}. Not thread-safe.
 */
final class NewSource {

    /** A class in a template, by its qualified name: {@code %{java.util.List}}. */
    private static final Pattern CLASS = Pattern.compile("%\\{([\\w.]+)}");

    private final String packageName;
    private final TypeNames names;

    NewSource(Elements elements, String packageName) {
        this.packageName = packageName;
        this.names = new TypeNames(elements, packageName);
    }

    /** The whole file, with its package and imports. */
    String file(String template, String... staticImports) {
        var body =
                CLASS.matcher(template)
                        .replaceAll(found -> Matcher.quoteReplacement(name(found.group(1))));
        var parts = new ArrayList<String>();
        parts.add(packageName.isEmpty() ? "" : "package " + packageName + ";\n");
        parts.add(
                Stream.of(staticImports)
                        .map(name -> "import static " + name + ";\n")
                        .collect(joining()));
        parts.add(
                names.newImports().stream()
                        .map(name -> "import " + name + ";\n")
                        .collect(joining()));
        parts.add(body);
        return parts.stream().filter(part -> !part.isEmpty()).collect(joining("\n"));
    }

    String name(String qualified) {
        return qualified.startsWith("org.junit.")
                ? names.ofTestLibrary(qualified)
                : names.of(qualified);
    }

    /**
     * A type, each annotation in the place where Java wants it.
     *
     * @param annotations those of the type itself, as source text
     * @param kept chooses among the annotations of type arguments and array elements
     */
    String type(TypeMirror type, List<String> annotations, Predicate<AnnotationMirror> kept) {
        var prefix = annotations.stream().map(each -> each + " ").collect(joining());
        return switch (type.getKind()) {
            case ARRAY -> {
                var element = ((ArrayType) type).getComponentType();
                var text =
                        element.getKind().isPrimitive()
                                ? type(element, List.of(), kept)
                                : inner(element, kept);
                yield text + (prefix.isEmpty() ? "" : " " + prefix) + "[]";
            }
            case DECLARED -> {
                var declared = (DeclaredType) type;
                var name = names.of((TypeElement) declared.asElement());
                int last = name.lastIndexOf('.') + 1;
                var arguments =
                        declared.getTypeArguments().stream()
                                .map(each -> inner(each, kept))
                                .toList();
                yield name.substring(0, last)
                        + prefix
                        + name.substring(last)
                        + (arguments.isEmpty() ? "" : "<" + String.join(", ", arguments) + ">");
            }
            default -> prefix + names.of(type);
        };
    }

    private String inner(TypeMirror type, Predicate<AnnotationMirror> kept) {
        return type(
                type,
                type.getAnnotationMirrors().stream().filter(kept).map(this::annotation).toList(),
                kept);
    }

    String annotation(AnnotationMirror annotation) {
        var members = new ArrayList<String>();
        var values = annotation.getElementValues();
        values.forEach((member, value) -> {
            boolean isOnly = values.size() == 1 && member.getSimpleName().contentEquals("value");
            members.add((isOnly ? "" : member.getSimpleName() + " = ") + value(value));
        });
        return "@"
                + names.of((TypeElement) annotation.getAnnotationType().asElement())
                + (members.isEmpty() ? "" : "(" + String.join(", ", members) + ")");
    }

    private String value(AnnotationValue value) {
        return switch (value.getValue()) {
            case VariableElement constant ->
                    names.of(constant.asType()) + "." + constant.getSimpleName();
            case AnnotationMirror nested -> annotation(nested);
            case List<?> list ->
                    list.stream()
                            .map(each -> value((AnnotationValue) each))
                            .collect(joining(", ", "{", "}"));
            default -> value.toString();
        };
    }
}
