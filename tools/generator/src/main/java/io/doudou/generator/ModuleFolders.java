package io.doudou.generator;

import io.doudou.generator.read.Nesting;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.TypeElement;
import javax.tools.FileObject;
import javax.tools.JavaFileObject;
import javax.tools.StandardLocation;

/** Finds the folders of the module that is compiled, which each compiler reveals differently. */
final class ModuleFolders {

    /** Never written: only its address is used. */
    private static final String PROBE = "doudou.probe";

    private final ProcessingEnvironment environment;
    private Optional<TypeElement> firstSource = Optional.empty();
    private Optional<Path> classes = Optional.empty();

    ModuleFolders(ProcessingEnvironment environment) {
        this.environment = environment;
    }

    /** Takes any source of the compilation, which then stands for types from class files. */
    void begin(TypeElement source) {
        firstSource = Optional.of(source);
        classes = inOutput(PROBE).or(() -> created(source)).flatMap(this::folderOf);
    }

    /** The folder of the classes; empty if it is not on disk. */
    Optional<Path> classes() {
        return classes;
    }

    /** Gradle and IDEs do not copy resources to the classes before they compile. */
    Optional<Path> resources(TypeElement type) {
        return sources(type).map(folder -> folder.resolveSibling("resources"));
    }

    /** The folder of Java sources that has the type. */
    Optional<Path> sources(TypeElement type) {
        return ownSources(type).or(() -> firstSource.flatMap(this::ownSources));
    }

    private Optional<Path> ownSources(TypeElement type) {
        try {
            return Optional.ofNullable(environment.getElementUtils().getFileObjectOf(type))
                    .filter(file -> file.getKind() == JavaFileObject.Kind.SOURCE)
                    .flatMap(this::folderOf)
                    .map(folder -> withoutPackage(folder, type));
        } catch (UnsupportedOperationException inEclipse) {
            return classes.flatMap(folder -> sourcesAbove(folder, type));
        }
    }

    private Path withoutPackage(Path folder, TypeElement type) {
        var name = environment.getElementUtils().getPackageOf(type).getQualifiedName().toString();
        var root = folder;
        for (var part : List.of(name.split("\\.", -1)).reversed()) {
            root = root.endsWith(part) ? root.resolveSibling("") : root;
        }
        return root;
    }

    private static Optional<Path> sourcesAbove(Path classes, TypeElement type) {
        var file = Nesting.outermost(type).getQualifiedName().toString().replace('.', '/');
        return Stream.iterate(classes, folder -> folder != null, Path::getParent)
                .flatMap(folder -> Stream.of("src/main/java", "src/test/java").map(folder::resolve))
                .filter(folder -> Files.exists(folder.resolve(file + ".java")))
                .findFirst();
    }

    /** The path of a resource in a package. */
    static String path(String packageName, String name) {
        return packageName.isEmpty() ? name : packageName.replace('.', '/') + "/" + name;
    }

    /** A resource from the folder beside the sources; empty if there is none. */
    Optional<byte[]> readSource(TypeElement type, String path) throws IOException {
        return read(resources(type), path);
    }

    /** A resource that the build has copied to the classes; empty if there is none. */
    Optional<byte[]> readCopy(String path) throws IOException {
        // Through the compiler, Eclipse gives no sign that tells a missing file from a failure.
        return classes.isPresent() ? read(classes, path) : readFromCompiler(path);
    }

    private static Optional<byte[]> read(Optional<Path> folder, String path) throws IOException {
        var file = folder.map(each -> each.resolve(path)).filter(Files::exists);
        return file.isPresent() ? Optional.of(Files.readAllBytes(file.get())) : Optional.empty();
    }

    private Optional<byte[]> readFromCompiler(String path) throws IOException {
        var file = inOutput(path);
        if (file.isEmpty()) {
            return Optional.empty();
        }
        try (var in = file.get().openInputStream()) {
            return Optional.of(in.readAllBytes());
        } catch (NoSuchFileException | FileNotFoundException absent) {
            return Optional.empty();
        }
    }

    /** Eclipse's batch compiler refuses a file that does not exist; javac only fails to open it. */
    private Optional<FileObject> inOutput(String path) {
        try {
            return Optional.of(
                    environment.getFiler().getResource(StandardLocation.CLASS_OUTPUT, "", path));
        } catch (IOException absent) {
            return Optional.empty();
        }
    }

    private Optional<FileObject> created(TypeElement origin) {
        try {
            var filer = environment.getFiler();
            return Optional.of(
                    filer.createResource(StandardLocation.CLASS_OUTPUT, "", PROBE, origin));
        } catch (IOException noOutput) {
            return Optional.empty();
        }
    }

    private Optional<Path> folderOf(FileObject file) {
        var uri = file.toUri();
        return "file".equals(uri.getScheme())
                ? Optional.ofNullable(Path.of(uri).getParent())
                : Optional.empty();
    }
}
