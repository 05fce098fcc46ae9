package io.doudou.cli.example;

import io.doudou.cli.example.Examples.Parameter;
import io.doudou.cli.example.Examples.ScopeValue;
import io.doudou.cli.example.StoredResource.Route;
import io.doudou.codec.tree.Json;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.lang.model.element.ExecutableElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.Types;

/**
 * Writes the in-memory stores in which a mock service keeps the resources that clients create,
 * update and delete.
 */
public final class StoreText {

    static final String STORE = "io.doudou.service.ExampleStore";

    private static final String GET_OR_EXAMPLE = ".getOrExample";

    private final Types types;
    private final TypeNames names;
    private final BoxedTypes boxes;
    private final List<StoredResource> resources;
    private final ResponseExamples examples;

    public StoreText(
            Types types,
            TypeNames names,
            List<StoredResource> resources,
            ResponseExamples examples) {
        this.examples = examples;
        this.types = types;
        this.names = names;
        this.boxes = new BoxedTypes(types);
        this.resources = resources;
    }

    /**
     * A method's use of a store.
     *
     * @param call the store call, whose value the method may return
     * @param body the nullable parameter that the call needs; empty if none
     * @param otherwise the call to use when that parameter is null
     */
    record Use(ScopeValue call, String body, ScopeValue otherwise) {}

    /** Whether a store call matters even if its value is not used: it stores, or may throw. */
    static boolean hasEffect(ScopeValue call) {
        return !call.expression().head().endsWith(GET_OR_EXAMPLE);
    }

    /** The fields with the stores, and an initializer that stores the listed examples. */
    public List<String> fields(String indent, String step) {
        var fields = resources.stream().map(each -> field(each, indent, step));
        var inner = indent + step;
        var stored =
                resources.stream()
                        .flatMap(each -> examples.listed(each).stream().map(it -> put(each, it)))
                        .map(put -> put.statement("", inner, step))
                        .collect(Collectors.joining());
        var initializer = Stream.of(indent + "{\n" + stored + indent + "}\n");
        return (stored.isEmpty() ? fields : Stream.concat(fields, initializer)).toList();
    }

    private Expression put(StoredResource resource, Json example) {
        var value =
                new Examples(types, names, List.of()).of(resource.type(), "", Optional.of(example));
        var key = key(resource, Optional.of(example));
        return Expression.call(resource.field() + ".put", List.of(key, value));
    }

    private Expression key(StoredResource resource, Optional<Json> example) {
        var name = JsonValues.wireName(resource.key());
        return new Examples(types, names, List.of())
                .componentOf(
                        resource.type(),
                        resource.key(),
                        example.filter(it -> !it.at(name).isNull()));
    }

    private String field(StoredResource resource, String indent, String step) {
        var store = names.of(STORE);
        var listed = examples.listed(resource).stream().findFirst();
        var first = key(resource, listed.or(() -> examples.one(resource)));
        var example = function(resource, List.of());
        var deeper = indent + step + step;
        return "%sprivate final %s<%s, %s> %s =\n%s%s;\n"
                .formatted(
                        indent,
                        store,
                        names.of(boxes.plain(resource.key().asType())),
                        names.of(resource.type()),
                        resource.field(),
                        deeper,
                        Expression.call("new " + store + "<>", List.of(first, example))
                                .format(deeper, deeper.length() + 1, step));
    }

    /** The store operation for the resource in the method's path; empty if there is none. */
    Optional<Use> use(ExecutableElement method, List<Parameter> parameters) {
        return Route.of(method)
                .flatMap(route -> use(route, parameters, new PatchText(types, names, method)));
    }

    private Optional<Use> use(Route route, List<Parameter> parameters, PatchText patch) {
        return resources.stream()
                .filter(each -> each.isIn(route))
                .findFirst()
                .filter(each -> hasKey(each, route, parameters))
                .map(each -> use(each, route, parameters, patch));
    }

    /** Documents may give the same variable another type at each operation. */
    private boolean hasKey(StoredResource resource, Route route, List<Parameter> parameters) {
        return route.template().equals(resource.path())
                || parameters.stream()
                        .filter(each -> each.name().equals(route.variable(resource.path())))
                        .anyMatch(each -> boxes.areSame(each.type(), resource.key().asType()));
    }

    /** The lists of all stored values that a method may return in place of its own example. */
    List<ScopeValue> lists(ExecutableElement method) {
        var lists = new ArrayList<ScopeValue>();
        for (var resource : resources) {
            if (examples.of(method).isPresent() && !examples.isListedBy(resource, method)) {
                continue;
            }
            var all = Expression.call(resource.field() + ".all");
            lists.add(ScopeValue.result(names.listOf(resource.type(), types), all));
        }
        return lists;
    }

    private Use use(
            StoredResource resource, Route route, List<Parameter> parameters, PatchText patch) {
        var field = resource.field();
        if (route.template().equals(resource.path())) {
            return saving(
                    resource,
                    parameters,
                    Expression.call(field + ".add", added(resource, parameters)),
                    Expression.call(field + ".add"));
        }
        var id = route.variable(resource.path());
        // A POST may create its resource, and documents seldom list a 404 for it.
        boolean isPost = route.verb().equals("POST");
        var found = Expression.call(field + (isPost ? GET_OR_EXAMPLE : ".get"), id);
        boolean isOne = route.template().equals(resource.path() + "/{}");
        if (isOne && route.verb().equals("DELETE")) {
            var removal = Expression.call(field + ".remove", id);
            var nothing = ScopeValue.result(types.getNoType(TypeKind.VOID), removal);
            return new Use(nothing, "", nothing);
        }
        if (isOne && route.verb().equals("PUT")) {
            var value = value(resource, id, Examples.sent(parameters, types));
            var put = Expression.call(field + ".put", List.of(Expression.text(id), value));
            return saving(resource, parameters, put, found);
        }
        if (isOne && Set.of("PATCH", "POST").contains(route.verb())) {
            var change = change(resource, isPost ? ".upsert" : ".change", id, parameters, patch);
            if (change.isPresent()) {
                return saving(resource, parameters, change.get(), found);
            }
        }
        var one = ScopeValue.result(resource.type(), found);
        return new Use(one, "", one);
    }

    /** Overwrites the stored values with those of the request; empty if none of them match. */
    private Optional<Expression> change(
            StoredResource resource,
            String method,
            String id,
            List<Parameter> parameters,
            PatchText patch) {
        var sent = Examples.sent(parameters, types);
        boolean isTaken = parameters.stream().anyMatch(each -> each.name().equals("old"));
        var old = isTaken ? "before" : "old";
        boolean isChanged = false;
        var arguments = new ArrayList<Expression>();
        for (var component : boxes.components(resource.type())) {
            var name = component.getSimpleName().toString();
            var kept = old + "." + name + "()";
            var given = patch.changed(sent, component, kept);
            boolean isKey = name.equals(resource.keyName());
            isChanged |= !isKey && given.isPresent();
            arguments.add(isKey ? Expression.text(id) : given.orElse(Expression.text(kept)));
        }
        var value = Expression.call("new " + names.of(resource.type()), arguments);
        var change = value.after(old + " -> ");
        var call = Expression.call(resource.field() + method, List.of(Expression.text(id), change));
        return isChanged ? Optional.of(call) : Optional.empty();
    }

    private static Use saving(
            StoredResource resource,
            List<Parameter> parameters,
            Expression call,
            Expression otherwise) {
        var body =
                parameters.stream()
                        .filter(each -> TypeNames.isNullable(each.type()))
                        .map(Parameter::name)
                        .filter(name -> call.flat().contains(name + "."))
                        .findFirst()
                        .orElse("");
        return new Use(
                ScopeValue.result(resource.type(), call),
                body,
                ScopeValue.result(resource.type(), otherwise));
    }

    /** The key that the caller may have chosen, and the value for it. */
    private List<Expression> added(StoredResource resource, List<Parameter> parameters) {
        var sent = Examples.sent(parameters, types);
        var arguments = new ArrayList<Expression>();
        sent.stream()
                .filter(each -> each.name().equals(resource.keyName()))
                .filter(each -> boxes.areSame(each.type(), resource.key().asType()))
                .map(ScopeValue::expression)
                .findFirst()
                .ifPresent(arguments::add);
        arguments.add(function(resource, sent));
        return arguments;
    }

    /** A lambda that creates the value for a key. */
    private Expression function(StoredResource resource, List<ScopeValue> sent) {
        var key = resource.keyName();
        boolean isTaken = sent.stream().anyMatch(each -> each.expression().flat().equals(key));
        var variable = isTaken ? "key" : key;
        return value(resource, variable, sent).after(variable + " -> ");
    }

    private Expression value(StoredResource resource, String key, List<ScopeValue> sent) {
        var known = new ArrayList<ScopeValue>();
        var type = boxes.plain(resource.key().asType());
        known.add(new ScopeValue(resource.keyName(), type, Expression.text(key), true));
        known.addAll(sent);
        return new Examples(types, names, known).of(resource.type(), "", examples.one(resource));
    }
}
