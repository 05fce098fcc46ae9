package io.doudou.generator.read;

import io.doudou.generator.model.Component;
import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.Parameter;
import io.doudou.generator.model.Place;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Flattens a record into query parameters, one for each component. Components of nested records
 * have dotted names, such as {@code page.size}.
 */
final class QueryRecord {

    private final DeclarationReader declarations;
    private final Problems problems;

    QueryRecord(DeclarationReader declarations, Problems problems) {
        this.declarations = declarations;
        this.problems = problems;
    }

    /** Converts the components to parameters, and reports those that cannot be in a query. */
    List<Parameter> components(TypeUse record, Site site) {
        return components(record, "", List.of(), site);
    }

    private List<Parameter> components(TypeUse use, String prefix, List<Type> outer, Site site) {
        if (!(use.value().type() instanceof Type.RecordRef reference)) {
            return List.of();
        }
        if (declarations.components(reference).isEmpty()) {
            problems.add(
                    site,
                    reference.name()
                            + " has no components to send as query parameters: remove it, or serve"
                            + " the method with @Post");
        }
        var parameters = new ArrayList<Parameter>();
        var path = new ArrayList<>(outer);
        path.add(reference);
        boolean omitsZeros =
                declarations.declaration(reference) instanceof Declaration.RecordType record
                        && record.foreign().unknownFields().isPresent();
        for (var component : declarations.components(reference)) {
            var name = prefix + component.wireName();
            var type = component.use().value().type();
            boolean isRecord = type instanceof Type.RecordRef && !path.contains(type);
            if (!isRecord && !ParameterReader.isFlat(component.use())) {
                problems.add(
                        site,
                        name + " cannot be sent as query parameters: serve the method with @Post");
                continue;
            }
            var parts =
                    isRecord
                            ? components(component.use(), name + ".", path, site)
                            : List.<Parameter>of();
            parameters.add(parameter(component, name, parts, omitsZeros, site));
        }
        return Collections.unmodifiableList(parameters);
    }

    private static Parameter parameter(
            Component component,
            String name,
            List<Parameter> parts,
            boolean omitsZeros,
            Site site) {
        return new Parameter(
                component.name(),
                Place.QUERY,
                name,
                ParameterReader.isRequired(component.use())
                        && (component.required() || !omitsZeros)
                        && component.hints().defaultValue().isEmpty(),
                component.use(),
                component.wire(),
                component.doc(),
                parts,
                component.hints(),
                site.origin());
    }
}
