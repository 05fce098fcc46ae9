import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Fills the folder that becomes the zip, from the results of Maven. */
final class Assembly {

    private final Build build;
    private final MavenProjects projects;

    Assembly(Build build) {
        this.build = build;
        this.projects = new MavenProjects(build);
    }

    void write() throws IOException {
        copySourceFiles();
        copyRepository();
        new Programs(build).write();
        writeKnownLibraries();
        var bill = BillOfMaterials.read(build.contents("target/bom.xml"));
        bill.requireExactly(shippedJars());
        new LicenseTexts(build, projects.sources()).write(bill.components());
        bill.write(build.release("bom.xml"));
    }

    private void copySourceFiles() throws IOException {
        copy("dev/release", "");
        copy("LICENSE", "LICENSE");
        copy("dev/jdk", "lib/jdk");
        copy("examples/Hello.java", "examples/Hello.java");
        copy("examples/hello/src/main", "examples/hello/src/main");
        for (var file : FileTree.files(build.release())) {
            if (file.toString().endsWith(".cmd")) {
                FileTree.edit(file, script -> script.replace("\n", "\r\n"));
            }
        }
        // The key of the class caches, for bin/doudou.
        Files.writeString(
                build.release("lib/build"), build.version() + "_" + build.commit() + "\n");
    }

    private void copy(String source, String place) throws IOException {
        FileTree.copy(build.source(source), build.release(place));
    }

    /** Doudou's POMs and jars, with the checksums that public repositories ask for. */
    private void copyRepository() throws IOException {
        for (var file : FileTree.files(build.repository().resolve("io/doudou"))) {
            if (file.toString().endsWith(".pom") || file.toString().endsWith(".jar")) {
                var copy = build.release("repository").resolve(build.repository().relativize(file));
                FileTree.copy(file, copy);
                Files.writeString(Path.of(copy + ".sha1"), FileTree.checksum("SHA-1", copy));
                Files.writeString(Path.of(copy + ".md5"), FileTree.checksum("MD5", copy));
            }
        }
    }

    /** The file that {@code ReleasedLibraries} of the command reads. */
    private void writeKnownLibraries() throws IOException {
        var lines = new ArrayList<>(List.of(build.version()));
        for (var library : MavenProjects.KNOWN) {
            lines.add(library);
            for (var dependency : projects.classPath(library)) {
                var jar = dependency.artifact();
                var name = String.join(":", jar.group(), jar.name(), "jar", jar.version());
                lines.add("  %s:%s:${home}/%s".formatted(name, dependency.scope(), place(jar)));
            }
        }
        Files.write(build.release("lib/libraries"), lines);
    }

    /** Copies a third-party jar to {@code lib}, and returns the path of any jar in the zip. */
    private String place(Artifact artifact) throws IOException {
        if (artifact.isDoudou()) {
            return "repository/" + artifact.jar();
        }
        var place = "lib/" + artifact.label() + ".jar";
        FileTree.copy(build.repository().resolve(artifact.jar()), build.release(place));
        return place;
    }

    /** All jars except those that only repeat or name parts of others. */
    private List<Path> shippedJars() throws IOException {
        return FileTree.files(build.release()).stream()
                .filter(file -> file.toString().endsWith(".jar"))
                .filter(jar -> !jar.toString().matches(".*-(sources|javadoc)\\.jar"))
                .filter(jar -> !Programs.JARS.contains(jar.getFileName().toString()))
                .toList();
    }
}
