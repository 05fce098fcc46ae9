package io.doudou.cli.project;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.jar.JarFile;
import java.util.regex.Pattern;

/**
 * The local Maven repository. A release's libraries are copied there, so that no POM has to name
 * the installation folder, which differs between users.
 */
public record LocalRepository(Path folder) {

    private static final String PROPERTY = "-Dmaven.repo.local=";

    private static final Pattern SETTING =
            Pattern.compile("<localRepository>\\s*([^<\\s][^<]*?)\\s*</localRepository>");

    /** Maven's own {@code settings.xml} has an example of the setting in a comment. */
    private static final Pattern COMMENT = Pattern.compile("<!--.*?-->", Pattern.DOTALL);

    /** The file in which Maven records the repositories that a library came from. */
    private static final String ORIGINS = "_remote.repositories";

    /**
     * The folder that the options and settings of a user name. {@link MavenRepository} knows more.
     *
     * @param environment has {@code MAVEN_OPTS} and {@code MAVEN_ARGS}
     * @param home of the user
     */
    public static LocalRepository of(Map<String, String> environment, Path home) {
        var options =
                environment.getOrDefault("MAVEN_OPTS", "")
                        + " "
                        + environment.getOrDefault("MAVEN_ARGS", "");
        return Arrays.stream(options.split("\\s+"))
                .filter(word -> word.startsWith(PROPERTY))
                .reduce((_, last) -> last)
                .map(word -> new LocalRepository(Path.of(word.substring(PROPERTY.length()))))
                .orElseGet(() -> inSettings(environment, home));
    }

    private static LocalRepository inSettings(Map<String, String> environment, Path home) {
        var settings = home.resolve(".m2/settings.xml");
        var found = SETTING.matcher(COMMENT.matcher(read(settings)).replaceAll(""));
        if (!found.find()) {
            return new LocalRepository(settings.resolveSibling("repository"));
        }
        var path = found.group(1).replace("${user.home}", home.toString());
        for (var variable : environment.entrySet()) {
            path = path.replace("${env." + variable.getKey() + "}", variable.getValue());
        }
        if (path.contains("${") || path.contains("\uFFFD")) {
            throw new Failure(
                    "only Maven understands the localRepository in %s; put mvn on the PATH"
                            .formatted(settings));
        }
        return new LocalRepository(Path.of(path));
    }

    /** A comment in another encoding does no harm. */
    private static String read(Path settings) {
        return Files.exists(settings)
                ? new String(FileTree.read(settings), StandardCharsets.UTF_8)
                : "";
    }

    /** Whether the libraries of the release were copied here before. */
    boolean has(Installation release) {
        var parent = "io/doudou/doudou-parent";
        var versions = release.home().resolve("repository").resolve(parent).toFile().list();
        return versions != null
                && Arrays.stream(versions)
                        .anyMatch(it -> Files.isDirectory(folder.resolve(parent).resolve(it)));
    }

    /**
     * Copies the libraries of a release that are missing or damaged.
     *
     * @throws Failure when another build has the same version, and so the same place
     */
    public void add(Installation release) throws IOException {
        var source = release.home().resolve("repository");
        var differing = new LinkedHashMap<Path, Path>();
        for (var file : FileTree.files(source)) {
            var copy = folder.resolve(source.relativize(file).toString());
            if (!Files.exists(copy) || Files.mismatch(file, copy) >= 0) {
                checkSameBuild(file, copy);
                differing.put(file, copy);
            }
            Files.deleteIfExists(copy.resolveSibling(ORIGINS));
        }
        for (var entry : differing.entrySet()) {
            replace(entry.getValue(), entry.getKey());
        }
    }

    private void checkSameBuild(Path file, Path copy) {
        var own = commit(file);
        var present = commit(copy);
        if (own.isPresent() && present.isPresent() && !own.equals(present)) {
            var version = copy.getName(copy.getNameCount() - 2);
            throw new Failure(
                    "%s has another build of Doudou %s: commit %s, and this one is %s"
                            .formatted(folder, version, present.get(), own.get()),
                    List.of(
                            "Projects may depend on it, so nothing was replaced.",
                            "Use the command of that build, or delete the folders %s/%s."
                                    .formatted(folder.resolve("io/doudou") + "/*", version)));
        }
    }

    /** The commit in the manifest of one of Doudou's jars; empty for other and damaged files. */
    private static Optional<String> commit(Path file) {
        if (!file.toString().endsWith(".jar") || !Files.exists(file)) {
            return Optional.empty();
        }
        try (var jar = new JarFile(file.toFile())) {
            return Optional.ofNullable(jar.getManifest())
                    .map(manifest -> manifest.getMainAttributes().getValue("Implementation-Build"));
        } catch (IOException damaged) {
            return Optional.empty();
        }
    }

    /** In one step, because a build or a service may be reading the file. */
    private static void replace(Path copy, Path file) throws IOException {
        Files.createDirectories(copy.getParent());
        var written = copy.resolveSibling(copy.getFileName() + "." + UUID.randomUUID() + ".tmp");
        try {
            Files.copy(file, written);
            Files.move(written, copy, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(written);
        }
    }
}
