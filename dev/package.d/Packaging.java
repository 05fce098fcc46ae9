import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;

/**
 * The steps of {@code dev/package} that read or write POMs, jars, pages and the zip. The script
 * compiles this folder before anything is built, so it may use only the JDK.
 */
final class Packaging {

    private Packaging() {}

    /**
     * Runs one step.
     *
     * @param arguments the work folder, version, commit and date of the build, then the step
     */
    public static void main(String... arguments) throws IOException {
        var work = Path.of(arguments[0]).toAbsolutePath();
        var build = new Build(work, arguments[1], arguments[2], Instant.parse(arguments[3]));
        try {
            switch (arguments[4]) {
                case "set-version" -> new Versions(build).set();
                case "write-projects" -> new MavenProjects(build).write();
                case "assemble" -> new Assembly(build).write();
                case "write-manual" -> new Manual(build).write();
                case "zip" -> new Zip(build).write(Path.of(arguments[5]));
                default -> throw new Refused("there is no step " + arguments[4]);
            }
        } catch (Refused refused) {
            System.err.println("dev/package: " + refused.getMessage());
            System.exit(1);
        }
    }
}
