package io.doudou.openapi;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A type as written in source code.
 *
 * @param text such as {@code List<Pet>}
 * @param imports canonical names of the library types in it
 * @param nullable whether the value may be absent or null
 * @param isObject whether the value (for a list: each element) is structured, and so has no plain
 *     string form
 * @param isOptional whether callers may leave the value out, so that they need not set it by name
 */
record JavaType(
        String text, Set<String> imports, boolean nullable, boolean isObject, boolean isOptional) {

    static final JavaType VOID = of("void");

    /** Any JSON value, including null. */
    static final JavaType ANYTHING = new JavaType("Object", Set.of(), true, true);

    static final JavaType TEXT = of("String");

    static final JavaType INPUT_STREAM = imported("java.io.InputStream");

    static final JavaType REMAINDER = imported("io.doudou.codec.Remainder");

    static final String CHANGE = "io.doudou.service.Change";

    /** Fully qualified, because the document may have a type named {@code Reply}. */
    static final String REPLY = "io.doudou.service.Reply";

    private static final String NULLABLE = "org.jspecify.annotations.Nullable";

    private static final Map<String, String> BOXES =
            Map.of(
                    "int", "Integer",
                    "long", "Long",
                    "double", "Double",
                    "float", "Float",
                    "boolean", "Boolean");

    JavaType {
        imports = Set.copyOf(imports);
    }

    JavaType(String text, Set<String> imports, boolean nullable, boolean isObject) {
        this(text, imports, nullable, isObject, false);
    }

    /** A type that needs no import. */
    static JavaType of(String text) {
        return new JavaType(text, Set.of(), false, false);
    }

    /** A record, or a sealed interface of records. */
    static JavaType ofObject(String name) {
        return new JavaType(name, Set.of(), false, true);
    }

    static JavaType imported(String canonicalName) {
        var simple = canonicalName.substring(canonicalName.lastIndexOf('.') + 1);
        return new JavaType(simple, Set.of(canonicalName), false, false);
    }

    /** {@code List<...>} of this type, or another generic type with this as its last argument. */
    JavaType wrappedIn(String canonicalName, String... before) {
        var generic = imported(canonicalName);
        var all = new TreeSet<>(imports);
        all.addAll(generic.imports);
        var element = nullable ? withNullable() : boxed();
        all.addAll(element.imports);
        var arguments = String.join("", before) + element.text;
        boolean hasParts = isObject || text.endsWith(">") || generic.text.equals("Map");
        return new JavaType(generic.text + "<" + arguments + ">", all, false, hasParts);
    }

    /** A map from strings to this type. */
    JavaType inMap() {
        return wrappedIn("java.util.Map", "String, ");
    }

    boolean isList() {
        return text.startsWith("List<");
    }

    boolean isListOfScalars() {
        return isList() && !isObject;
    }

    /** Whether it can have constraints as the element of a list. */
    boolean takesConstraints() {
        return !nullable && !text.contains("<");
    }

    /** Adds constraints to an element type, with canonical names until they are imported. */
    JavaType withConstraints(List<Method.Annotation> constraints) {
        if (constraints.isEmpty()) {
            return this;
        }
        var annotations =
                constraints.stream()
                        .map(each -> "@" + each.canonicalName() + each.arguments() + " ")
                        .collect(Collectors.joining());
        return new JavaType(annotations + boxed().text, imports, false, isObject);
    }

    /** Wraps this result in a {@code Reply}, which has status and headers. */
    JavaType withHeaders() {
        var value = nullable ? withNullable() : boxed();
        var text = equals(VOID) ? "Void" : value.text;
        return new JavaType(REPLY + "<" + text + ">", value.imports, false, isObject);
    }

    /** Converts a list type to a set type. */
    JavaType asSet() {
        var setText = text.replaceFirst("List<", "Set<");
        var all = new TreeSet<>(imports);
        all.add("java.util.Set");
        if (!setText.contains("List<")) {
            all.remove("java.util.List");
        }
        return new JavaType(setText, all, nullable, isObject);
    }

    /** Returns a copy that allows {@code null} neither as the value nor as an element. */
    JavaType neverNull() {
        var others = new TreeSet<>(imports);
        others.remove(NULLABLE);
        return new JavaType(text.replace("@Nullable ", ""), others, false, isObject);
    }

    JavaType orNull() {
        return new JavaType(boxed().text, imports, true, isObject);
    }

    /** Marks the type of a parameter or component that may be left out; the last step for it. */
    JavaType optional() {
        return new JavaType(text, imports, nullable, isObject, true);
    }

    boolean isPrimitive() {
        return BOXES.containsKey(text);
    }

    /** The primitive type if this is its wrapper class; otherwise this type. */
    JavaType unboxed() {
        return BOXES.entrySet().stream()
                .filter(each -> each.getValue().equals(text))
                .map(each -> of(each.getKey()))
                .findFirst()
                .orElse(this);
    }

    private JavaType boxed() {
        return new JavaType(BOXES.getOrDefault(text, text), imports, nullable, isObject);
    }

    /** The type in a declaration, with {@code @Nullable} if it is nullable. */
    JavaType withNullable() {
        if (!nullable) {
            return this;
        }
        var all = new TreeSet<>(imports);
        all.add(NULLABLE);
        // A type annotation on a nested type goes before its simple name.
        int dot = text.contains("<") ? -1 : text.lastIndexOf('.');
        var marked = text.substring(0, dot + 1) + "@Nullable " + text.substring(dot + 1);
        return new JavaType(
                text.equals("byte[]") ? "byte @Nullable []" : marked, all, true, isObject);
    }
}
