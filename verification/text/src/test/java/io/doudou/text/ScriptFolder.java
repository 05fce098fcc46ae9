package io.doudou.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A folder in which a test runs the project's scripts, as a user whose home folder it is. */
record ScriptFolder(Path home) {

    /** The exit code of a command, and its standard output and error. */
    record Result(int code, String output) {}

    /** Writes an executable file, with its folders. */
    Path write(String file, String text) throws IOException {
        var path = home.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
        return Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
    }

    /** Runs a line of bash that must succeed, and returns its output. */
    String output(String line) throws IOException, InterruptedException {
        var result = run(line);
        assertThat(result.code()).as("%s: %s", line, result.output()).isZero();
        return result.output();
    }

    /** Runs a line of bash, without the variables that git, CI or the user have set. */
    Result run(String line) throws IOException, InterruptedException {
        var log = Files.createTempFile("script", ".log");
        var command = new ProcessBuilder(List.of("bash", "-e", "-c", line));
        command.environment().keySet().retainAll(List.of("PATH"));
        command.environment().put("HOME", home.toString());
        command.directory(home.toFile()).redirectErrorStream(true).redirectOutput(log.toFile());
        var process = command.start();
        try {
            assertThat(process.waitFor(1, TimeUnit.MINUTES)).as("%s has ended", line).isTrue();
            return new Result(process.exitValue(), Files.readString(log).strip());
        } finally {
            process.destroyForcibly();
            Files.delete(log);
        }
    }
}
