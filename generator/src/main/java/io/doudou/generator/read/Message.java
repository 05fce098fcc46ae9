package io.doudou.generator.read;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.util.ElementFilter;

/**
 * Interpolates the message of a constraint. Attribute names in braces are replaced by their values.
 * Other names are keys of the resource bundle {@code ValidationMessages}: they are kept, together
 * with the attributes and a fallback message, as in {@code {book.title;max=9|must have at most 9
 * characters}}.
 */
final class Message {

    private static final Pattern NAME = Pattern.compile("\\{([^{}]+)}");

    /** The key prefix of the default constraint messages. */
    private static final String USUAL = "{jakarta.validation.constraints.";

    private final Annotations annotations;
    private final AnnotationMirror annotation;

    Message(Annotations annotations, AnnotationMirror annotation) {
        this.annotations = annotations;
        this.annotation = annotation;
    }

    /**
     * The custom message, or the default one if none is set.
     *
     * @param usual the default message, which follows the name of the value
     */
    String text(String usual) {
        var message = (String) annotations.value(annotation, "message");
        return message.startsWith(USUAL) || message.isEmpty()
                ? usual
                : NAME.matcher(message)
                        .replaceAll(name -> Matcher.quoteReplacement(value(name.group(1), usual)));
    }

    private String value(String name, String usual) {
        var members = new StringBuilder();
        for (var member :
                ElementFilter.methodsIn(Annotations.type(annotation).getEnclosedElements())) {
            var text = plain(member.getSimpleName().toString());
            if (member.getSimpleName().contentEquals(name)) {
                return text;
            }
            if (!text.isEmpty()) {
                members.append(';').append(member.getSimpleName()).append('=').append(text);
            }
        }
        return "{" + name + members + "|" + usual.replaceAll("[{}|]", "") + "}";
    }

    /** A number or string attribute without the delimiters of a key; empty for any other. */
    private String plain(String member) {
        if (member.equals("message")) {
            return "";
        }
        var value = annotations.value(annotation, member);
        boolean isPlain = value instanceof String || value instanceof Number;
        return isPlain ? value.toString().replaceAll("[{}|;=]", "") : "";
    }
}
