package io.doudou.generator.check;

import io.doudou.generator.model.Method;
import io.doudou.generator.model.Parameter;
import io.doudou.generator.model.Place;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.Verb;

import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/**
 * Checks that each parameter's type suits its location (path, query, header, body), and that one
 * request can hold all parameters.
 */
final class PlaceRules extends Rules {

    @Override
    void check(Service service) {
        service.methods().forEach(this::check);
    }

    private void check(Method method) {
        boolean hasBody = false;
        boolean hasFile = false;
        var names = new HashSet<String>();
        for (var parameter : method.parameters()) {
            switch (parameter.place()) {
                case BODY, CONTENT -> {
                    checkBody(method, parameter, hasBody, hasFile);
                    hasBody = true;
                }
                case FILE -> {
                    checkFile(method, parameter, hasBody);
                    hasFile = true;
                }
                case PATH, HEADER, COOKIE -> checkText(parameter);
                case QUERY, FORM -> {}
            }
            checkSeparator(parameter);
            parameter.leaves().forEach(leaf -> checkName(parameter, leaf, names));
        }
    }

    private void checkSeparator(Parameter parameter) {
        boolean isList =
                parameter.use().type() instanceof Type.ListOf list
                        && !list.isCollection()
                        && list.element().type().isScalar()
                        && !list.element().nullable()
                        && !parameter.use().nullable();
        if (!parameter.hints().separator().isEmpty() && !isList) {
            add(parameter, "@Separator is for a List of strings, numbers or the like, never null");
        }
    }

    private void checkBody(Method method, Parameter parameter, boolean hasBody, boolean hasFile) {
        boolean isDeleteWithBody =
                method.verb() == Verb.DELETE && !parameter.hints().mediaTypes().isEmpty();
        if (!method.verb().hasBody() && !isDeleteWithBody) {
            add(
                    parameter,
                    "a %s has no body for %s: serve the method with @Post"
                            .formatted(method.verb(), parameter.name()));
        } else if (hasFile) {
            add(
                    parameter,
                    "a request with files has no JSON body for %s: write its parts as parameters"
                            .formatted(parameter.name()));
        } else if (hasBody) {
            add(
                    parameter,
                    "a request can have only one body: put %s and the other one into one record"
                            .formatted(parameter.name()));
        }
    }

    private void checkFile(Method method, Parameter parameter, boolean hasBody) {
        if (!method.verb().hasBody()) {
            add(
                    parameter,
                    "a %s cannot upload the file %s: serve the method with @Post"
                            .formatted(method.verb(), parameter.name()));
        } else if (hasBody) {
            add(
                    parameter,
                    "a request with a JSON body cannot also have the file "
                            + parameter.name()
                            + ": write the parts of the body as parameters");
        }
    }

    private void checkText(Parameter parameter) {
        var place = parameter.place().label();
        boolean isList = !parameter.hints().separator().isEmpty();
        if (!isList && !parameter.use().value().type().isScalar()) {
            add(parameter, "a " + place + " holds one value: use a string, number or enum");
        } else if (parameter.place() == Place.PATH && parameter.use().nullable()) {
            add(parameter, "a path variable is always present: make it non-nullable");
        }
    }

    /** Header names are case-insensitive (RFC 9110, 5.1). */
    private void checkName(Parameter parameter, Parameter leaf, Set<String> names) {
        var name = leaf.wireName();
        if (name.isBlank()) {
            add(parameter, "the name must not be empty");
        }
        var place = leaf.place();
        boolean isForm = place == Place.FORM || place == Place.FILE;
        var key =
                place == Place.HEADER
                        ? "HEADER " + name.toLowerCase(Locale.ROOT)
                        : (isForm ? Place.FORM : place) + " " + name;
        if (!names.add(key)) {
            add(parameter, "another parameter is called " + name + " too: rename one of them");
        }
    }
}
