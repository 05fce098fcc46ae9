package io.doudou.text;

import static java.util.stream.Collectors.joining;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.lang.model.element.Modifier;

/**
 * Describes the declarations of one source file as lines of text. A line holds what callers depend
 * on, and no names of parameters, annotations or bodies. Imported types are written with their
 * packages, except for the JDK's.
 */
final class Declarations {

    static final String DEPRECATED = " // deprecated";
    static final String EXPERIMENTAL = " // experimental";

    private static final Set<String> MARKS = Set.of("@Api", "@Spi", "@Internal");
    private static final Set<Modifier> SHOWN =
            Set.of(
                    Modifier.PROTECTED,
                    Modifier.ABSTRACT,
                    Modifier.STATIC,
                    Modifier.FINAL,
                    Modifier.SEALED);
    private static final Pattern ANNOTATION =
            Pattern.compile(" ?@\\w+ ?(?=\\[|\\.\\.\\.)|@\\w+(\\([^)]*\\))? ?");
    private static final Pattern SIMPLE_NAME = Pattern.compile("(?<![\\w.])[A-Z]\\w*");

    private final String packageName;
    private final Map<String, String> imports = new HashMap<>();

    Declarations(CompilationUnitTree unit) {
        packageName = unit.getPackageName().toString();
        for (var each : unit.getImports()) {
            var name = each.getQualifiedIdentifier().toString();
            if (!each.isStatic() && !name.startsWith("java.")) {
                imports.put(name.substring(name.lastIndexOf('.') + 1), name);
            }
        }
    }

    /** A top-level type and its nested types, as far as other packages see them. */
    Stream<ExportedType> exported(ClassTree type) {
        var marks = annotations(type.getModifiers()).filter(MARKS::contains).toList();
        return isVisible(type.getModifiers())
                ? withNested(type, packageName, marks, false)
                : Stream.empty();
    }

    private Stream<ExportedType> withNested(
            ClassTree type, String outer, List<String> marks, boolean isInExperimental) {
        var name = outer + "." + type.getSimpleName();
        boolean isExperimental = isInExperimental || has(type.getModifiers(), "@Experimental");
        var nested =
                membersOf(type, ClassTree.class)
                        .filter(inner -> isVisible(type, inner.getModifiers()))
                        .flatMap(inner -> withNested(inner, name, marks, isExperimental));
        return Stream.concat(
                Stream.of(
                        new ExportedType(
                                marks,
                                name,
                                declaration(type) + (isExperimental ? EXPERIMENTAL : ""),
                                members(type))),
                nested);
    }

    private String declaration(ClassTree type) {
        var kind =
                switch (type.getKind()) {
                    case ANNOTATION_TYPE -> "@interface";
                    case INTERFACE -> "interface";
                    case ENUM -> "enum";
                    case RECORD -> "record";
                    default -> "class";
                };
        return (modifiers(type.getModifiers())
                                + kind
                                + " "
                                + typeParameters(type.getTypeParameters()))
                        .strip()
                + deprecation(type.getModifiers());
    }

    private List<String> members(ClassTree type) {
        var lines = new ArrayList<String>();
        if (type.getExtendsClause() != null) {
            lines.add("extends " + text(type.getExtendsClause()));
        }
        var relation = isInterface(type) ? "extends " : "implements ";
        type.getImplementsClause().forEach(parent -> lines.add(relation + text(parent)));
        membersOf(type, VariableTree.class)
                .filter(field -> isVisible(type, field.getModifiers()))
                .map(field ->
                        modifiers(field.getModifiers())
                                + text(field.getType())
                                + " "
                                + field.getName()
                                + notes(field.getModifiers()))
                .forEach(lines::add);
        membersOf(type, MethodTree.class)
                .filter(method -> isVisible(type, method.getModifiers()))
                .map(method -> method(type, method))
                .forEach(lines::add);
        implicitMembers(type)
                .filter(line -> !lines.contains(line + DEPRECATED))
                .forEach(lines::add);
        return List.copyOf(new TreeSet<>(lines));
    }

    /**
     * The members that the compiler adds: a record's constructor and accessors, a default
     * constructor.
     */
    private Stream<String> implicitMembers(ClassTree type) {
        if (type.getKind() == Tree.Kind.RECORD) {
            var components =
                    membersOf(type, VariableTree.class)
                            .filter(field ->
                                    !field.getModifiers().getFlags().contains(Modifier.STATIC))
                            .toList();
            return Stream.concat(
                    Stream.of(type.getSimpleName() + parameters(components)),
                    components.stream()
                            .map(each -> text(each.getType()) + " " + each.getName() + "()"));
        }
        var hasConstructor =
                membersOf(type, MethodTree.class)
                        .anyMatch(method -> method.getReturnType() == null);
        return type.getKind() == Tree.Kind.CLASS && !hasConstructor
                ? Stream.of(type.getSimpleName() + "()")
                : Stream.empty();
    }

    private String method(ClassTree type, MethodTree method) {
        var isAbstract =
                isInterface(type) && method.getBody() == null && method.getDefaultValue() == null;
        var name =
                method.getReturnType() == null
                        ? type.getSimpleName()
                        : text(method.getReturnType()) + " " + method.getName();
        var thrown = method.getThrows().stream().map(this::text).collect(joining(", "));
        return (isAbstract ? "abstract " : "")
                + modifiers(method.getModifiers())
                + typeParameters(method.getTypeParameters())
                + name
                + parameters(method.getParameters())
                + (thrown.isEmpty() ? "" : " throws " + thrown)
                + notes(method.getModifiers());
    }

    private String parameters(List<? extends VariableTree> parameters) {
        return parameters.stream().map(this::parameter).collect(joining(", ", "(", ")"));
    }

    private String parameter(VariableTree parameter) {
        var type = text(parameter.getType());
        return parameter.toString().contains("...") ? type.replaceFirst("\\[]$", "...") : type;
    }

    private String typeParameters(List<? extends Tree> parameters) {
        return parameters.isEmpty()
                ? ""
                : parameters.stream().map(this::text).collect(joining(", ", "<", "> "));
    }

    private String text(Tree type) {
        var bare = ANNOTATION.matcher(type.toString()).replaceAll("").replaceAll(", ?", ", ");
        return SIMPLE_NAME
                .matcher(bare)
                .replaceAll(name -> imports.getOrDefault(name.group(), name.group()));
    }

    private static String modifiers(ModifiersTree modifiers) {
        return modifiers.getFlags().stream()
                .filter(SHOWN::contains)
                .map(each -> each + " ")
                .collect(joining());
    }

    private static String notes(ModifiersTree member) {
        return deprecation(member) + (has(member, "@Experimental") ? EXPERIMENTAL : "");
    }

    private static String deprecation(ModifiersTree modifiers) {
        return has(modifiers, "@Deprecated") ? DEPRECATED : "";
    }

    private static boolean has(ModifiersTree modifiers, String annotation) {
        return annotations(modifiers).anyMatch(annotation::equals);
    }

    private static Stream<String> annotations(ModifiersTree modifiers) {
        return modifiers.getAnnotations().stream().map(each -> "@" + each.getAnnotationType());
    }

    private static <T> Stream<T> membersOf(ClassTree type, Class<T> kind) {
        return type.getMembers().stream().filter(kind::isInstance).map(kind::cast);
    }

    private static boolean isVisible(ClassTree owner, ModifiersTree member) {
        return isInterface(owner)
                ? !member.getFlags().contains(Modifier.PRIVATE)
                : isVisible(member);
    }

    private static boolean isVisible(ModifiersTree modifiers) {
        return modifiers.getFlags().contains(Modifier.PUBLIC)
                || modifiers.getFlags().contains(Modifier.PROTECTED);
    }

    private static boolean isInterface(ClassTree type) {
        return type.getKind() == Tree.Kind.INTERFACE || type.getKind() == Tree.Kind.ANNOTATION_TYPE;
    }
}
