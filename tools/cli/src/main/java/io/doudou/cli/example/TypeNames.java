package io.doudou.cli.example;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ImportTree;

import io.doudou.cli.project.Names;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.TypeVariable;
import javax.lang.model.type.WildcardType;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;

/**
 * Chooses how a type is written in a source file: by its simple name if that is unambiguous or can
 * be imported without changing the meaning of another name, else by its qualified name. Collects
 * the new imports.
 */
public final class TypeNames {

    private final Elements elements;
    private final String packageName;
    private final Map<String, String> imported = new HashMap<>();
    private final Set<String> wildcards = new TreeSet<>();
    private final Set<String> newImports = new TreeSet<>();
    private final Optional<TypeElement> user;

    /**
     * @param unit the file of the class
     * @param user the class that will use the names
     */
    public TypeNames(Elements elements, CompilationUnitTree unit, TypeElement user) {
        this.elements = elements;
        this.user = Optional.of(user);
        this.packageName = elements.getPackageOf(user).getQualifiedName().toString();
        unit.getImports().stream()
                .filter(it -> !it.isStatic() && !it.isModule())
                .forEach(this::remember);
    }

    /** The names in a new file of a package. */
    public TypeNames(Elements elements, String packageName) {
        this.elements = elements;
        this.user = Optional.empty();
        this.packageName = packageName;
    }

    private void remember(ImportTree tree) {
        var name = tree.getQualifiedIdentifier().toString();
        if (name.endsWith(".*")) {
            wildcards.add(name.substring(0, name.length() - 2));
        } else {
            imported.put(Names.simpleName(name), name);
        }
    }

    /** Qualified names of the types to import, sorted. */
    public Set<String> newImports() {
        return newImports;
    }

    /** The name of a class on the class path. */
    public String of(String qualifiedName) {
        return Optional.ofNullable(elements.getTypeElement(qualifiedName))
                .map(this::of)
                .orElse(qualifiedName);
    }

    /** The name of a class that is only on the class path of tests. */
    public String ofTestLibrary(String qualifiedName) {
        var simple = Names.simpleName(qualifiedName);
        return qualifiedName.equals(imported.get(simple)) || canImport(simple, qualifiedName)
                ? simple
                : qualifiedName;
    }

    /** The type of a list with such elements. */
    DeclaredType listOf(TypeMirror element, Types types) {
        return types.getDeclaredType(elements.getTypeElement("java.util.List"), element);
    }

    /** A class without its type arguments. */
    public String of(TypeElement type) {
        if (type.getEnclosingElement() instanceof TypeElement outer) {
            return isVisibleMember(type)
                    ? type.getSimpleName().toString()
                    : of(outer) + "." + type.getSimpleName();
        }
        return resolvesTo(type) || canImport(type)
                ? type.getSimpleName().toString()
                : type.getQualifiedName().toString();
    }

    /** The name of a type with its arguments and {@code @Nullable}. */
    public String of(TypeMirror type) {
        var name =
                switch (type.getKind()) {
                    case ARRAY -> of(((ArrayType) type).getComponentType()) + "[]";
                    case DECLARED -> declared((DeclaredType) type);
                    case WILDCARD -> wildcard((WildcardType) type);
                    default -> plain(type);
                };
        return nullable(type.getAnnotationMirrors())
                .filter(it -> type.getKind() != TypeKind.ARRAY)
                .map(it -> annotated(it, name))
                .orElse(name);
    }

    /** The annotation named {@code Nullable}, from any library. */
    static Optional<TypeElement> nullable(List<? extends AnnotationMirror> annotations) {
        return annotations.stream()
                .map(it -> (TypeElement) it.getAnnotationType().asElement())
                .filter(it -> it.getSimpleName().contentEquals("Nullable"))
                .findFirst();
    }

    static boolean isNullable(TypeMirror type) {
        return nullable(type.getAnnotationMirrors()).isPresent();
    }

    /** Writes the annotation of {@code Outer.Inner} before the last name, where it belongs. */
    private String annotated(TypeElement annotation, String name) {
        var arguments = name.indexOf('<');
        var dot = (arguments < 0 ? name : name.substring(0, arguments)).lastIndexOf('.') + 1;
        return name.substring(0, dot) + "@" + of(annotation) + " " + name.substring(dot);
    }

    private static String plain(TypeMirror type) {
        if (type.getKind().isPrimitive()) {
            return type.getKind().name().toLowerCase(Locale.ROOT);
        }
        return type.getKind() == TypeKind.TYPEVAR
                ? ((TypeVariable) type).asElement().getSimpleName().toString()
                : type.toString();
    }

    private String declared(DeclaredType type) {
        var name = of((TypeElement) type.asElement());
        return type.getTypeArguments().isEmpty()
                ? name
                : type.getTypeArguments().stream()
                        .map(this::of)
                        .collect(Collectors.joining(", ", name + "<", ">"));
    }

    private String wildcard(WildcardType type) {
        if (type.getExtendsBound() != null) {
            return "? extends " + of(type.getExtendsBound());
        }
        return type.getSuperBound() == null ? "?" : "? super " + of(type.getSuperBound());
    }

    private boolean isVisibleMember(TypeElement type) {
        return memberInScope(type.getSimpleName().toString()).filter(type::equals).isPresent();
    }

    /** The member type that a simple name refers to inside the class or its outer classes. */
    private Optional<TypeElement> memberInScope(String simpleName) {
        for (Element scope = user.orElse(null); scope instanceof TypeElement outer; ) {
            var found =
                    ElementFilter.typesIn(elements.getAllMembers(outer)).stream()
                            .filter(it -> it.getSimpleName().contentEquals(simpleName))
                            .findFirst();
            if (found.isPresent()) {
                return found;
            }
            if (outer.getSimpleName().contentEquals(simpleName)) {
                return Optional.of(outer);
            }
            scope = outer.getEnclosingElement();
        }
        return Optional.empty();
    }

    /** Whether the simple name refers to this type already. */
    private boolean resolvesTo(TypeElement type) {
        var simple = type.getSimpleName().toString();
        var qualified = type.getQualifiedName().toString();
        var member = memberInScope(simple);
        if (member.isPresent()) {
            return member.get().equals(type);
        }
        if (imported.containsKey(simple)) {
            return qualified.equals(imported.get(simple));
        }
        if (exists(packageName, simple)) {
            return packageOf(type).equals(packageName);
        }
        var packages = wildcards.stream().filter(it -> exists(it, simple)).toList();
        return packages.equals(List.of(packageOf(type)))
                || (packages.isEmpty() && packageOf(type).equals("java.lang"));
    }

    /** A type can be imported if its simple name has no meaning in the file yet. */
    private boolean canImport(TypeElement type) {
        return !packageOf(type).isEmpty()
                && canImport(type.getSimpleName().toString(), type.getQualifiedName().toString());
    }

    private boolean canImport(String simple, String qualifiedName) {
        var taken =
                imported.containsKey(simple)
                        || memberInScope(simple).isPresent()
                        || exists(packageName, simple)
                        || exists("java.lang", simple)
                        || wildcards.stream().anyMatch(it -> exists(it, simple));
        if (taken) {
            return false;
        }
        imported.put(simple, qualifiedName);
        newImports.add(qualifiedName);
        return true;
    }

    private boolean exists(String packageName, String simpleName) {
        var name = packageName.isEmpty() ? simpleName : packageName + "." + simpleName;
        return elements.getTypeElement(name) != null;
    }

    private String packageOf(TypeElement type) {
        return elements.getPackageOf(type).getQualifiedName().toString();
    }
}
