package io.doudou.cli.scaffold;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.JavaFile;
import io.doudou.cli.project.Names;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Converts a single-file program to a Maven project: {@code doudou svc init --from}.
 *
 * @param file is not modified
 */
public record SingleFileProject(JavaFile file, String doudouVersion) {

    /**
     * Describes the project to create, by default with the file's package. Writes nothing.
     *
     * @param folder as the user typed it
     * @param packageName empty: that of the file, or one made from the folder's name
     * @throws Failure when the file has syntax errors, or a main method outside a class
     */
    public NewProject project(String folder, Optional<String> packageName) {
        var types = FileTypes.of(file);
        var own = Optional.of(types.packageName()).filter(name -> !name.isEmpty());
        return new NewProject(folder, packageName.or(() -> own), false, Optional.empty());
    }

    public List<Skeleton.File> files(Names names) {
        var types = FileTypes.of(file);
        var main = types.main(file.name());
        if (main.isEmpty()) {
            var name = file.path().getFileName();
            throw new Failure(name + " has no main; `doudou run --check` says what to add");
        }
        var files = new ArrayList<Skeleton.File>();
        var defaults =
                file.defaults().map(String::valueOf).orElse(Skeleton.defaultsOf(doudouVersion));
        files.add(new FilePom(file.libraries(), doudouVersion, defaults).file(names, main.get()));
        var sources = "src/main/java/" + names.packagePath() + "/";
        for (var type : types.types()) {
            var text = types.source(type, names.packageName());
            files.add(new Skeleton.File(sources + type.name() + ".java", text));
        }
        files.addAll(Skeleton.ofOneModule(names, doudouVersion, false).files());
        return files;
    }
}
