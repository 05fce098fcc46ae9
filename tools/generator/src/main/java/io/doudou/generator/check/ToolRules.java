package io.doudou.generator.check;

import io.doudou.generator.model.Method;
import io.doudou.generator.model.Parameter;
import io.doudou.generator.model.Service;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/** Checks that a model can call each method with {@code @Tool}, by JSON arguments. */
final class ToolRules extends Rules {

    /** Half of what the protocol allows, because a gateway adds the name of the service. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_.-]{1,64}");

    private final Set<String> names = new HashSet<>();

    @Override
    void check(Service service) {
        for (var method : service.methods()) {
            if (!method.settings().tool().isEmpty()) {
                check(service, method);
            }
        }
    }

    private void check(Service service, Method method) {
        if (service.settings().remote()) {
            add(
                    method,
                    "a service with @Remote is not served here, so it has no tools: remove @Tool");
            return;
        }
        checkName(method);
        if (method.doc().isEmpty()) {
            add(
                    method,
                    "a @Tool needs a doc comment in the sources of this module: it tells the model"
                            + " what the tool does");
        }
        switch (method.consumes()) {
            case NONE, JSON, FORM -> checkArguments(method);
            case MULTIPART ->
                    add(
                            method,
                            "a @Tool cannot take files or multipart forms: take a record with a"
                                    + " byte[]");
            case RAW ->
                    add(
                            method,
                            "a @Tool cannot take a raw body: take a record with a String or"
                                    + " byte[]");
            case ITEMS -> add(method, "a @Tool cannot take a Source: take a List");
        }
    }

    private void checkName(Method method) {
        var name = method.settings().tool();
        if (!NAME.matcher(name).matches()) {
            add(
                    method,
                    "the name of a tool has up to 64 ASCII letters, digits, _, - and dots: write"
                            + " one in @Tool(\"...\")");
        } else if (!names.add(name)) {
            add(method, "two tools are named " + name + ": write another name in @Tool(\"...\")");
        }
    }

    private void checkArguments(Method method) {
        var arguments = new HashSet<String>();
        for (var leaf : method.leaves().filter(Parameter::isToolArgument).toList()) {
            if (leaf.hints().isFlattened() || !leaf.hints().separator().isEmpty()) {
                add(
                        leaf,
                        "a @Tool cannot have @DeepObject or @Separator: take a plain record"
                                + " or List");
            } else if (!arguments.add(leaf.wireName())) {
                add(
                        leaf,
                        "two arguments of this @Tool are named "
                                + leaf.wireName()
                                + ": rename one");
            }
        }
    }
}
