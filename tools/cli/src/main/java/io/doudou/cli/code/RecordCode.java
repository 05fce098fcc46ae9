package io.doudou.cli.code;

import io.doudou.cli.code.ServiceCode.Addition;
import io.doudou.cli.project.Javac.Analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Adds components and their imports to existing records, and changes nothing else in the file. */
public final class RecordCode {

    private final Analysis analysis;

    public RecordCode(Analysis analysis) {
        this.analysis = analysis;
    }

    /**
     * Adds components after the last one.
     *
     * @param record its qualified name
     * @param components as they are written, {@code @Nullable String city}
     * @param imports qualified names of the types in them
     * @return empty when no file of the project has the record
     */
    public Optional<Addition> add(String record, List<String> components, Set<String> imports) {
        return DeclaredClass.all(analysis).stream()
                .filter(each -> each.name().equals(record))
                .findFirst()
                .map(each -> add(each, components, imports));
    }

    private Addition add(DeclaredClass record, List<String> components, Set<String> imports) {
        var unit = record.unit();
        var source = record.source();
        var last =
                record.tree().getMembers().stream()
                        .filter(DeclaredClass::isComponent)
                        .filter(member -> source.start(member) >= 0)
                        .mapToInt(source::end)
                        .max()
                        .orElseThrow();
        var file = record.fileText();
        var text =
                components.stream()
                        .map(component -> ",\n        " + component)
                        .collect(Collectors.joining());
        var missing = new TreeSet<>(imports);
        unit.getImports().forEach(each -> missing.remove(each.getQualifiedIdentifier().toString()));
        var insertions = new ArrayList<>(List.of(new Insertion(last, text)));
        insertions.addAll(new ImportText(source, file).adding(missing));
        return new Addition(
                record.file(),
                components,
                unit.getLineMap().getLineNumber(last),
                Insertion.applied(file, insertions));
    }
}
