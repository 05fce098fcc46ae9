package io.doudou.openapi;

import io.doudou.openapi.Declaration.Component;
import io.doudou.openapi.Method.Annotation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Marks the members of a service's record that depend on where the record is used. A record gets
 * only the marks that it needs, because they keep its methods from being served over gRPC.
 */
final class ServedMembers {

    private final Choices choices;
    private final SchemaUses uses;

    ServedMembers(Node root, Choices choices) {
        this.choices = choices;
        this.uses = new SchemaUses(root, choices, List.of());
    }

    /** The annotation of an alternative that is also used outside its choice. */
    Optional<Annotation> discriminator(Schema record) {
        return choices.tagOf(record)
                .filter(_ -> uses.isUsedAlone(record))
                .map(tag ->
                        "member = %s, value = %s"
                                .formatted(
                                        SourceFile.quoted(tag.member()),
                                        SourceFile.quoted(tag.value())))
                .map(code -> Annotation.ofCode("Discriminator", code));
    }

    /**
     * Marks a read-only component of a record in requests, and a write-only one in responses.
     *
     * @param isRequired whether requests must have a value
     */
    Component component(Schema record, Node property, Component plain, boolean isRequired) {
        if (isMarked(property, "readOnly") && uses.isSent(record)) {
            return marked(plain, isRequired, new Annotation("ReadOnly"));
        }
        if (isMarked(property, "writeOnly") && uses.isReceived(record)) {
            var mark =
                    isRequired
                            ? Annotation.ofCode("WriteOnly", "required = true")
                            : new Annotation("WriteOnly");
            return marked(plain, isRequired, mark);
        }
        return plain;
    }

    static boolean isMarked(Node property, String mark) {
        return Schema.layers(property).stream().anyMatch(each -> SchemaUses.has(each, mark));
    }

    private static Component marked(Component plain, boolean isRequired, Annotation mark) {
        var all = new ArrayList<>(plain.constraints());
        all.addFirst(mark);
        if (isRequired && !plain.omitsNull()) {
            all.add(Component.OMIT_NULL);
        }
        var type = isRequired ? plain.type().orNull().optional() : plain.type();
        return new Component(plain.name(), plain.wireName(), type, all, plain.doc());
    }
}
