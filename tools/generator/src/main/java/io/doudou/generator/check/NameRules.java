package io.doudou.generator.check;

import io.doudou.generator.model.Component;
import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.Service;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Checks that the names in a JSON object, and the tags of a sealed interface, are unique. */
final class NameRules extends Rules {

    @Override
    void check(Service service) {
        for (var declaration : service.declarations()) {
            switch (declaration) {
                case Declaration.RecordType record -> checkRecord(record);
                case Declaration.ChoiceType choice -> checkChoice(choice, service);
                case Declaration.EnumType _ -> {}
            }
        }
    }

    private void checkRecord(Declaration.RecordType record) {
        var names = new HashSet<String>();
        for (var component : record.components()) {
            checkName(component, component.wireName(), "written", names);
        }
        for (var component : record.components()) {
            component.otherWireNames().forEach(name -> checkName(component, name, "read", names));
        }
    }

    private void checkName(Component component, String name, String verb, Set<String> names) {
        if (!names.add(name)) {
            var message =
                    "another component is %s as %s too: rename one of them".formatted(verb, name);
            add(component.origin(), message);
        }
    }

    private void checkChoice(Declaration.ChoiceType choice, Service service) {
        var tags = new HashSet<Object>();
        for (var variant : choice.variants()) {
            if (!tags(choice, variant, service).allMatch(tags::add)) {
                add(
                        choice.origin(),
                        "two records of %s are called %s: give one a @JsonName"
                                .formatted(choice.name(), variant.tag()));
            }
            if (service.declaration(variant.type()) instanceof Declaration.RecordType record) {
                checkDiscriminator(choice, record);
            }
        }
        choice.unknown().forEach(each -> checkUnknown(service.record(each)));
    }

    private static Stream<?> tags(
            Declaration.ChoiceType choice, Declaration.Variant variant, Service service) {
        var own = service.record(variant.type()).foreign().discriminator(choice.discriminator());
        return own.isPresent() ? own.get().values().stream() : Stream.of(variant.tag());
    }

    private void checkUnknown(Declaration.RecordType record) {
        var components = record.components();
        if (components.size() != 1 || !components.getFirst().hints().isFlattened()) {
            var advice = " has @IfUnknown: give it only a map with @OtherMembers";
            add(record.origin(), record.name() + advice);
        }
    }

    private void checkDiscriminator(Declaration.ChoiceType choice, Declaration.RecordType record) {
        var own = record.foreign().discriminator(choice.discriminator());
        if (own.isPresent()) {
            if (!own.get().values().stream().allMatch(String.class::isInstance)) {
                var advice = " has a discriminator that is not a string: give it @JsonName(\"\")";
                add(choice.origin(), choice.name() + advice);
            }
            return;
        }
        if (record.foreign().remainder().isPresent() && !choice.discriminator().isEmpty()) {
            var advice = " has a Remainder: give it a @Discriminator for ";
            add(record.origin(), record.name() + advice + choice.discriminator());
        }
        for (var component : record.components()) {
            if (component.wireName().equals(choice.discriminator())) {
                add(
                        component.origin(),
                        "%s is the discriminator of %s: rename the component"
                                .formatted(choice.discriminator(), choice.name()));
            }
        }
    }
}
