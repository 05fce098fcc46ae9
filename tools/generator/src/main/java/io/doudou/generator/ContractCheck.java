package io.doudou.generator;

import io.doudou.contract.Changes;
import io.doudou.contract.Contract;
import io.doudou.contract.FieldNumbers;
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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.element.TypeElement;
import javax.tools.Diagnostic;

/**
 * Numbers and records each interface and table of a compilation, and at its end compares them all
 * with the module's contract file.
 */
final class ContractCheck {

    private final ProcessingEnvironment environment;
    private final ContractFiles files;
    private final BreakOrigins origins;
    private final Map<String, Section> sections = new HashMap<>();

    /** The top-level types of this compilation, which in an incremental build are not all. */
    private final Set<String> roots = new HashSet<>();

    private Contract released = Contract.EMPTY;

    ContractCheck(ProcessingEnvironment environment) {
        this.environment = environment;
        this.files = new ContractFiles(environment);
        this.origins = new BreakOrigins(environment.getElementUtils());
    }

    /** Finds the file by any source, because the interfaces may be generated, or all be gone. */
    void begin(RoundEnvironment round) {
        for (var element : round.getRootElements()) {
            if (element instanceof TypeElement type) {
                roots.add(type.getQualifiedName().toString());
                released = released.isEmpty() ? files.released(type) : released;
            }
        }
    }

    /**
     * Adds an interface.
     *
     * @throws IllegalArgumentException if a field-number file cannot be read
     */
    SectionNumbers.Numbered add(Described described, Shapes shapes, TypeElement type)
            throws IOException {
        var locks =
                new NumberLocks(
                        environment.getFiler(),
                        described.model().javaName(),
                        files.resources(type));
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

    /** Commands analyze the sources of several modules at once. */
    private Contract releasedFor(TypeElement type) {
        var own = files.released(type);
        return own.isEmpty() ? released : own;
    }

    private void record(Section section, Described described) {
        sections.put(section.javaName(), section);
        origins.add(described);
    }

    /** Reports each harmful change at its place in the sources, if it has one. */
    void report(Diagnostic.Kind kind, BiConsumer<Diagnostic.Kind, Problem> reporter)
            throws IOException {
        if (released.isEmpty()) {
            return;
        }
        var changes = Changes.of(released, current(), LocalDate.now(ZoneOffset.UTC));
        for (var each : changes.refused()) {
            reporter.accept(kind, new Problem(origins.of(each.location()), each.refusal()));
        }
        for (var each : changes.warned()) {
            reporter.accept(
                    Diagnostic.Kind.WARNING,
                    new Problem(origins.of(each.location()), each.message()));
        }
    }

    /**
     * Types that an incremental build leaves alone count as they were compiled, or else as
     * released.
     */
    private Contract current() throws IOException {
        var all = new HashMap<>(sections);
        Stream.of(files.compiled(), released)
                .flatMap(each -> each.sections().stream())
                .filter(each -> isLeftAlone(each.javaName()))
                .forEach(each -> all.putIfAbsent(each.javaName(), each));
        return Contract.of(List.copyOf(all.values()));
    }

    private boolean isLeftAlone(String javaName) {
        return !roots.contains(javaName)
                && environment.getElementUtils().getTypeElement(javaName) != null;
    }
}
