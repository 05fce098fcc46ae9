package io.doudou.interop.clients;

import io.doudou.http.ServiceClient;
import io.doudou.interop.clients.ApiDocument.Operation;
import io.doudou.interop.clients.ApiDocument.Parameter;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A generated method with the operation that it calls, matched by their routes.
 *
 * @param annotations those of the method
 * @param parameters in the order of the method; a body is named after its media type
 */
record ClientMethod(
        Method java,
        Object client,
        Map<String, String> annotations,
        Operation operation,
        List<Parameter> parameters) {

    /** All methods of a client that are not shorthands for another. */
    static List<ClientMethod> of(
            GeneratedClient generated,
            ApiDocument document,
            List<Operation> operations,
            ClassAnnotations annotations)
            throws ReflectiveOperationException {
        var methods = new ArrayList<ClientMethod>();
        for (var name : generated.sources().services()) {
            var client =
                    generated
                            .generated(name + "Client")
                            .getMethod("of", ServiceClient.class)
                            .invoke(null, generated.connection());
            var declared =
                    Stream.of(generated.generated(name).getDeclaredMethods())
                            .sorted(Comparator.comparing(Method::getName));
            for (var method :
                    declared.filter(each -> Modifier.isAbstract(each.getModifiers())).toList()) {
                var own = annotations.of(method);
                var operation = operation(method, own, operations);
                var parameters = new ArrayList<Parameter>();
                for (var each : method.getParameters()) {
                    parameters.add(
                            parameter(
                                    each.getName(),
                                    annotations.of(method, parameters.size()),
                                    route(own, operation),
                                    operation,
                                    document));
                }
                methods.add(new ClientMethod(method, client, own, operation, parameters));
            }
        }
        return methods;
    }

    /** The documented media type that this method asks for; empty if the response has no body. */
    String responseType(int status) {
        var types = operation.responses().get(status).keySet();
        var asked =
                annotations.getOrDefault(
                        "Accept", annotations.getOrDefault("Content", "application/json"));
        return Stream.of(
                        types.stream().filter(each -> each.startsWith(asked)),
                        types.stream().filter(Trees::isJson),
                        types.stream())
                .flatMap(each -> each)
                .findFirst()
                .orElse("");
    }

    /** Operations whose paths differ only after {@code #} are told apart by their ids. */
    private static Operation operation(
            Method method, Map<String, String> annotations, List<Operation> operations) {
        return operations.stream()
                .filter(each -> shape(route(annotations, each)).equals(shape(each.path())))
                .max(Comparator.comparingInt(each -> sharedPrefix(each.id(), method.getName())))
                .orElseThrow(() -> new AssertionError("no operation has the route of " + method));
    }

    private static String route(Map<String, String> annotations, Operation operation) {
        var verb = operation.verb();
        return annotations.getOrDefault(
                verb.substring(0, 1).toUpperCase(Locale.ROOT) + verb.substring(1), "");
    }

    private static String shape(String path) {
        return RequestCheck.VARIABLE.matcher(path.replaceFirst("[#?].*", "")).replaceAll("{}");
    }

    private static int sharedPrefix(String id, String name) {
        var letters =
                Stream.of(id, name)
                        .map(each ->
                                each.toLowerCase(Locale.ROOT)
                                        .replaceAll("[^a-z0-9]", "")
                                        .toCharArray())
                        .toList();
        int mismatch = Arrays.mismatch(letters.getFirst(), letters.getLast());
        return mismatch < 0 ? Integer.MAX_VALUE : mismatch;
    }

    private static Parameter parameter(
            String name,
            Map<String, String> annotations,
            String route,
            Operation operation,
            ApiDocument document) {
        int variable = variables(route).indexOf(name);
        if (variable >= 0) {
            var declared = variables(operation.path()).get(variable);
            return find(operation.parameters(), "path", declared)
                    .orElse(new Parameter(declared, "path", true, ",", Trees.JSON.missingNode()));
        }
        for (var in : List.of("Query", "Header", "Cookie")) {
            if (annotations.containsKey(in)) {
                var declared = annotations.get(in).isEmpty() ? name : annotations.get(in);
                return find(operation.parameters(), in.toLowerCase(Locale.ROOT), declared)
                        .orElseThrow();
            }
        }
        var mediaType = annotations.getOrDefault("Body", annotations.get("Content"));
        var field = annotations.getOrDefault("JsonName", name);
        var fields = new ArrayList<>(operation.parameters());
        operation
                .bodies()
                .forEach((type, schema) ->
                        fields.addAll(type.contains("form") ? document.fields(schema) : List.of()));
        return find(fields, "form", field)
                .or(() ->
                        find(fields, "query", name)
                                .filter(_ -> operation.verb().matches("get|delete|head")))
                .filter(_ -> mediaType == null)
                .orElseGet(() ->
                        body(
                                mediaType == null || mediaType.isEmpty()
                                        ? "application/json"
                                        : mediaType,
                                operation));
    }

    private static Parameter body(String mediaType, Operation operation) {
        var schema =
                operation.bodies().entrySet().stream()
                        .filter(each ->
                                each.getKey().startsWith(mediaType) || each.getKey().contains("*"))
                        .map(Map.Entry::getValue)
                        .findFirst();
        return new Parameter(mediaType, "body", true, "", schema.orElse(Trees.JSON.missingNode()));
    }

    private static List<String> variables(String path) {
        return RequestCheck.VARIABLE.matcher(path).results().map(each -> each.group(1)).toList();
    }

    private static Optional<Parameter> find(List<Parameter> all, String in, String name) {
        return all.stream()
                .filter(each -> each.in().equals(in) && each.name().equals(name))
                .findFirst();
    }
}
