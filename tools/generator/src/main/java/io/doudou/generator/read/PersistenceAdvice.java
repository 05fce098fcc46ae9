package io.doudou.generator.read;

import java.util.List;
import java.util.Map;
import java.util.Set;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;

/** Suggests replacements for Jakarta Persistence annotations that need an ORM. */
final class PersistenceAdvice {

    private static final Set<String> SUPPORTED =
            Set.of(
                    "Table",
                    "Column",
                    "Id",
                    "GeneratedValue",
                    "SequenceGenerator",
                    "Enumerated",
                    "Version",
                    "Lob",
                    "Embedded",
                    "Embeddable",
                    "AttributeOverride",
                    "AttributeOverrides",
                    "OneToMany",
                    "OrderBy",
                    "OrderColumn",
                    "ManyToOne",
                    "JoinColumn");

    private static final String RELATION_ADVICE =
            "keep the key, and select the rows where you need them:"
                    + " orders.select(ORDER.USER_ID.eq(id))";

    private static final Map<String, String> REPLACEMENTS =
            Map.of(
                    "ManyToMany",
                    RELATION_ADVICE,
                    "OneToOne",
                    RELATION_ADVICE,
                    "Entity",
                    "drop it: @Table is enough",
                    "Transient",
                    "every component is a column: move it out of the record",
                    "Convert",
                    "write it on the component itself",
                    "ElementCollection",
                    "drop it to store the values as JSON, or write @OneToMany on a"
                            + " List of records",
                    "EmbeddedId",
                    "annotate each component of the key with @Id",
                    "Temporal",
                    "drop it: the type of the component determines this");

    private PersistenceAdvice() {}

    /** One error message for each unsupported annotation. */
    static List<String> on(Element element) {
        return element.getAnnotationMirrors().stream()
                .filter(annotation -> !isConverter(annotation, element))
                .map(Annotations::name)
                .filter(name -> name.startsWith(TableReader.PERSISTENCE))
                .map(name -> name.substring(TableReader.PERSISTENCE.length()))
                .filter(name -> !SUPPORTED.contains(name))
                .map(name -> "@" + name + " has no meaning here: " + replacement(name))
                .toList();
    }

    private static boolean isConverter(AnnotationMirror annotation, Element element) {
        return Annotations.simpleName(annotation).equals("Convert")
                && element.getKind() == ElementKind.FIELD
                && !Annotations.has(element, TableReader.PERSISTENCE + "Embedded");
    }

    private static String replacement(String name) {
        return REPLACEMENTS.getOrDefault(name, "drop it");
    }
}
