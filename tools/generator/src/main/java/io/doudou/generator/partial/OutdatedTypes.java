package io.doudou.generator.partial;

import io.doudou.generator.read.Nesting;
import io.doudou.release.CompiledDefaults;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;

/**
 * Finds the interfaces and tables of a module that a build leaves alone, though it compiles a type
 * that they use. An IDE does that when only an annotation changes, or a record inside another.
 *
 * @param classes the module's output folder, with the results of earlier builds
 * @param sources its folder of Java sources
 */
public record OutdatedTypes(Elements elements, Path classes, Path sources) {

    /** The types whose code must be generated again, given the top-level types of the build. */
    public List<TypeElement> after(Set<String> compiled) {
        var names = classes.resolve(CompiledDefaults.TYPES).toFile().list();
        return Stream.of(names == null ? new String[0] : names)
                .sorted()
                .filter(name -> !compiled.contains(name.replaceFirst("\\$.*", "")))
                .map(name -> elements.getTypeElement(name.replace('$', '.')))
                .filter(Objects::nonNull)
                .filter(this::hasSource)
                .filter(type -> UsedTypes.of(type).keySet().stream().anyMatch(compiled::contains))
                .toList();
    }

    /** A class may outlive its source. */
    private boolean hasSource(TypeElement type) {
        var name = Nesting.outermost(type).getQualifiedName().toString();
        return Files.exists(sources.resolve(name.replace('.', File.separatorChar) + ".java"));
    }
}
