package io.doudou.cli.project;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The class path of one module, as Maven resolved it: jars and other modules. Cached in {@code
 * target/doudou} until a {@code pom.xml} changes.
 *
 * @param entries in the order of Maven
 */
public record Libraries(List<Entry> entries) {

    public static final Libraries NONE = new Libraries(List.of());

    private static final Set<String> COMPILE = Set.of("compile", "provided", "system");
    private static final Set<String> RUN = Set.of("compile", "runtime");

    /**
     * {@code group:artifact:type[:classifier]:version:scope:/absolute/path}, then a module's name.
     */
    private static final Pattern LINE =
            Pattern.compile(
                    "\\s*[^:\\s]+:([^:]+):[^:]+:(?:[^:]+:)?[^:]+"
                            + ":(compile|provided|system|runtime|test):(.+?)"
                            + "(?: \\(optional\\))?(?: -- module .*)?\\s*");

    /** A library with its Maven scope. */
    public record Entry(String scope, Path path) {

        /** A copy for a module that needs the library only in this scope. */
        Entry in(String other) {
            return scope.equals("compile") ? new Entry(other, path) : this;
        }
    }

    /** The classes of another module. */
    static Libraries ofClasses(Path folder) {
        return new Libraries(List.of(new Entry("compile", folder)));
    }

    /** These libraries, then the others. */
    Libraries and(Libraries others) {
        var all = new ArrayList<>(entries);
        all.addAll(others.entries);
        return new Libraries(List.copyOf(all));
    }

    /** A copy with the classes of these modules in place of their installed jars. */
    Libraries withClassesOf(List<Module> modules) {
        return new Libraries(entries.stream().map(entry -> withClassesOf(modules, entry)).toList());
    }

    private static Entry withClassesOf(List<Module> modules, Entry entry) {
        var path = entry.path().normalize();
        for (var module : modules) {
            var jar = module.name() + "-" + module.version() + ".jar";
            if (String.valueOf(path.getFileName()).equals(jar)) {
                return new Entry(entry.scope(), module.classes());
            }
        }
        return new Entry(entry.scope(), path);
    }

    /** The compile class path. */
    public List<Path> toCompile() {
        return inScope(COMPILE);
    }

    /** The runtime class path. */
    public List<Path> toRun() {
        return inScope(RUN);
    }

    private List<Path> inScope(Set<String> scopes) {
        return entries.stream()
                .filter(entry -> scopes.contains(entry.scope()))
                .map(Entry::path)
                .toList();
    }

    /** A class loader that sees the JDK and this class path, and nothing of this program. */
    public static URLClassLoader loader(List<Path> classPath) {
        var urls = classPath.stream().map(Libraries::url).toArray(URL[]::new);
        return new URLClassLoader(urls, ClassLoader.getPlatformClassLoader());
    }

    private static URL url(Path entry) {
        try {
            return entry.toUri().toURL();
        } catch (MalformedURLException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /**
     * The libraries that are known without Maven: the cached list unless a {@code pom.xml} is
     * newer, or those of an installed release.
     */
    static Optional<Libraries> known(Project project, Module module) {
        return cached(project, module)
                .or(() ->
                        Installation.current()
                                .flatMap(ReleasedLibraries::of)
                                .flatMap(released -> released.of(project, module)));
    }

    /** The list that Maven has just written, whatever the times of the POMs say. */
    static Optional<Libraries> listed(Project project, Module module) {
        try {
            return Optional.of(parse(Files.readAllLines(module.libraryList()), project.modules()));
        } catch (IOException failed) {
            return Optional.empty();
        }
    }

    /**
     * The folder of classes that the last list of a module has for an artifact, in place of a jar.
     */
    static Optional<Path> listedClasses(Module module, String artifact) {
        try {
            var lines =
                    Files.readAllLines(module.libraryList()).stream()
                            .filter(line -> line.contains(":" + artifact + ":"))
                            .toList();
            return parse(lines).entries().stream()
                    .map(Entry::path)
                    .filter(path -> path.endsWith("target/classes"))
                    .findFirst();
        } catch (IOException none) {
            return Optional.empty();
        }
    }

    private static Optional<Libraries> cached(Project project, Module module) {
        try {
            return isCurrent(project, module.libraryList())
                    ? listed(project, module).filter(Libraries::arePresent)
                    : Optional.empty();
        } catch (IOException missing) {
            return Optional.empty(); // Maven writes it again.
        }
    }

    private static boolean isCurrent(Project project, Path list) throws IOException {
        var written = Files.getLastModifiedTime(list);
        for (var module : project.modules()) {
            var pom = module.folder().resolve("pom.xml");
            if (Files.getLastModifiedTime(pom).compareTo(written) >= 0) {
                return false;
            }
        }
        return true;
    }

    /** Gives a new list the time at which Maven began, because it has missed a later POM. */
    static void dateBack(Module module, FileTime started) {
        try {
            if (Files.getLastModifiedTime(module.libraryList()).compareTo(started) > 0) {
                Files.setLastModifiedTime(module.libraryList(), started);
            }
        } catch (IOException missing) {
            // Maven has failed before this module.
        }
    }

    private boolean arePresent() {
        return entries.stream()
                .map(Entry::path)
                .allMatch(path -> Files.exists(path) || path.endsWith("target/classes"));
    }

    static Libraries parse(List<String> lines) {
        return parse(lines, List.of());
    }

    private static Libraries parse(List<String> lines, List<Module> modules) {
        var entries = new ArrayList<Entry>();
        for (var line : lines) {
            var matcher = LINE.matcher(line.replaceAll("\033\\[[0-9;]*m", ""));
            if (matcher.matches()) {
                var path = currentPath(matcher.group(1), Path.of(matcher.group(3)), modules);
                entries.add(new Entry(matcher.group(2), path));
            }
        }
        return new Libraries(List.copyOf(entries));
    }

    /** The list of a project that was moved or copied names its modules in their old place. */
    private static Path currentPath(String artifact, Path listed, List<Module> modules) {
        var named = modules.stream().filter(module -> module.name().equals(artifact)).toList();
        return named.size() == 1 && listed.endsWith("target/classes")
                ? named.getFirst().classes()
                : listed;
    }
}
