package io.doudou.cli;

import io.doudou.cli.feature.Feature;
import io.doudou.cli.feature.Features;
import io.doudou.cli.feature.Library;
import io.doudou.cli.project.Coordinates;
import io.doudou.cli.project.Failure;

import java.util.Optional;

/** {@code doudou add GROUP:ARTIFACT:VERSION}: a library from a Maven repository. */
final class NamedLibrary {

    private NamedLibrary() {}

    static Feature of(Coordinates coordinates, String scope) {
        if (coordinates.isBom()
                || !coordinates.classifier().isEmpty()
                || !coordinates.type().equals("jar")) {
            throw Failure.usageError(
                    "add a library as GROUP:ARTIFACT:VERSION; write one with a classifier or a type"
                            + " into pom.xml");
        }
        if (coordinates.version().isEmpty() && !coordinates.group().equals("io.doudou")) {
            throw Failure.usageError(
                    "name the version too: %s:%s:VERSION"
                            .formatted(coordinates.group(), coordinates.artifact()));
        }
        var library =
                new Library(
                        coordinates.group(),
                        coordinates.artifact(),
                        scope,
                        coordinates.version(),
                        Optional.empty());
        return Features.of(library);
    }
}
