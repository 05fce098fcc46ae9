package io.doudou.cli.run;

import io.doudou.cli.project.Module;
import io.doudou.cli.project.Names;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads from the text of sources what a program serves. The plan needs that before anything is
 * compiled, and also for code that does not compile.
 */
final class Sources {

    private static final Pattern ROUTES = Pattern.compile("\\b([A-Z]\\w*Routes)\\s*\\.\\s*of\\b");

    private static final Pattern PUBLIC =
            Pattern.compile("@(?:io\\.doudou\\.service\\.)?Public\\b|\\.asPublic\\(\\)");

    private static final Pattern COMMENT_LINE = Pattern.compile("(?m)^[ \\t]*(?://|/?\\*).*$");

    private Sources() {}

    /**
     * Whether a program runs another that it depends on, and does not merely call it: it uses the
     * other's main class, or serves the same interface.
     */
    static boolean runs(Module program, Module other) {
        var main = other.mainClass().orElseThrow();
        return texts(program).anyMatch(text -> uses(text, main))
                || routes(program).stream().anyMatch(routes(other)::contains);
    }

    private static boolean uses(String text, String className) {
        var folder = Names.packageOf(className);
        var isInScope =
                text.contains("package " + folder + ";")
                        || text.contains("import " + folder + ".*");
        var name = isInScope ? Names.simpleName(className) : className;
        return Pattern.compile("\\b" + Pattern.quote(name) + "(?:[.;]|::)").matcher(text).find();
    }

    /** Whether a program serves an interface that none of the others serves. */
    static boolean servesMoreThan(Module program, List<Module> others) {
        var own = new HashSet<>(routes(program));
        others.forEach(other -> own.removeAll(routes(other)));
        return !own.isEmpty();
    }

    /** Whether a module marks something for the gateway. */
    static boolean marksPublic(Module module) {
        return texts(module).anyMatch(text -> PUBLIC.matcher(text).find());
    }

    /** The generated classes of routes that a module uses. */
    private static Set<String> routes(Module module) {
        return texts(module)
                .flatMap(text -> ROUTES.matcher(text).results())
                .map(match -> match.group(1))
                .collect(Collectors.toSet());
    }

    private static Stream<String> texts(Module module) {
        return module.javaFiles().stream().map(Sources::text);
    }

    private static String text(Path file) {
        try {
            var text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
            return COMMENT_LINE.matcher(text).replaceAll("");
        } catch (IOException removed) {
            return "";
        }
    }
}
