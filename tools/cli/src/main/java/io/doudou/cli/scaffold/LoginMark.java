package io.doudou.cli.scaffold;

import io.doudou.cli.project.Pom;
import io.doudou.cli.project.Project;
import io.doudou.cli.project.SystemFolder;
import io.doudou.cli.shell.Terminal;
import io.doudou.option.SettingsFiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;

/**
 * Writes the resource with which a program refuses to start without a login. The settings of a
 * login are in no clone and no jar; this file is in both.
 */
public final class LoginMark {

    private static final String PATH = "src/main/resources/META-INF/doudou/needs-login";

    private static final String CONTENT =
            """
            This program needs a login: without one, it refuses to start if a method would be open.
            Commit this file. For one run without a login, set GDD_LOGIN_DEFAULT=anyone.
            """;

    private LoginMark() {}

    /** Marks one program of the project at {@code root}, unless it is marked. */
    public static void addTo(Path program, Path root, Terminal terminal) throws IOException {
        if (!isMarked(program)) {
            var path = Project.relativePath(root, program.resolve(PATH));
            NewProject.create(root, new Skeleton.File(path, CONTENT), terminal);
        }
    }

    /** Warns that a program without the mark starts open. */
    public static void advise(Path program, Path root, Terminal terminal) {
        if (!isMarked(program)) {
            terminal.warning(
                    "without GDD_LOGIN_ISSUER the service starts open, also in a clone or jar that"
                            + " lacks .env; to refuse such a start, commit an empty file "
                            + Project.relativePath(root, program.resolve(PATH)));
        }
    }

    /** Marks every program of a system. */
    public static void addToAll(SystemFolder system, Terminal terminal) throws IOException {
        for (var program : programs(system)) {
            addTo(program, system.root(), terminal);
        }
    }

    /** Marks a new program if its system has a login, or all the other programs need one. */
    static void addToMember(SystemFolder system, Path program, Terminal terminal)
            throws IOException {
        var others = programs(system).stream().filter(it -> !it.equals(program)).toList();
        if (hasLogin(system, program)
                || (!others.isEmpty() && others.stream().allMatch(LoginMark::isMarked))) {
            addTo(program, system.root(), terminal);
        }
    }

    /**
     * Marks the programs of a system whose settings have a login; other projects stay as they are.
     *
     * @param isCheck whether to only list the files
     * @return whether a mark is still missing
     */
    public static boolean upgrade(Path root, boolean isCheck, Terminal terminal)
            throws IOException {
        if (!SystemFolder.isRoot(root)) {
            return false;
        }
        var system = new SystemFolder(root);
        var unmarked =
                programs(system).stream()
                        .filter(it -> hasLogin(system, it) && !isMarked(it))
                        .toList();
        for (var program : unmarked) {
            if (isCheck) {
                var path = Project.relativePath(root, program.resolve(PATH));
                terminal.line(terminal.green("  would add ") + path);
            } else {
                addTo(program, root, terminal);
            }
        }
        return isCheck && !unmarked.isEmpty();
    }

    private static List<Path> programs(SystemFolder system) {
        return system.modules().stream().filter(LoginMark::isProgram).toList();
    }

    private static boolean isProgram(Path module) {
        var pom = module.resolve("pom.xml");
        return Files.isRegularFile(pom) && Pom.read(pom).properties().containsKey("doudou.main");
    }

    private static boolean isMarked(Path program) {
        return Files.exists(program.resolve(PATH));
    }

    /** A clone has only the examples of the settings. */
    private static boolean hasLogin(SystemFolder system, Path program) {
        var settings = new HashMap<String, String>();
        for (var folder : List.of(system.root(), program)) {
            settings.putAll(SettingsFiles.variables(folder.resolve(".env.example")));
            settings.putAll(SettingsFiles.variables(folder.resolve(".env")));
        }
        return !settings.getOrDefault("GDD_LOGIN_ISSUER", "").isBlank()
                && !"anyone".equalsIgnoreCase(settings.get("GDD_LOGIN_DEFAULT"));
    }
}
