package io.doudou.openapi;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * A method of an interface.
 *
 * @param route the annotation with the HTTP method and the path
 */
record Method(
        String name,
        String doc,
        Annotation route,
        List<Annotation> annotations,
        JavaType result,
        List<Parameter> parameters) {

    /** A parameter of a method. */
    record Parameter(String name, JavaType type, List<Annotation> annotations, String doc) {}

    /**
     * An annotation.
     *
     * @param canonicalName the name of its type
     * @param value null for none
     * @param isCode whether the value is Java code instead of a string to quote
     */
    record Annotation(String canonicalName, @Nullable String value, boolean isCode) {

        private static final String PACKAGE = "io.doudou.service.";

        /** A Doudou annotation with a string value. */
        Annotation(String type, @Nullable String value) {
            this(PACKAGE + type, value, false);
        }

        /** A Doudou annotation without a value. */
        Annotation(String type) {
            this(type, null);
        }

        /** An annotation of Doudou whose arguments are Java code. */
        static Annotation ofCode(String type, @Nullable String arguments) {
            return new Annotation(PACKAGE + type, arguments, true);
        }

        /** The value in parentheses; empty without one. */
        String arguments() {
            if (value == null) {
                return "";
            }
            return "(" + (isCode ? value : SourceFile.quoted(value)) + ")";
        }
    }
}
