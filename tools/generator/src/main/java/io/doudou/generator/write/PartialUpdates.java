package io.doudou.generator.write;

import static java.util.stream.Collectors.toSet;

import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.Place;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;
import io.doudou.generator.model.Verb;

import java.util.HashSet;
import java.util.Set;

/**
 * Finds the records with a {@code Change} in the body of a {@code PATCH}. Their unknown members are
 * logged. They are not rejected, because an OpenAPI document may allow them.
 */
final class PartialUpdates {

    private final Service service;
    private final Set<Type.RecordRef> reached = new HashSet<>();

    private PartialUpdates(Service service) {
        this.service = service;
    }

    /** Returns their names. */
    static Set<String> of(Service service) {
        var search = new PartialUpdates(service);
        service.methods().stream()
                .filter(method -> method.verb() == Verb.PATCH)
                .flatMap(method -> method.parameters().stream())
                .filter(parameter -> parameter.place() == Place.BODY)
                .forEach(parameter -> search.enter(parameter.use()));
        return search.reached.stream()
                .filter(record -> isPartial(service.record(record)))
                .map(Type.RecordRef::name)
                .collect(toSet());
    }

    private void enter(TypeUse use) {
        switch (use.value().type()) {
            case Type.ChangeOf change -> enter(change.value());
            case Type.Sequence sequence -> enter(sequence.element());
            case Type.MapOf map -> enter(map.value());
            case Type.RecordRef record -> {
                if (reached.add(record)) {
                    service.record(record).components().forEach(it -> enter(it.use()));
                }
            }
            default -> {}
        }
    }

    private static boolean isPartial(Declaration.RecordType record) {
        return !record.closed()
                && record.components().stream()
                        .anyMatch(it -> it.use().type() instanceof Type.ChangeOf);
    }
}
