import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes a Maven project for each class path of the zip, and reads what Maven has resolved for
 * them. One project would not do, because class paths may have different versions of a library.
 */
final class MavenProjects {

    /** The group of these projects, which are no part of the release. */
    static final String GROUP = "io.doudou.asked";

    /**
     * The libraries that a project can use without asking Maven at its first start: those that
     * {@code svc init} names, and modules without further libraries.
     */
    static final List<String> KNOWN =
            List.of(
                    "io.doudou:doudou",
                    "io.doudou:doudou-http",
                    "io.doudou:doudou-http-client",
                    "io.doudou:doudou-data",
                    "io.doudou:doudou-redis",
                    "io.doudou:doudou-consul",
                    "io.doudou:doudou-kubernetes",
                    "io.doudou:doudou-mcp",
                    "jakarta.annotation:jakarta.annotation-api",
                    "jakarta.validation:jakarta.validation-api",
                    "io.doudou:doudou-gateway",
                    "io.doudou:doudou-etcd",
                    "io.doudou:doudou-eureka",
                    "org.slf4j:slf4j-jdk14",
                    "org.slf4j:slf4j-jdk14:2.0.20");

    /** The parent that manages versions as our build does. */
    private static final String OURS = "doudou-reactor";

    /** The parent that manages versions as the build of a user does. */
    private static final String USERS = "doudou-parent";

    private static final String ALONE =
            "<exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion>"
                    + "</exclusions>";

    /** A line of {@code dependency:list}: {@code group:artifact:jar:version:scope}. */
    private static final Pattern LINE =
            Pattern.compile("\\s+([^:\\s]+):([^:]+):jar:([^:]+):(compile|runtime)\\b.*");

    /** A library on a class path, with its Maven scope. */
    record Dependency(Artifact artifact, String scope) {}

    private final Build build;
    private final List<String> written = new ArrayList<>();

    MavenProjects(Build build) {
        this.build = build;
    }

    void write() throws IOException {
        for (var library : KNOWN) {
            add(project(library), USERS, dependencies(List.of(dependency(library, ""))));
        }
        for (var program : Programs.MODULES) {
            add(program, OURS, program("io.doudou:doudou-" + program + ":" + build.version()));
        }
        add("modules", OURS, dependencies(modules()));
        add("scripts", OURS, dependencies(scripts()));
        var modules = written.stream().map(name -> element("module", name));
        writePom("asked", "all", OURS, element("modules", modules.collect(Collectors.joining())));
    }

    /** The class path of a project that depends on one of the {@link #KNOWN} libraries. */
    List<Dependency> classPath(String library) throws IOException {
        var list = build.contents("asked").resolve(project(library)).resolve("list");
        var found = new ArrayList<Dependency>();
        for (var line : Files.readAllLines(list)) {
            var parts = LINE.matcher(line);
            if (parts.matches()) {
                var artifact = new Artifact(parts.group(1), parts.group(2), parts.group(3));
                found.add(new Dependency(artifact, parts.group(4)));
            } else if (line.startsWith(" ") && !line.isBlank()) {
                throw new Refused(library + " needs what the zip cannot hold: " + line.strip());
            }
        }
        return found;
    }

    /** The folder with the jars of sources that the template asks for. */
    Path sources() {
        return build.contents("target/sources");
    }

    /** Imports the program's POM, because the versions that it manages are not transitive. */
    private static String program(String module) {
        var imported = dependency(module, element("type", "pom") + element("scope", "import"));
        return element("dependencyManagement", dependencies(List.of(imported)))
                + dependencies(List.of(dependency(module, "")));
    }

    /** All jars of Doudou, without the libraries that Maven downloads for their users. */
    private List<String> modules() throws IOException {
        return FileTree.files(build.repository().resolve("io/doudou")).stream()
                .filter(file -> file.toString().endsWith("-" + build.version() + ".jar"))
                .map(jar -> jar.getParent().getParent().getFileName())
                .map(name -> dependency("io.doudou:" + name + ":" + build.version(), ALONE))
                .toList();
    }

    /** The WebJars of which doudou-management unpacks files into its own jar. */
    private List<String> scripts() throws IOException {
        var pom = Xml.read(build.source("framework/management/pom.xml"));
        return Xml.find(pom, "//artifactItem").stream()
                .map(item ->
                        String.join(
                                ":",
                                Xml.text(item, "groupId"),
                                Xml.text(item, "artifactId"),
                                Xml.text(item, "version")))
                .map(library -> dependency(library, ALONE))
                .toList();
    }

    private void add(String name, String parent, String content) throws IOException {
        writePom("asked/" + name, name, parent, content);
        written.add(name);
    }

    private void writePom(String folder, String name, String parent, String content)
            throws IOException {
        var pom =
                Files.readString(build.contents("asked.xml"))
                        .replace("@parent@", parent)
                        .replace("@version@", build.version())
                        .replace("@group@", GROUP)
                        .replace("@name@", name)
                        .replace("@sources@", sources().toString())
                        .replace("@content@", content);
        FileTree.write(build.contents(folder + "/pom.xml"), pom.getBytes(StandardCharsets.UTF_8));
    }

    private static String project(String library) {
        return library.replace(':', '-');
    }

    private static String dependencies(List<String> elements) {
        return element("dependencies", String.join("\n", elements));
    }

    /** The element for {@code group:artifact[:version]}. */
    private static String dependency(String library, String more) {
        var parts = library.split(":");
        var version = parts.length > 2 ? element("version", parts[2]) : "";
        return element(
                "dependency",
                element("groupId", parts[0]) + element("artifactId", parts[1]) + version + more);
    }

    private static String element(String name, String content) {
        return "<%1$s>%2$s</%1$s>".formatted(name, content);
    }
}
