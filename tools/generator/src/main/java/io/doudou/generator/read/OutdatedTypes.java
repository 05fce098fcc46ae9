package io.doudou.generator.read;

import io.doudou.release.CompiledDefaults;
import io.doudou.release.GeneratedFrom;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;

/**
 * Finds the interfaces and tables of a module that a build leaves alone, though it compiles a type
 * that they use. An IDE does that when only an annotation changes, or a record inside another.
 *
 * @param classes the module's output folder, with the results of earlier builds
 * @param sources finds the folder of Java sources that would have a type
 */
public record OutdatedTypes(
        Elements elements, Path classes, Function<TypeElement, Optional<Path>> sources) {

    /** The types whose code must be generated again, given the top-level types of the build. */
    public List<TypeElement> after(Set<String> compiled) {
        var names = classes.resolve(CompiledDefaults.TYPES).toFile().list();
        return Stream.of(names == null ? new String[0] : names)
                .sorted()
                .filter(name -> !compiled.contains(name.replaceFirst("\\$.*", "")))
                .map(name -> elements.getTypeElement(name.replace('$', '.')))
                .filter(Objects::nonNull)
                .filter(this::hasSource)
                .filter(type -> isOutdated(type, compiled))
                .toList();
    }

    /** The fingerprints tell of types of other modules. */
    private boolean isOutdated(TypeElement type, Set<String> compiled) {
        var used = UsedTypes.of(type);
        if (used.keySet().stream().anyMatch(compiled::contains)) {
            return true;
        }
        try {
            return !Files.readString(
                            classes.resolve(GeneratedFrom.INPUTS + type.getQualifiedName()))
                    .equals(FingerprintFiles.inputs(used));
        } catch (IOException unrecorded) {
            return false;
        }
    }

    /** A class may outlive its source. */
    private boolean hasSource(TypeElement type) {
        var name = Nesting.outermost(type).getQualifiedName().toString();
        return sources.apply(type)
                .map(folder -> folder.resolve(name.replace('.', File.separatorChar) + ".java"))
                .filter(Files::exists)
                .isPresent();
    }
}
