package io.doudou.cli.project;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The folder of an installed release: the command {@code doudou}, and the libraries of Doudou as a
 * Maven repository. In a source tree there is none.
 */
public record Installation(Path home) {

    /** The jar that the script in {@code bin} starts. Its manifest names all others. */
    private static final String PROGRAM = "doudou.jar";

    private static final String END = "</project>";

    /** The installation that this program was started from. */
    public static Optional<Installation> current() {
        return of(System.getProperty("java.class.path", ""));
    }

    /** The installation that has this class path. */
    public static Optional<Installation> of(String classPath) {
        var isOneJar = !classPath.contains(File.pathSeparator);
        if (!isOneJar || !classPath.endsWith(File.separator + PROGRAM)) {
            return Optional.empty();
        }
        return Optional.ofNullable(Path.of(classPath).toAbsolutePath().normalize().getParent())
                .flatMap(lib -> Optional.ofNullable(lib.getParent()))
                .filter(home -> Files.isDirectory(home.resolve("repository")))
                .map(Installation::new);
    }

    /** The jar with the classes that start a service and replace its code. */
    public Path runner() {
        return home.resolve("lib").resolve("doudou-live.jar");
    }

    /** The JVM flag from the start script that uses or creates the class cache of services. */
    public Optional<String> runnerFlag() {
        return Optional.ofNullable(System.getProperty("doudou.runner.flag"));
    }

    /** A POM that finds Doudou in this installation. */
    public String withRepository(String pom) {
        var end = pom.lastIndexOf(END);
        var repositories = repositories("repositories", "repository");
        var plugins = repositories("pluginRepositories", "pluginRepository");
        return pom.substring(0, end) + "\n" + repositories + plugins + pom.substring(end);
    }

    /**
     * Copies the release's libraries to the local Maven repository.
     *
     * @return whether this program belongs to a release
     */
    public static boolean addLibraries() throws IOException {
        var release = current();
        if (release.isPresent()) {
            MavenRepository.ofUser().findWith(release.get()).add(release.get());
        }
        return release.isPresent();
    }

    /** Copies the libraries to the repository that Maven names, and returns its folder. */
    public Path installLibraries() throws IOException {
        var repository = MavenRepository.ofUser().find();
        repository.add(this);
        return repository.folder();
    }

    /** Plugins need the same repository, because the compiler runs the generator. */
    private String repositories(String list, String one) {
        return """
          <%1$s>
            <%2$s>
              <id>doudou</id>
              <url>%3$s</url>
            </%2$s>
          </%1$s>
        """
                .formatted(list, one, url());
    }

    /**
     * Non-ASCII letters are not escaped, because Maven decodes only ASCII; spaces become {@code
     * %20}.
     */
    String url() {
        var path = home.resolve("repository").toUri().getPath().replaceFirst("/$", "");
        try {
            var url = new URI("file", "", path, null).toString();
            return url.replace("&", "&amp;");
        } catch (URISyntaxException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
