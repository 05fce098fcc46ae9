package io.doudou.generator.model;

import java.util.List;
import java.util.Optional;

/**
 * Optional settings of a parameter or record component, from its annotations.
 *
 * @param defaultValue the default value, as text
 * @param example the example for OpenAPI documents, as text
 * @param mediaTypes those of a raw body; or that of an annotated JSON body, followed by its
 *     alternatives
 * @param separator the delimiter of a list that is sent as one string; empty if each value is sent
 *     separately
 * @param isFlattened whether the value is flattened: a parameter into names with brackets, a map
 *     component into members of the enclosing object
 * @param nulls what becomes of null
 * @param xml the XML mapping; empty if it is the same as in JSON
 */
public record Hints(
        Optional<String> defaultValue,
        Optional<String> example,
        List<String> mediaTypes,
        String separator,
        boolean isFlattened,
        Nulls nulls,
        Optional<XmlNames> xml) {

    /** What writers and readers do with null. */
    public enum Nulls {
        WRITTEN,
        /** Writers leave it out, and readers accept it. */
        OMITTED,
        /** Writers leave it out, and a request may have neither null nor an empty parameter. */
        REFUSED
    }

    /** No hints. */
    public static final Hints NONE = new Hints(Optional.empty(), Optional.empty(), List.of());

    public Hints {
        mediaTypes = List.copyOf(mediaTypes);
    }

    /** Hints for a value with the default serialization. */
    public Hints(Optional<String> defaultValue, Optional<String> example, List<String> mediaTypes) {
        this(defaultValue, example, mediaTypes, "", false, Nulls.WRITTEN, Optional.empty());
    }

    /** A copy for a body with these media types, the first of which is JSON. */
    public Hints ofBody(List<String> types) {
        return new Hints(defaultValue, example, types, separator, isFlattened, nulls, xml);
    }

    /** A copy for a list that is sent as one delimited string. */
    public Hints separatedBy(String text) {
        return new Hints(defaultValue, example, mediaTypes, text, isFlattened, nulls, xml);
    }

    /** A copy for a flattened value. */
    public Hints flattened() {
        return new Hints(defaultValue, example, mediaTypes, separator, true, nulls, xml);
    }

    /** A copy that treats null in another way. */
    public Hints with(Nulls other) {
        return new Hints(defaultValue, example, mediaTypes, separator, isFlattened, other, xml);
    }

    /** Whether null is left out when the value is written. */
    public boolean omitsNull() {
        return nulls != Nulls.WRITTEN;
    }

    /** A copy with this XML mapping. */
    public Hints inXml(XmlNames names) {
        return new Hints(
                defaultValue,
                example,
                mediaTypes,
                separator,
                isFlattened,
                nulls,
                Optional.of(names));
    }
}
