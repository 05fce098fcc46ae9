package io.doudou.testkit;

import io.doudou.api.Api;

import org.opentest4j.TestAbortedException;

import java.io.File;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An external program that a test needs, such as a browser. If it is missing, the test is skipped
 * or fails (see {@link Untested}), showing the command that installs it. Immutable.
 *
 * @param program the name of the executable
 * @param install the command that installs it
 */
@Api
public record RequiredTool(String program, String install) {

    /** The browser for tests of pages. */
    public static final RequiredTool BROWSER = debian("chromium-headless-shell");

    /** The load generator. */
    public static final RequiredTool WRK = debian("wrk");

    /** Git, for tests of new projects. */
    public static final RequiredTool GIT = debian("git");

    /** The HTTP client of the commands in the documentation. */
    public static final RequiredTool CURL = debian("curl");

    /** The property-based tester of OpenAPI services. */
    public static final RequiredTool SCHEMATHESIS = python("schemathesis");

    /** The validator of OpenAPI documents. */
    public static final RequiredTool OPENAPI_SPEC_VALIDATOR = python("openapi-spec-validator");

    /** Where {@code dev/tools} puts the programs that no Debian package has. */
    private static final List<String> OWN_TOOLS =
            List.of(".cache/doudou/python/bin", ".cache/doudou/go/bin", ".cache/doudou/bin");

    /** A program from the Debian package of the same name. */
    public static RequiredTool debian(String program) {
        return new RequiredTool(program, "apt-get install " + program);
    }

    /** A program from a Python package, which {@code dev/tools} installs. */
    public static RequiredTool python(String program) {
        return new RequiredTool(program, "dev/tools");
    }

    /** A program from conda-forge, which {@code dev/tools} installs. */
    public static RequiredTool conda(String program) {
        return new RequiredTool(program, "dev/tools");
    }

    /** A program that {@code dev/tools} builds with Go, which takes some minutes once. */
    public static RequiredTool go(String program) {
        return new RequiredTool(program, "dev/tools");
    }

    /**
     * The executable.
     *
     * @throws TestAbortedException which skips the test, when the program is missing
     * @throws AssertionError when it is missing and {@code CI=true}
     */
    public Path require() {
        return require(System.getenv(), Untested.CONSOLE);
    }

    Path require(Map<String, String> environment, PrintStream console) {
        var found = find(environment);
        if (found.isEmpty()) {
            var reason = program + " is missing; install it with: " + install;
            Untested.because(reason, environment, console);
        }
        return found.orElseThrow();
    }

    /** The executable, if it is installed. */
    public Optional<Path> find() {
        return find(System.getenv());
    }

    private Optional<Path> find(Map<String, String> environment) {
        var path = environment.getOrDefault("PATH", "").split(File.pathSeparator);
        var home = environment.getOrDefault("HOME", "");
        var own = OWN_TOOLS.stream().map(folder -> Path.of(home, folder).toString());
        // The PATH may have another version, or a shim of pyenv that does not start.
        return Stream.concat(own, Stream.of(path))
                .filter(folder -> !folder.isEmpty())
                .map(folder -> Path.of(folder, program))
                .filter(Files::isExecutable)
                .findFirst();
    }
}
