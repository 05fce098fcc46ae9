package io.doudou.generator;

import io.doudou.comparison.Changes;
import io.doudou.comparison.FieldNumbers;
import io.doudou.contract.Contract;
import io.doudou.contract.Section;
import io.doudou.generator.model.Problem;
import io.doudou.generator.shape.SectionNumbers;
import io.doudou.generator.shape.SectionReader.Described;
import io.doudou.generator.shape.Shapes;

import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.TypeElement;
import javax.tools.Diagnostic;

/**
 * Numbers and records each interface and table of a compilation, and at its end compares them all
 * with the module's contract file.
 */
final class ContractCheck {

    private final ProcessingEnvironment environment;
    private final ModuleFolders folders;
    private final ContractFiles files;
    private final List<Described> models = new ArrayList<>();
    private final Map<String, Section> sections = new HashMap<>();

    private Contract released = Contract.EMPTY;

    ContractCheck(ProcessingEnvironment environment, ModuleFolders folders) {
        this.environment = environment;
        this.folders = folders;
        this.files = new ContractFiles(environment, folders);
    }

    /** Finds the file by any source, because the interfaces may be generated, or all be gone. */
    void begin(TypeElement root, Reporter reporter) {
        var own = files.released(root);
        files.takeProblems().forEach(problem -> reporter.error(problem, root));
        released = released.isEmpty() ? own : released;
    }

    /**
     * Adds an interface.
     *
     * @throws IllegalArgumentException if a field-number file cannot be read
     */
    SectionNumbers.Numbered add(Described described, Shapes shapes, TypeElement type)
            throws IOException {
        var locks = new NumberLocks(folders, type, described.model().javaName());
        var numbered =
                SectionNumbers.of(
                        described.section(),
                        shapes,
                        releasedFor(type),
                        locks.own(),
                        locks.shared());
        record(numbered.section(), described);
        files.write(List.of(numbered.section()), type);
        return numbered;
    }

    /** Adds the table of a record, and those of its children. */
    void add(List<Described> tables, TypeElement type) throws IOException {
        var numbered = new ArrayList<Section>();
        for (var table : tables) {
            numbered.add(FieldNumbers.assign(releasedFor(type), table.section()));
            record(numbered.getLast(), table);
        }
        files.write(numbered, type);
    }

    /** The section of a type that was added. */
    Optional<Section> section(TypeElement type) {
        return Optional.ofNullable(sections.get(type.getQualifiedName().toString()));
    }

    /** The records of the module's tables, also those that an incremental build leaves alone. */
    List<TypeElement> tables(Set<String> roots) throws IOException {
        return current(roots).sections().stream()
                .filter(it -> it.kind() == Section.Kind.TABLE)
                .flatMap(it ->
                        Stream.ofNullable(
                                environment.getElementUtils().getTypeElement(it.javaName())))
                .toList();
    }

    /** Whether this compilation has a table. */
    boolean hasTables() {
        return sections.values().stream().anyMatch(it -> it.kind() == Section.Kind.TABLE);
    }

    /** Commands analyze the sources of several modules at once. */
    Contract releasedFor(TypeElement type) {
        var own = files.released(type);
        return own.isEmpty() ? released : own;
    }

    private void record(Section section, Described described) {
        sections.put(section.javaName(), section);
        models.add(described);
    }

    /**
     * Reports each harmful change at its place in the sources, if it has one.
     *
     * @param roots the top-level types of this compilation, which in an incremental build are not
     *     all
     */
    void report(Diagnostic.Kind kind, Set<String> roots, Reporter reporter) throws IOException {
        if (released.isEmpty()) {
            return;
        }
        var origins = new BreakOrigins(environment.getElementUtils(), reporter.sources());
        models.forEach(origins::add);
        var changes = Changes.of(released, current(roots), LocalDate.now(ZoneOffset.UTC));
        for (var each : changes.refused()) {
            reporter.report(kind, new Problem(origins.of(each.location()), each.refusal()));
        }
        for (var each : changes.warned()) {
            reporter.report(
                    Diagnostic.Kind.WARNING,
                    new Problem(origins.of(each.location()), each.message()));
        }
    }

    /**
     * Types that an incremental build leaves alone count as they were compiled, or else as
     * released.
     */
    private Contract current(Set<String> roots) throws IOException {
        var all = new HashMap<>(sections);
        Stream.of(files.compiled(), released)
                .flatMap(each -> each.sections().stream())
                .filter(each -> isLeftAlone(each.javaName(), roots))
                .forEach(each -> all.putIfAbsent(each.javaName(), each));
        return Contract.of(List.copyOf(all.values()));
    }

    private boolean isLeftAlone(String javaName, Set<String> roots) {
        return !roots.contains(javaName)
                && environment.getElementUtils().getTypeElement(javaName) != null;
    }
}
