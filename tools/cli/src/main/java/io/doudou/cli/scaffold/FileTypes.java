package io.doudou.cli.scaffold;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;

import io.doudou.cli.project.Compilation;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.JavaFile;
import io.doudou.cli.project.Javac;
import io.doudou.cli.project.SyntaxTree;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Splits a single-file program into its types, each with its comments, so that they can move to
 * separate files.
 *
 * @param packageName empty if the file has none
 * @param header the text above the imports, such as a licence
 * @param imports the import lines, without line breaks
 */
record FileTypes(String packageName, String header, List<String> imports, List<Type> types) {

    /** Directives for tools that run a file, such as {@code //DEPS}. */
    private static final Pattern DIRECTIVE =
            Pattern.compile("(//[A-Z_]+ |\\h*//\\h*DEFAULTS\\h+\\d|///?(usr|bin)/).*");

    /**
     * One type.
     *
     * @param text with its comments
     */
    record Type(String name, String text, boolean hasMain) {}

    /**
     * Reads the types.
     *
     * @throws Failure when the file has errors in syntax, or a main outside of a class
     */
    static FileTypes of(JavaFile file) {
        try (var javac = new Javac()) {
            return javac.parse(
                    file.source(), (analysis, compilation) -> of(file, analysis, compilation));
        }
    }

    private static FileTypes of(JavaFile file, Javac.Analysis analysis, Compilation compilation) {
        if (!compilation.succeeded()) {
            var folder = file.path().resolveSibling("").toAbsolutePath();
            var errors = compilation.errors().stream().map(error -> error.format(folder)).toList();
            throw new Failure("it does not compile", errors);
        }
        return new Splitter(file, SyntaxTree.of(analysis)).types();
    }

    /** The type to start: the one with the name of the file, or else the first with a main. */
    Optional<String> main(String fileName) {
        return types.stream()
                .filter(Type::hasMain)
                .map(Type::name)
                .min(Comparator.comparing(name -> !name.equals(fileName)));
    }

    /** The source of one type in a package. */
    String source(Type type, String newPackage) {
        var used = imports.stream().filter(line -> isUsed(line, type.text()));
        var text = new StringBuilder(header);
        text.append("package ").append(newPackage).append(";\n\n");
        var lines = used.collect(Collectors.joining("\n"));
        text.append(lines.isEmpty() ? "" : lines + "\n\n");
        return text.append(type.text()).append('\n').toString();
    }

    /** Whether a text uses the simple name of an import; always true for a wildcard. */
    private static boolean isUsed(String line, String text) {
        var name = line.substring(line.lastIndexOf('.') + 1).replace(";", "").strip();
        return name.equals("*")
                || line.startsWith("import module")
                || Pattern.compile("\\b" + Pattern.quote(name) + "\\b").matcher(text).find();
    }

    /** Splits a file at the source positions that the compiler reports. */
    private record Splitter(JavaFile file, SyntaxTree source) {

        FileTypes types() {
            var unit = source.unit();
            var preamble = new ArrayList<Tree>(unit.getImports());
            if (unit.getPackage() != null) {
                preamble.addFirst(unit.getPackage());
            }
            var begin = preamble.isEmpty() ? 0 : source.start(preamble.getFirst());
            var end = preamble.isEmpty() ? 0 : source.end(preamble.getLast());
            var types = new ArrayList<Type>();
            for (var tree : unit.getTypeDecls()) {
                if (tree instanceof ClassTree type) {
                    types.add(type(type, end));
                    end = source.end(tree);
                }
            }
            return new FileTypes(
                    unit.getPackage() == null ? "" : unit.getPackage().getPackageName().toString(),
                    withoutDirectives(text(0, begin)),
                    unit.getImports().stream()
                            .map(it -> text(source.start(it), source.end(it)))
                            .toList(),
                    types);
        }

        private Type type(ClassTree type, int begin) {
            var name = type.getSimpleName().toString();
            var text = withoutDirectives(text(begin, source.end(type))).strip();
            if (!Pattern.compile("\\b(class|record|enum|interface)\\s+" + name + "\\b")
                    .matcher(text)
                    .find()) {
                throw new Failure("the main method is outside a class: move it into one first");
            }
            return new Type(name, text, type.getMembers().stream().anyMatch(Splitter::isMain));
        }

        private static boolean isMain(Tree member) {
            return member instanceof MethodTree method && method.getName().contentEquals("main");
        }

        private String text(int begin, int end) {
            return file.text().substring(begin, end).replace("\r\n", "\n");
        }

        private static String withoutDirectives(String text) {
            var rest =
                    text.lines()
                            .filter(line -> !DIRECTIVE.matcher(line).matches())
                            .collect(Collectors.joining("\n"))
                            .strip();
            return rest.isEmpty() ? "" : rest + "\n";
        }
    }
}
