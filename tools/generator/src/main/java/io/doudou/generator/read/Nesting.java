package io.doudou.generator.read;

import java.util.Collection;
import java.util.stream.Stream;

import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/** Walks from a type to those inside it, and from a member to the type around it. */
public final class Nesting {

    private Nesting() {}

    /** The types among the elements, each followed by all that it contains. */
    public static Stream<TypeElement> withNested(Collection<? extends Element> candidates) {
        return ElementFilter.typesIn(candidates).stream()
                .flatMap(type ->
                        Stream.concat(Stream.of(type), withNested(type.getEnclosedElements())));
    }

    /** The top-level type of a type or member. */
    public static TypeElement outermost(Element element) {
        TypeElement outermost = null;
        for (var each = element; each != null; each = each.getEnclosingElement()) {
            outermost = each instanceof TypeElement type ? type : outermost;
        }
        if (outermost == null) {
            throw new IllegalArgumentException(element + " is not part of a type");
        }
        return outermost;
    }

    /** Whether generated code can depend on what is inside the type: all but plain classes. */
    public static boolean isDescribed(TypeElement type) {
        return switch (type.getKind()) {
            case RECORD, ENUM, INTERFACE, ANNOTATION_TYPE -> true;
            default -> false;
        };
    }
}
