package io.doudou.generator;

import io.doudou.contract.Contract;
import io.doudou.contract.Section;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.TypeElement;
import javax.tools.StandardLocation;

/**
 * Finds the contract file of the module that is compiled, and the sections of earlier compilations.
 */
final class ContractFiles {

    private final ProcessingEnvironment environment;
    private final Map<Path, Contract> read = new HashMap<>();

    ContractFiles(ProcessingEnvironment environment) {
        this.environment = environment;
    }

    /**
     * The released contract of a type's module; empty without a file, or after reporting a damaged
     * one.
     */
    Contract released(TypeElement type) {
        return resources(type)
                .map(folder -> folder.resolve(Contract.FILE))
                .filter(Files::exists)
                .or(() -> inOutput(Contract.FILE).filter(Files::exists))
                .map(file -> read.computeIfAbsent(file, _ -> read(file, type)))
                .orElse(Contract.EMPTY);
    }

    private Contract read(Path file, TypeElement type) {
        try {
            return Contract.read(file);
        } catch (IllegalArgumentException damaged) {
            environment.getMessager().printError(damaged.getMessage(), type);
        } catch (IOException failure) {
            environment.getMessager().printError("cannot read " + file + ": " + failure, type);
        }
        return Contract.EMPTY;
    }

    /** Gradle and IDEs do not copy resources to the classes before they compile. */
    Optional<Path> resources(TypeElement type) {
        var source = environment.getElementUtils().getFileObjectOf(type);
        var file = Optional.ofNullable(source).flatMap(it -> path(it.toUri()));
        var packageName =
                environment.getElementUtils().getPackageOf(type).getQualifiedName().toString();
        var root = file.map(Path::getParent);
        for (var part : List.of(packageName.split("\\.", -1)).reversed()) {
            root = root.map(folder -> folder.endsWith(part) ? folder.getParent() : folder);
        }
        return root.map(folder -> folder.resolveSibling("resources"));
    }

    private Optional<Path> inOutput(String name) {
        try {
            return path(
                    environment
                            .getFiler()
                            .getResource(StandardLocation.CLASS_OUTPUT, "", name)
                            .toUri());
        } catch (IOException absent) {
            return Optional.empty();
        }
    }

    private static Optional<Path> path(URI uri) {
        return "file".equals(uri.getScheme()) ? Optional.of(Path.of(uri)) : Optional.empty();
    }

    /** Writes the resource from which commands and running nodes learn the current contract. */
    void write(List<Section> sections, TypeElement type) throws IOException {
        var name = Contract.FOLDER + environment.getElementUtils().getBinaryName(type);
        var file =
                environment
                        .getFiler()
                        .createResource(StandardLocation.CLASS_OUTPUT, "", name, type);
        try (var out = file.openOutputStream()) {
            out.write(Contract.of(sections).text().getBytes(StandardCharsets.UTF_8));
        }
    }

    /** The sections of the classes that are in the output folder; empty if it is not on disk. */
    Contract compiled() throws IOException {
        // The Eclipse compiler gives the location only of something that exists.
        var classes = inOutput(Contract.FILE).or(() -> inOutput("META-INF")).map(Path::getParent);
        return classes.isEmpty() ? Contract.EMPTY : Contract.compiled(classes.get());
    }
}
