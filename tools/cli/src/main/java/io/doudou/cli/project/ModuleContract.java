package io.doudou.cli.project;

import io.doudou.contract.Break;
import io.doudou.contract.Comparison;
import io.doudou.contract.Contract;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;

/**
 * The contract that a module has released, and that of its classes.
 *
 * @param file where the released one is, or would be
 */
public record ModuleContract(Path file, Path classes, Contract released, Contract current) {

    /** The file, relative to the folder of a module. */
    public static final String PATH = "src/main/resources/" + Contract.FILE;

    /** The compiler's option that says how breaks are reported, without its value. */
    public static final String OPTION = "-Adoudou.contract=";

    /** The contracts of the modules of a project that is built. */
    public static List<ModuleContract> of(Project project) {
        return project.modules().stream().map(each -> of(each.folder(), each.classes())).toList();
    }

    /**
     * Reads both contracts.
     *
     * @throws Failure if the file is damaged
     */
    public static ModuleContract of(Path folder, Path classes) {
        try {
            return new ModuleContract(
                    folder.resolve(PATH), classes, released(folder), Contract.compiled(classes));
        } catch (IOException | IllegalArgumentException broken) {
            throw new Failure(
                    "cannot read " + classes + ", so delete it: " + broken.getMessage(), broken);
        }
    }

    /** The content of the file of the module in this folder; empty if it has none. */
    public static Contract released(Path folder) {
        var file = folder.resolve(PATH);
        try {
            return Files.exists(file) ? Contract.read(file) : Contract.EMPTY;
        } catch (IllegalArgumentException damaged) {
            throw new Failure(String.valueOf(damaged.getMessage()), damaged);
        } catch (IOException broken) {
            throw new Failure("cannot read " + file + ": " + broken, broken);
        }
    }

    public boolean isOutdated() {
        return !released.sections().equals(current.sections());
    }

    public List<Break> breaks() {
        return Comparison.between(released, current);
    }

    /** Releases the current contract, and lists its breaks as accepted. */
    public void write() {
        var accepted =
                Stream.concat(
                        released.accepted().stream(),
                        breaks().stream().map(each -> each.name() + " " + each.change()));
        var text = new Contract(current.sections(), accepted.toList()).text();
        try {
            boolean hasCrlf =
                    Files.exists(file)
                            && new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                                    .contains("\r\n");
            FileTree.write(file, hasCrlf ? text.replace("\n", "\r\n") : text);
            // The classes may be packed without another build.
            if (Files.exists(classes.resolve(Contract.FILE))) {
                Files.write(classes.resolve(Contract.FILE), Files.readAllBytes(file));
            }
        } catch (IOException broken) {
            throw new Failure("cannot write " + file + ": " + broken, broken);
        }
    }

    /**
     * Our builds tolerate breaks. Maven must not take their classes for checked, and package them.
     */
    static void recheckInMaven(Module module) {
        if (Files.exists(module.folder().resolve(PATH)) && !isIntact(module)) {
            MavenState.invalidate(module);
        }
    }

    private static boolean isIntact(Module module) {
        try {
            return of(module.folder(), module.classes()).breaks().isEmpty();
        } catch (Failure damaged) {
            return false; // The compiler reports it.
        }
    }

    /** Maven notices no change of a resource, but the field numbers come from this one. */
    static void recompileIfChanged(Module module) {
        var file = module.folder().resolve(PATH);
        if (Files.exists(file) && Build.modified(file).compareTo(lastBuild(module)) >= 0) {
            MavenState.invalidate(module);
        }
    }

    private static FileTime lastBuild(Module module) {
        return Files.exists(module.startStamp())
                ? Build.modified(module.startStamp())
                : FileTime.fromMillis(0);
    }
}
