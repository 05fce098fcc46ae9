package io.doudou.generator;

import io.doudou.generator.model.JavaName;
import io.doudou.generator.shape.NumberLock;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

import javax.lang.model.element.TypeElement;

/**
 * Loads the field-number files of an interface: its own, and the one for messages that the
 * interfaces of its package share. Both are resources in that package.
 */
record NumberLocks(ModuleFolders folders, TypeElement type, JavaName name) {

    NumberLock own() {
        return load(name.simpleName() + NumberLock.SUFFIX);
    }

    NumberLock shared() {
        return load(NumberLock.SHARED + NumberLock.SUFFIX);
    }

    private NumberLock load(String file) {
        var path = ModuleFolders.path(name.packageName(), file);
        try {
            var source = folders.readSource(type, path);
            return (source.isPresent() ? source : folders.readCopy(path))
                    .map(bytes -> NumberLock.parse(new String(bytes, StandardCharsets.UTF_8)))
                    .orElse(NumberLock.EMPTY);
        } catch (IOException | IllegalArgumentException failure) {
            throw new IllegalArgumentException(file + ": " + failure.getMessage(), failure);
        }
    }
}
