package io.doudou.cli.pack;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Service;
import io.doudou.hosted.PackedPrograms;
import io.doudou.hosted.ProgramVariables;

import java.io.IOException;
import java.lang.classfile.ClassModel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** Finds what keeps the built services of a system from sharing a process. */
public final class SharingCheck {

    /**
     * A jar in a repository: the folder of the artifact, that of the version, and the file, which
     * may have a classifier.
     */
    private static final Pattern JAR =
            Pattern.compile("(.*[/\\\\]([^/\\\\]+))[/\\\\]([^/\\\\]+)[/\\\\]\\2-\\3(-.+)?\\.jar");

    /** Doudou applies these to every application that has them on its class path. */
    private static final List<String> EXTENSIONS =
            Stream.of("app.Extension", "app.LogLibrary", "http.Surface", "http.Tracing")
                    .map("META-INF/services/io.doudou."::concat)
                    .toList();

    /** Libraries read these once for the JVM, and not through the class loader of a service. */
    private static final List<String> OF_PROCESS =
            Stream.concat(
                            Stream.of("logback.xml", "simplelogger.properties"),
                            Stream.of("xml", "properties", "json", "yaml", "yml")
                                    .map("log4j2."::concat))
                    .toList();

    private final List<Service> services;

    public SharingCheck(List<Service> services) {
        this.services = services;
    }

    /** One sentence for each obstacle. */
    public List<String> obstacles() {
        var jars = new TreeMap<String, List<Path>>();
        services.forEach(it -> jars.put(SystemPacking.nameOf(it), it.jars()));
        var all = new ArrayList<>(versions(jars));
        if (all.isEmpty()
                && librariesOfAll(services).stream().noneMatch(SharingCheck::hasLauncher)) {
            all.add("this needs Doudou 0.6.0 or later; run: doudou upgrade");
        }
        all.addAll(prefixes());
        all.addAll(files());
        var classes = new TreeMap<String, List<ClassModel>>();
        services.forEach(it -> classes.put(SystemPacking.nameOf(it), new UsedClasses(it).read()));
        classes.forEach((name, own) -> all.addAll(new ProcessWideCode(name, own).uses()));
        all.addAll(RelativePaths.shared(classes));
        services.forEach(it -> all.addAll(extensions(it)));
        return all;
    }

    /** Each library once, in the order in which the services name them. */
    static List<Path> librariesOfAll(List<Service> services) {
        return services.stream().flatMap(it -> it.jars().stream()).distinct().toList();
    }

    private static boolean hasLauncher(Path library) {
        return has(library, PackedPrograms.MAIN.replace('.', '/') + ".class");
    }

    /** One sentence for each library of which the programs need several versions. */
    static List<String> versions(Map<String, List<Path>> programs) {
        var byArtifact = new LinkedHashMap<String, Map<Path, String>>();
        for (var program : programs.entrySet()) {
            for (var jar : program.getValue()) {
                var match = JAR.matcher(jar.toString());
                byArtifact
                        .computeIfAbsent(
                                match.matches() ? match.group(1) + match.group(4) : jar.toString(),
                                _ -> new LinkedHashMap<>())
                        .putIfAbsent(jar, program.getKey() + " needs " + jar.getFileName());
            }
        }
        return byArtifact.values().stream()
                .filter(needs -> needs.size() > 1)
                .map(needs -> String.join(", and ", needs.values()))
                .map(needs ->
                        needs + "; choose one version in the dependencyManagement of the" + " root")
                .toList();
    }

    private List<String> prefixes() {
        var first = new HashMap<String, String>();
        var sentences = new ArrayList<String>();
        for (var name : services.stream().map(SystemPacking::nameOf).toList()) {
            var prefix = ProgramVariables.prefix(name);
            var other = first.putIfAbsent(prefix, name);
            if (other != null) {
                sentences.add(
                        "the settings of both %s and %s would begin with %s; rename one folder"
                                .formatted(other, name, prefix));
            }
        }
        return sentences;
    }

    private List<String> files() {
        var all = services.stream().map(SharingCheck::filesOfProcess).toList();
        var names = new TreeSet<String>();
        all.forEach(it -> names.addAll(it.keySet()));
        names.removeIf(name ->
                all.stream().allMatch(it -> Arrays.equals(it.get(name), all.getFirst().get(name))));
        return names.stream()
                .map(name ->
                        name
                                + " configures the log of the whole process, but not all"
                                + " services have the same; put it into a module that all"
                                + " use")
                .toList();
    }

    /** The files of a service that configure its JVM, by their names on the class path. */
    static Map<String, byte[]> filesOfProcess(Service service) {
        var files = new TreeMap<String, byte[]>();
        for (var name : OF_PROCESS) {
            service.ownClasses().stream()
                    .map(it -> it.resolve(name))
                    .filter(Files::isRegularFile)
                    .findFirst()
                    .ifPresent(it -> files.put(name, FileTree.read(it)));
        }
        return files;
    }

    /** An extension may decide who has access, so it must reach the same services as apart. */
    private List<String> extensions(Service service) {
        var name = SystemPacking.nameOf(service);
        var sentences = new ArrayList<String>();
        for (var file : EXTENSIONS) {
            if (service.ownClasses().stream().anyMatch(it -> has(it, file))) {
                sentences.add(
                        "%s has its own %s, which one process does not read; call its code in main"
                                .formatted(name, file));
            }
            service.jars().stream()
                    .filter(jar -> !String.valueOf(jar.getFileName()).startsWith("doudou-"))
                    .filter(jar -> !services.stream().allMatch(it -> it.jars().contains(jar)))
                    .filter(jar -> has(jar, file))
                    .map(jar ->
                            "%s of %s would extend all services; add it to all, or to none"
                                    .formatted(jar.getFileName(), name))
                    .forEach(sentences::add);
        }
        return sentences;
    }

    private static boolean has(Path jarOrClasses, String file) {
        if (!Files.isRegularFile(jarOrClasses) || !jarOrClasses.toString().endsWith(".jar")) {
            return Files.exists(jarOrClasses.resolve(file));
        }
        try (var zip = new ZipFile(jarOrClasses.toFile())) {
            return zip.getEntry(file) != null;
        } catch (IOException broken) {
            throw new Failure("cannot read " + jarOrClasses + ": " + broken, broken);
        }
    }
}
