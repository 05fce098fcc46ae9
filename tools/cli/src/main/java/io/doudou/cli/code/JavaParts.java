package io.doudou.cli.code;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Javac;
import io.doudou.cli.project.SourceText;
import io.doudou.cli.project.SyntaxTree;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A Java file, cut into the parts that are merged separately. Joined, they are the file.
 *
 * @param imports the text up to the end of the last import
 * @param header from there to the opening brace of the first type; all of an enum
 * @param members each with the comments before it, by name; that of a method ends in parentheses
 * @param tail the text after the last member
 * @param isRecord whether the type is a record
 * @param orders the names of the components of each record
 */
record JavaParts(
        String imports,
        String header,
        Map<String, String> members,
        String tail,
        boolean isRecord,
        Map<String, List<String>> orders) {

    /** Comments, strings and brackets. */
    private static final Pattern TOKEN =
            Pattern.compile("//.*|/\\*(?s:.*?)\\*/|\"(?:[^\"\\\\]++|\\\\.)*+\"|[(){]");

    private static final Pattern TRAILING_COMMENT = Pattern.compile("[ \\t]*(//.*|/\\*.*?\\*/)");

    /**
     * Parses a file.
     *
     * @throws Failure when it has syntax errors
     */
    static JavaParts of(Javac javac, Path root, String path, String text) {
        return parse(javac, root, path, text, source -> new Cutter(source, text).parts());
    }

    /** Reads the syntax tree of a file, or fails as {@link #of} does. */
    static <T> T parse(
            Javac javac, Path root, String path, String text, Function<SyntaxTree, T> reader) {
        return javac.parse(
                SourceText.of(root.resolve(path), text),
                (analysis, compilation) -> {
                    if (!compilation.succeeded()) {
                        throw new Failure(
                                path + " has syntax errors, so no file was changed",
                                compilation.errors().stream().map(it -> it.format(root)).toList());
                    }
                    return reader.apply(SyntaxTree.of(analysis));
                });
    }

    private record Cutter(SyntaxTree source, String text) {

        JavaParts parts() {
            var unit = source.unit();
            Tree last =
                    unit.getImports().isEmpty() ? unit.getPackage() : unit.getImports().getLast();
            int start = last == null ? 0 : afterComment(source.end(last));
            Tree first = unit.getTypeDecls().isEmpty() ? unit : unit.getTypeDecls().getFirst();
            var members = new LinkedHashMap<String, String>();
            var orders = new LinkedHashMap<String, List<String>>();
            if (!(first instanceof ClassTree type) || type.getKind() == Tree.Kind.ENUM) {
                return new JavaParts(
                        text.substring(0, start),
                        text.substring(start),
                        members,
                        "",
                        false,
                        orders);
            }
            int body = body(start);
            int end = body;
            for (var member : type.getMembers()) {
                if (source.end(member) > end) {
                    var name = name(member);
                    var key = members.containsKey(name) ? members.size() + name : name;
                    members.put(key, text.substring(end, source.end(member)));
                    end = source.end(member);
                }
            }
            addOrders(type, type.getSimpleName().toString(), orders);
            return new JavaParts(
                    text.substring(0, start),
                    text.substring(start, body),
                    members,
                    text.substring(end),
                    type.getKind() == Tree.Kind.RECORD,
                    orders);
        }

        /** A comment in the rest of a line belongs to that line. */
        private int afterComment(int position) {
            var comment = TRAILING_COMMENT.matcher(text).region(position, text.length());
            return comment.lookingAt() ? comment.end() : position;
        }

        /** The position behind the first brace that is not within parentheses. */
        private int body(int start) {
            int depth = 0;
            for (var token = TOKEN.matcher(text).region(start, text.length()); token.find(); ) {
                if (depth == 0 && token.group().equals("{")) {
                    return token.end();
                }
                depth += token.group().equals("(") ? 1 : token.group().equals(")") ? -1 : 0;
            }
            return text.length();
        }

        private static String name(Tree member) {
            return switch (member) {
                case MethodTree method -> method.getName() + "()";
                case VariableTree field -> field.getName().toString();
                case ClassTree type -> type.getSimpleName().toString();
                default -> "the initializer";
            };
        }

        private static void addOrders(
                ClassTree type, String name, Map<String, List<String>> orders) {
            if (type.getKind() == Tree.Kind.RECORD) {
                var components = type.getMembers().stream().filter(DeclaredClass::isComponent);
                orders.put(name, components.map(Cutter::name).toList());
            }
            for (var member : type.getMembers()) {
                if (member instanceof ClassTree nested) {
                    addOrders(nested, name + "." + nested.getSimpleName(), orders);
                }
            }
        }
    }
}
