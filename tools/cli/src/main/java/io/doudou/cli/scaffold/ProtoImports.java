package io.doudou.cli.scaffold;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Finds the files that a {@code .proto} file imports, in its folder and those above. */
final class ProtoImports {

    private static final Pattern TEXT_OR_COMMENT =
            Pattern.compile("(\"[^\"\\n]*\"|'[^'\\n]*')|//.*|/\\*(?s:.*?)\\*/");
    private static final Pattern IMPORT =
            Pattern.compile("\\bimport\\s*(?:public|weak|option)?\\s*[\"']([^\"'\\n]+)[\"']\\s*;");

    /** The files that the project gets from a library. */
    private static final Pattern COMMON =
            Pattern.compile("google/(protobuf/.*|(api|rpc|type|longrunning)/\\w+\\.proto)");

    private final List<Path> roots = new ArrayList<>();
    private final Map<String, String> found = new TreeMap<>();

    private ProtoImports(Path file) {
        for (var folder = file.toAbsolutePath().normalize().getParent();
                folder != null;
                folder = folder.getParent()) {
            roots.add(folder);
            roots.add(folder.resolve("third_party"));
        }
    }

    /**
     * The texts of all direct and indirect imports, by their paths.
     *
     * @throws Failure when one is missing
     */
    static Map<String, String> of(Path file) {
        var imports = new ProtoImports(file);
        imports.follow(file);
        return imports.found;
    }

    static String text(Path file) {
        FileTree.require(file);
        try {
            return Files.readString(file);
        } catch (IOException broken) {
            throw new Failure("cannot read " + file + " as UTF-8: " + broken, broken);
        }
    }

    private void follow(Path file) {
        for (var each :
                IMPORT.matcher(TEXT_OR_COMMENT.matcher(text(file)).replaceAll("$1"))
                        .results()
                        .toList()) {
            var name = each.group(1);
            if (!COMMON.matcher(name).matches() && !found.containsKey(name)) {
                var imported = find(name, file);
                found.put(name, text(imported));
                follow(imported);
            }
        }
    }

    private Path find(String name, Path importer) {
        if (!name.matches("\\w[\\w./-]*\\.proto") || name.contains("..")) {
            throw new Failure(
                    importer
                            + " imports "
                            + name
                            + ": write a relative path such as shop/money.proto");
        }
        return roots.stream()
                .map(root -> root.resolve(name))
                .filter(Files::isRegularFile)
                .findFirst()
                .orElseThrow(() ->
                        new Failure(
                                "%s imports %s, which is missing: put it at %s"
                                        .formatted(
                                                importer, name, roots.getFirst().resolve(name))));
    }
}
