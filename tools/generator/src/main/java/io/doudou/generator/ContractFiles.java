package io.doudou.generator;

import io.doudou.contract.Contract;
import io.doudou.contract.Section;
import io.doudou.generator.read.ResourceFiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.TypeElement;

/**
 * Finds the contract file of the module that is compiled, and the sections of earlier compilations.
 */
final class ContractFiles {

    private final ProcessingEnvironment environment;
    private final ModuleFolders folders;
    private final Map<Path, Contract> read = new HashMap<>();
    private final List<String> problems = new ArrayList<>();

    ContractFiles(ProcessingEnvironment environment, ModuleFolders folders) {
        this.environment = environment;
        this.folders = folders;
    }

    /** The released contract of a type's module; empty without a file, or with a damaged one. */
    Contract released(TypeElement type) {
        return Stream.of(folders.resources(type), folders.classes())
                .flatMap(Optional::stream)
                .map(folder -> folder.resolve(Contract.FILE))
                .filter(Files::exists)
                .findFirst()
                .map(file -> read.computeIfAbsent(file, this::read))
                .orElse(Contract.EMPTY);
    }

    private Contract read(Path file) {
        try {
            return Contract.read(file);
        } catch (IllegalArgumentException damaged) {
            problems.add(String.valueOf(damaged.getMessage()));
        } catch (IOException failure) {
            problems.add("cannot read " + file + ": " + failure);
        }
        return Contract.EMPTY;
    }

    /** Why files could not be read since the last call; each is named once. */
    List<String> takeProblems() {
        var taken = List.copyOf(problems);
        problems.clear();
        return taken;
    }

    /** Writes the resource from which commands and running nodes learn the current contract. */
    void write(List<Section> sections, TypeElement type) throws IOException {
        var name = Contract.FOLDER + environment.getElementUtils().getBinaryName(type);
        var text = Contract.of(sections).text();
        ResourceFiles.besideClasses(environment.getFiler()).write(name, text, type);
    }

    /** The sections of the classes that are in the output folder; empty if it is not on disk. */
    Contract compiled() throws IOException {
        var classes = folders.classes();
        return classes.isEmpty() ? Contract.EMPTY : Contract.compiled(classes.get());
    }
}
