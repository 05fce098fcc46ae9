package io.doudou.lanes;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A module whose classes and test class path Maven has written.
 *
 * @param name its folder, from the root of the tree
 */
record BuiltModule(Path root, String name) {

    /** The classes that Surefire takes for tests, so that {@code mvn verify} runs the same. */
    private static final Pattern TEST_FILE = Pattern.compile("(Test.*|.*Tests?|.*TestCase)\\.java");

    private static final Pattern PROSE = Pattern.compile("\\.md\"|[\"/]docs/|/docs\"");

    Path folder() {
        return root.resolve(name);
    }

    /** Whether one of its tests names a page, or the folder of the manual. */
    boolean readsProse() throws IOException {
        try (var files = Files.walk(folder().resolve("src/test/java"))) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                if (PROSE.matcher(Files.readString(file, ISO_8859_1)).find()) {
                    return true;
                }
            }
        }
        return false;
    }

    List<Path> classPath() throws IOException {
        var target = folder().resolve("target");
        var path = new ArrayList<Path>();
        path.add(target.resolve("test-classes"));
        path.add(target.resolve("classes"));
        var libraries = Files.readString(target.resolve("test-classpath.txt")).strip();
        for (var library : libraries.split(File.pathSeparator)) {
            path.add(Path.of(library));
        }
        return path;
    }

    /** Asks JUnit which classes have tests in a lane. That loads them, but runs no code of them. */
    List<String> testClasses(Lane lane, Launcher launcher) throws IOException {
        var candidates = candidates();
        if (candidates.isEmpty()) {
            return List.of();
        }
        try (var loader = new URLClassLoader(urls(), Launcher.class.getClassLoader())) {
            var request =
                    LauncherDiscoveryRequestBuilder.request()
                            .selectors(
                                    candidates.stream().map(it -> selectClass(loader, it)).toList())
                            .filters(lane.filter());
            var plan = launcher.discover(request.build());
            return plan.getRoots().stream()
                    .flatMap(engine -> plan.getChildren(engine).stream())
                    .map(test -> ((ClassSource) test.getSource().orElseThrow()).getClassName())
                    .sorted()
                    .toList();
        }
    }

    /** By their sources, because the class of a deleted test may still be there. */
    private List<String> candidates() throws IOException {
        var sources = folder().resolve("src/test/java");
        if (!Files.isDirectory(sources)) {
            return List.of();
        }
        try (var files = Files.walk(sources)) {
            return files.filter(it -> TEST_FILE.matcher(it.getFileName().toString()).matches())
                    .map(it -> sources.relativize(it).toString().replace(File.separatorChar, '.'))
                    .map(it -> it.substring(0, it.length() - ".java".length()))
                    .toList();
        }
    }

    private URL[] urls() throws IOException {
        var urls = new ArrayList<URL>();
        for (var entry : classPath()) {
            urls.add(entry.toUri().toURL());
        }
        return urls.toArray(URL[]::new);
    }
}
