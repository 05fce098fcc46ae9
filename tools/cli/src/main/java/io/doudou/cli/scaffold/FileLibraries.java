package io.doudou.cli.scaffold;

import io.doudou.cli.project.Coordinates;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Installation;
import io.doudou.cli.project.JavaFile;
import io.doudou.cli.project.Libraries;
import io.doudou.cli.project.LocalRepository;
import io.doudou.cli.project.Maven;
import io.doudou.cli.project.Project;
import io.doudou.cli.shell.Shell;
import io.doudou.cli.shell.Terminal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * Resolves the libraries of single-file programs with Maven and the user's Maven settings, through
 * a POM in the user's cache. Programs with the same libraries share that POM, so Maven runs only
 * once.
 *
 * @param cache the folder for these POMs
 * @param doudouVersion the framework version that each program gets
 */
public record FileLibraries(Path cache, String doudouVersion) {

    /** Uses the user's cache folder, which {@code XDG_CACHE_HOME} can override. */
    public static FileLibraries of(Map<String, String> environment, String doudouVersion) {
        var chosen = environment.getOrDefault("XDG_CACHE_HOME", "");
        var home = Path.of(System.getProperty("user.home"));
        var cache = chosen.isEmpty() ? home.resolve(".cache") : Path.of(chosen);
        var all = cache.resolve("doudou").resolve("libraries");
        return new FileLibraries(all.resolve(repositoryKey(environment, home)), doudouVersion);
    }

    /** The same POM has other jars in another Maven repository. */
    private static String repositoryKey(Map<String, String> environment, Path home) {
        try {
            var repository = LocalRepository.of(environment, home).folder().toAbsolutePath();
            return hash(repository.toString().getBytes(StandardCharsets.UTF_8));
        } catch (Failure onlyMavenKnows) {
            return hash(FileTree.read(home.resolve(".m2/settings.xml")));
        }
    }

    /**
     * The libraries of a file. Maven runs if no program has needed the same ones before.
     *
     * @throws Failure with Maven's errors, such as for a library that no repository has
     */
    public Libraries of(JavaFile file, Shell shell, Terminal terminal) {
        return of(file.libraries(), shell, terminal);
    }

    /** As above, for these libraries and {@code io.doudou:doudou}. */
    public Libraries of(List<Coordinates> libraries, Shell shell, Terminal terminal) {
        var project = project(libraries);
        return new Maven(shell)
                .libraries(project, terminal)
                .getOrDefault(project.modules().getFirst(), Libraries.NONE);
    }

    /** A project without sources that has the libraries of a file. */
    public Project project(JavaFile file) {
        return project(file.libraries());
    }

    /** The same for these libraries. */
    public Project project(List<Coordinates> libraries) {
        var text = new FilePom(libraries, doudouVersion).text("one-file", "one-file", "");
        var pom =
                Installation.current()
                        .map(installed -> installed.withRepository(text))
                        .orElse(text)
                        .getBytes(StandardCharsets.UTF_8);
        var folder = cache.resolve(hash(pom));
        var target = folder.resolve("pom.xml");
        try {
            if (!Files.exists(target)) {
                Files.createDirectories(folder);
                var written = Files.createTempFile(folder, "pom", ".xml");
                Files.write(written, pom);
                Files.move(written, target, StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (IOException broken) {
            throw new Failure("cannot write into " + folder + ": " + broken.getMessage(), broken);
        }
        return Project.containing(folder);
    }

    private static String hash(byte[] content) {
        var sum = new CRC32C();
        sum.update(content);
        return HexFormat.of().toHexDigits((int) sum.getValue());
    }
}
