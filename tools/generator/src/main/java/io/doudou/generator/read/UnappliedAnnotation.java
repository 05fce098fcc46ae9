package io.doudou.generator.read;

import java.util.Map;

import javax.lang.model.element.AnnotationMirror;

/**
 * An annotation that has no effect in Doudou.
 *
 * @param written the annotation in the user's code
 * @param cause the same, or its meta-annotation that belongs to the family
 * @param attributes those of the cause that have no effect
 */
record UnappliedAnnotation(
        AnnotationMirror written,
        AnnotationMirror cause,
        AnnotationFamily family,
        Map<String, String> attributes) {

    boolean hides() {
        return family == AnnotationFamily.JSON
                && JsonAnnotations.hides(Annotations.simpleName(cause), attributes);
    }

    boolean isDirect() {
        return written.equals(cause);
    }

    String advice() {
        return Counterparts.of(family, Annotations.simpleName(cause), attributes);
    }

    /** Speaks only of Doudou, because the compiler cannot know what else reads the annotation. */
    String message() {
        return "Doudou does not apply %s here: %s. If it is for another framework, write @HandledElsewhere(%s.class)"
                .formatted(subject(), advice(), Annotations.simpleName(written));
    }

    private String subject() {
        boolean isPartly = attributes.size() < cause.getElementValues().size();
        return (isPartly ? String.join(", ", attributes.keySet()) + " of @" : "@")
                + (Annotations.name(cause).startsWith("javax.")
                        ? Annotations.name(cause)
                        : Annotations.simpleName(cause))
                + (isDirect() ? "" : " in @" + Annotations.simpleName(written));
    }
}
