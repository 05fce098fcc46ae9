package io.doudou.generator;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;
import javax.tools.JavaFileObject;

/**
 * Tells the types that reach a database, a service or a topic from those that only compute, such as
 * a parser. It judges by fields and by the text of a source, because javac shows no bodies of other
 * classes.
 *
 * @param readsClassFiles whether it also judges by the names in a class file
 */
record ContextTypes(Elements elements, boolean readsClassFiles) {

    private static final Set<String> OF_DATA =
            Set.of(
                    "io.doudou.data.Dao",
                    "io.doudou.data.Database",
                    "org.jooq.DSLContext",
                    "javax.sql.DataSource");

    private static final Pattern ASKS =
            Pattern.compile("\\b(Caller|Tenant)(\\.|::)(current|find)\\b");

    /** The same methods in a class file, where each name follows its length. */
    private static final Pattern IS_ASKED = Pattern.compile("\\x00(\\x07current|\\x04find)");

    /** Keeps the search out of the depths of libraries. */
    private static final int DEPTH_MAX = 5;

    /** Whether the class of a method does, or one that it is given. */
    boolean needsContext(ExecutableElement method) {
        if (!(method.getEnclosingElement() instanceof TypeElement owner)) {
            return false;
        }
        var seen = new HashSet<TypeElement>();
        var level = new HashSet<>(Set.of(owner));
        for (var parameter : method.getParameters()) {
            addTypes(parameter.asType(), level);
        }
        for (int depth = 0; depth < DEPTH_MAX; depth++) {
            var next = new HashSet<TypeElement>();
            for (var each : level) {
                if (isKnown(each)) {
                    return true;
                }
                if (seen.add(each) && !each.getQualifiedName().toString().startsWith("java.")) {
                    addParts(each, next);
                }
            }
            level = next;
        }
        return false;
    }

    /** An open interface of the program may stand for any class, as that of a repository does. */
    private boolean isKnown(TypeElement type) {
        return OF_DATA.contains(type.getQualifiedName().toString())
                || CallScanner.has(type, "io.doudou.service.Service")
                || type.getEnclosedElements().stream()
                        .anyMatch(it -> CallScanner.has(it, "io.doudou.service.Topic"))
                || (type.getKind() == ElementKind.INTERFACE
                        && type.getPermittedSubclasses().isEmpty()
                        && isOfModule(type))
                || (type.getKind() == ElementKind.CLASS
                        && !type.getNestingKind().isNested()
                        && asksForContext(type));
    }

    /** An incremental build has some of the module's types only as class files. */
    private boolean isOfModule(TypeElement type) {
        var file = elements.getFileObjectOf(type);
        return file != null
                && (file.getKind() == JavaFileObject.Kind.SOURCE
                        || ("file".equals(file.toUri().getScheme())
                                && !type.getQualifiedName().toString().startsWith("io.doudou.")));
    }

    private boolean asksForContext(TypeElement type) {
        var file = elements.getFileObjectOf(type);
        if (file == null) {
            return false;
        }
        try {
            return file.getKind() == JavaFileObject.Kind.SOURCE
                    ? ASKS.matcher(file.getCharContent(true)).find()
                    : readsClassFiles && !isOfPlatform(type) && namesQuestion(file);
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot read " + file.getName(), failure);
        }
    }

    private static boolean isOfPlatform(TypeElement type) {
        var name = type.getQualifiedName().toString();
        return name.startsWith("java.") || name.startsWith("io.doudou.");
    }

    private static boolean namesQuestion(JavaFileObject classFile) throws IOException {
        try (var bytes = classFile.openInputStream()) {
            var constants = new String(bytes.readAllBytes(), StandardCharsets.ISO_8859_1);
            return (constants.contains("io/doudou/call/Caller")
                            || constants.contains("io/doudou/call/Tenant"))
                    && IS_ASKED.matcher(constants).find();
        }
    }

    private static void addParts(TypeElement type, Set<TypeElement> parts) {
        var held = new ArrayList<TypeMirror>(List.of(type.getSuperclass()));
        ElementFilter.fieldsIn(type.getEnclosedElements()).forEach(it -> held.add(it.asType()));
        held.forEach(it -> addTypes(it, parts));
    }

    /** With those of its elements, as in a list of steps. */
    private static void addTypes(TypeMirror type, Set<TypeElement> types) {
        if (type instanceof DeclaredType declared
                && declared.asElement() instanceof TypeElement element) {
            types.add(element);
            declared.getTypeArguments().forEach(it -> addTypes(it, types));
        }
    }
}
