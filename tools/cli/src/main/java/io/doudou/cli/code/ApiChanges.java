package io.doudou.cli.code;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import javax.lang.model.element.Modifier;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** Compares two versions of a service's sources, and lists the breaking changes. */
public final class ApiChanges {

    /** The annotations that decide what is sent. */
    private static final Set<String> WIRE_ANNOTATIONS =
            Set.of(
                    "Get",
                    "Post",
                    "Put",
                    "Patch",
                    "Delete",
                    "Head",
                    "Path",
                    "Server",
                    "Query",
                    "Header",
                    "Cookie",
                    "Separator",
                    "DeepObject",
                    "Body",
                    "Content",
                    "Accept",
                    "Multipart",
                    "Part",
                    "JsonName",
                    "Discriminator");

    private final Map<String, Type> before;
    private final Map<String, Type> now;
    private final List<String> messages = new ArrayList<>();
    private final List<String> wireMessages = new ArrayList<>();

    private ApiChanges(Map<String, Type> before, Map<String, Type> now) {
        this.before = before;
        this.now = now;
    }

    /**
     * One sentence for each change that breaks callers.
     *
     * @param before the text of each file by its name; files that are not Java have no types
     */
    public static List<String> breaking(Map<String, String> before, Map<String, String> now)
            throws IOException {
        return between(before, now).forCallers();
    }

    /** Compares two versions, each with the text of its files by their names. */
    public static ApiChanges between(Map<String, String> before, Map<String, String> now)
            throws IOException {
        var changes = new ApiChanges(types(before), types(now));
        changes.before.forEach(changes::compare);
        return changes;
    }

    /** One sentence for each change that breaks callers. */
    public List<String> forCallers() {
        return List.copyOf(messages);
    }

    /** One sentence for each change that callers compile with, but the old sources get wrong. */
    public List<String> onTheWire() {
        return List.copyOf(wireMessages);
    }

    private void compare(String name, Type old) {
        var type = now.get(name);
        if (type == null) {
            int dot = name.lastIndexOf('.');
            if (dot < 0 || now.containsKey(name.substring(0, dot))) {
                messages.add(name + " is gone");
            }
            return;
        }
        compareWire(name, old.wire(), type.wire());
        for (var was : old.members().values()) {
            var member = name + "." + was.name();
            var is = type.members().get(was.name());
            if (is == null) {
                messages.add(member + " is gone");
            } else {
                compare(member, was, is);
                if (old.isRecord() && was.isNullable() && !is.isNullable()) {
                    messages.add(member + " is now required");
                }
            }
        }
        if (old.isRecord()) {
            type.members().keySet().stream()
                    .filter(member -> !old.members().containsKey(member))
                    .forEach(member -> messages.add("new " + name + "(...) needs " + member));
            if (isReordered(old.members().keySet(), type.members().keySet())) {
                var order = String.join(", ", type.members().keySet());
                messages.add("new " + name + "(...) has another order now: " + order);
            }
        }
    }

    /** Whether names that are in both have changed places, which the compiler may not notice. */
    private static boolean isReordered(Collection<String> was, Collection<String> is) {
        return !was.stream()
                .filter(is::contains)
                .toList()
                .equals(is.stream().filter(was::contains).toList());
    }

    private void compare(String name, Member was, Member is) {
        compareWire(name, was.wire(), is.wire());
        if (!was.type().equals(is.type())) {
            messages.add(name + " is " + is.type() + " now, and was " + was.type());
        }
        if (!typesOf(was).equals(typesOf(is)) || isReordered(namesOf(was), namesOf(is))) {
            messages.add(name + " takes " + signature(is) + " now, and took " + signature(was));
            return;
        }
        for (int i = 0; i < was.parameters().size(); i++) {
            var parameter = is.parameters().get(i);
            compareWire(name, sent(was, was.parameters().get(i)), sent(is, parameter));
            if (was.parameters().get(i).isNullable() && !parameter.isNullable()) {
                messages.add(name + ": " + parameter.name() + " is now required");
            }
        }
    }

    private void compareWire(String name, String was, String is) {
        if (!withoutVariableNames(was).equals(withoutVariableNames(is))) {
            wireMessages.add(name + " has " + shown(is) + " now, and had " + shown(was));
        }
    }

    private static String withoutVariableNames(String wire) {
        return wire.replaceAll("\\{\\w+}", "{}");
    }

    private static String shown(String wire) {
        return wire.isEmpty() ? "no annotation" : wire;
    }

    /** The annotations of a parameter, and its name if that is sent. */
    private static String sent(Member method, Member parameter) {
        var variable = "{" + parameter.name() + "}";
        if (parameter.wire().matches(".*@(Body|Content|(Query|Header|Cookie|JsonName)\\().*")) {
            return parameter.wire();
        }
        var name = method.wire().contains(variable) ? variable : parameter.name();
        return (parameter.wire() + " " + name).strip();
    }

    private static List<String> typesOf(Member member) {
        return member.parameters().stream().map(Member::type).toList();
    }

    private static List<String> namesOf(Member member) {
        return member.parameters().stream().map(Member::name).toList();
    }

    private static String signature(Member method) {
        return method.parameters().stream()
                .map(each -> each.type() + " " + each.name())
                .collect(Collectors.joining(", ", "(", ")"));
    }

    // --- Sources ---------------------------------------------------------------------------------

    private record Type(boolean isRecord, String wire, Map<String, Member> members) {}

    /** A method, a parameter, a component or a constant. */
    private record Member(
            String name, String type, boolean isNullable, String wire, List<Member> parameters) {}

    private static Map<String, Type> types(Map<String, String> sources) throws IOException {
        var units = sources.entrySet().stream().map(ApiChanges::source).toList();
        var types = new TreeMap<String, Type>();
        if (units.isEmpty()) {
            return types;
        }
        var compiler = ToolProvider.getSystemJavaCompiler();
        var task =
                (JavacTask)
                        compiler.getTask(null, null, _ -> {}, List.of("-proc:none"), null, units);
        for (var unit : task.parse()) {
            for (var tree : unit.getTypeDecls()) {
                if (tree instanceof ClassTree type) {
                    add("", type, types);
                }
            }
        }
        return types;
    }

    private static JavaFileObject source(Map.Entry<String, String> file) {
        return SimpleJavaFileObject.forSource(
                URI.create("string:///" + file.getKey()), file.getValue());
    }

    private static void add(String outer, ClassTree tree, Map<String, Type> types) {
        var name = outer + tree.getSimpleName();
        var members = new LinkedHashMap<String, Member>();
        boolean isRecord = tree.getKind() == Tree.Kind.RECORD;
        for (var member : tree.getMembers()) {
            switch (member) {
                // Builders and overloads only repeat the components and parameters.
                case ClassTree type when type.getKind() != Tree.Kind.CLASS ->
                        add(name + ".", type, types);
                case VariableTree field
                        when !isRecord
                                || !field.getModifiers().getFlags().contains(Modifier.STATIC) ->
                        members.put(field.getName().toString(), member(field));
                case MethodTree method
                        when tree.getKind() == Tree.Kind.INTERFACE && method.getBody() == null ->
                        members.put(method.getName().toString(), member(method));
                default -> {}
            }
        }
        types.put(name, new Type(isRecord, wire(tree.getModifiers()), members));
    }

    private static Member member(VariableTree tree) {
        return member(tree.getName(), tree.getModifiers(), tree.getType(), List.of());
    }

    private static Member member(MethodTree tree) {
        var parameters = tree.getParameters().stream().map(ApiChanges::member).toList();
        return member(tree.getName(), tree.getModifiers(), tree.getReturnType(), parameters);
    }

    private static Member member(
            CharSequence name, ModifiersTree modifiers, Tree type, List<Member> parameters) {
        var all = modifiers.getAnnotations() + " " + type;
        var plain = String.valueOf(type).replaceAll("@Nullable\\s*(\\(\\))?\\s*", "");
        boolean isNullable = all.replaceAll("<.*", "").contains("Nullable");
        return new Member(name.toString(), unboxed(plain), isNullable, wire(modifiers), parameters);
    }

    /** The annotations that decide what is sent, without their packages. */
    private static String wire(ModifiersTree modifiers) {
        return modifiers.getAnnotations().stream()
                .map(each ->
                        each.toString()
                                .replaceFirst("^@([\\w.]*\\.)?", "")
                                .replace("(value = ", "("))
                .filter(each -> WIRE_ANNOTATIONS.contains(each.replaceFirst("\\(.*", "")))
                .sorted()
                .map("@"::concat)
                .collect(Collectors.joining(" "));
    }

    /** Ignores boxing, so that a value that becomes optional is not reported as another type. */
    private static String unboxed(String type) {
        return switch (type) {
            case "Integer" -> "int";
            case "Long" -> "long";
            case "Double" -> "double";
            case "Float" -> "float";
            case "Boolean" -> "boolean";
            default -> type;
        };
    }
}
