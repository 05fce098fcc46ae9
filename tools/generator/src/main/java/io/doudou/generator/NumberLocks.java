package io.doudou.generator;

import io.doudou.generator.model.JavaName;
import io.doudou.generator.shape.NumberLock;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

import javax.annotation.processing.Filer;
import javax.tools.StandardLocation;

/**
 * Loads the field-number files of an interface: its own, and the one for messages that the
 * interfaces of its package share. Both are resources in that package.
 *
 * @param resources the folder beside the sources, for builds that do not copy it before compiling
 */
record NumberLocks(Filer filer, JavaName type, Optional<Path> resources) {

    NumberLock own() {
        return load(type.simpleName());
    }

    NumberLock shared() {
        return load(NumberLock.SHARED);
    }

    private NumberLock load(String baseName) {
        var name = baseName + NumberLock.SUFFIX;
        try {
            var source =
                    resources
                            .map(
                                    it ->
                                            it.resolve(type.packageName().replace('.', '/'))
                                                    .resolve(name))
                            .filter(Files::exists);
            if (source.isPresent()) {
                return NumberLock.parse(
                        new String(Files.readAllBytes(source.get()), StandardCharsets.UTF_8));
            }
            var file = filer.getResource(StandardLocation.CLASS_OUTPUT, type.packageName(), name);
            return NumberLock.parse(file.getCharContent(true).toString());
        } catch (NoSuchFileException | FileNotFoundException noFile) {
            return NumberLock.EMPTY;
        } catch (IOException | IllegalArgumentException failure) {
            throw new IllegalArgumentException(name + ": " + failure.getMessage(), failure);
        }
    }
}
