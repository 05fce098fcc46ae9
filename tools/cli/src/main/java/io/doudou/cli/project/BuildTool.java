package io.doudou.cli.project;

import io.doudou.cli.shell.Shell;
import io.doudou.cli.shell.Terminal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * What commands ask of Maven or Gradle. Each method throws a {@link Failure} with the tool's
 * errors.
 */
public sealed interface BuildTool permits MavenTool, GradleTool {

    /**
     * The tool that builds a folder: Maven, unless it has only Gradle's files.
     *
     * @param doudouVersion the version of this generator
     */
    static BuildTool of(Path folder, Shell shell, Terminal terminal, String doudouVersion) {
        return GradleFolder.isBuild(folder)
                ? new GradleTool(folder, shell, terminal)
                : new MavenTool(folder, shell, terminal, doudouVersion);
    }

    /** Whether one of the tools builds a folder. */
    static boolean isBuild(Path folder) {
        return Files.isRegularFile(folder.resolve("pom.xml")) || GradleFolder.isBuild(folder);
    }

    /** The whole project that the folder belongs to. */
    Project project();

    /** The {@link Project#home} of the folder's service. */
    Path home();

    /** The libraries of each module, whose sources need not compile. */
    Map<Module, Libraries> libraries(Project project);

    /**
     * Brings the classes up to date, even if they break a contract, and returns the libraries to
     * run them.
     */
    Map<Module, Libraries> build(Project project, boolean warnsOfBreaks);

    /** Compiles the modules of the folder for their contracts. */
    List<ModuleContract> contracts() throws IOException;
}
