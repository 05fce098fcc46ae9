package io.doudou.protoc;

import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Gives each method a route that no other has, so that HTTP never costs a gRPC method. Rules choose
 * first, then method names. Immutable.
 */
final class RoutePlan {

    /** Where the compiler splits a method name into the segments of its path. */
    private static final Pattern WORD_BORDER =
            Pattern.compile(
                    "_|(?<=[a-z])(?=[A-Z0-9])|(?<=[A-Z])(?=[0-9]|[A-Z][a-z])|(?<=[0-9])(?=[A-Za-z])");

    private static final Set<String> VERBS = Set.of("GET", "POST", "PUT", "DELETE");

    private final List<FileDescriptor> files;
    private final Defaults defaults;
    private final Map<String, MethodDescriptor> owners = new HashMap<>();
    private final Map<MethodDescriptor, HttpRoute> routes = new HashMap<>();
    private final List<String> warnings = new ArrayList<>();

    /**
     * Plans the routes of all services in these files.
     *
     * @param defaults before 0.3.0, routes differ only within a service, not within its package
     */
    RoutePlan(List<FileDescriptor> files, Defaults defaults) {
        this.files = List.copyOf(files);
        this.defaults = defaults;
        var served = new LinkedHashMap<MethodDescriptor, List<HttpRule>>();
        files.stream()
                .sorted(Comparator.comparing(FileDescriptor::getName))
                .flatMap(file -> file.getServices().stream())
                .flatMap(service -> service.getMethods().stream())
                .forEach(method ->
                        InternalFailure.at(method, () -> served.put(method, servedRules(method))));
        served.forEach((method, rules) ->
                InternalFailure.at(method, () -> routes.put(method, route(method, rules))));
    }

    /** The services of a file; none if it is only imported. */
    List<ServiceDescriptor> services(FileDescriptor file) {
        return files.contains(file) ? file.getServices() : List.of();
    }

    HttpRoute of(MethodDescriptor method) {
        return Objects.requireNonNull(routes.get(method));
    }

    /** A line for each rule that is not served. */
    List<String> warnings() {
        return List.copyOf(warnings);
    }

    private List<HttpRule> servedRules(MethodDescriptor method) {
        var served = new ArrayList<HttpRule>();
        for (var rule : HttpRule.of(method)) {
            if (method.isClientStreaming() && !served.isEmpty()) {
                warn(rule, "a stream of requests has only one route");
            } else {
                rule.problem()
                        .or(() ->
                                claim(rule.key(), method)
                                        .map(owner ->
                                                "it is already the route of "
                                                        + owner.getFullName()))
                        .ifPresentOrElse(problem -> warn(rule, problem), () -> served.add(rule));
            }
        }
        return served;
    }

    private void warn(HttpRule rule, String problem) {
        var method = rule.method();
        warnings.add(
                "%s: warning: %s is not served, because %s; call %s over gRPC, or by its route in the OpenAPI document"
                        .formatted(
                                new ProtoSourceInfo(method.getFile()).position(method),
                                ("the HTTP rule " + rule.verb() + " " + rule.path()).strip(),
                                problem,
                                method.getName()));
    }

    /** Takes a route, or returns the method that has it. */
    private Optional<MethodDescriptor> claim(String key, MethodDescriptor method) {
        var scope =
                defaults == Defaults.SINCE_0_3
                        ? method.getFile().getPackage()
                        : method.getService().getFullName();
        return Optional.ofNullable(owners.putIfAbsent(scope + " " + key, method));
    }

    private HttpRoute route(MethodDescriptor method, List<HttpRule> rules) {
        if (rules.size() == 1 && rules.get(0).isPlain() && !keepsRecord(rules.get(0))) {
            var verb = rules.get(0).verb();
            return new HttpRoute(
                    verb.charAt(0) + verb.substring(1).toLowerCase(Locale.ROOT),
                    rules.get(0).plainPath(),
                    List.of());
        }
        if (rules.isEmpty() && claimByName(method)) {
            return HttpRoute.NAMED;
        }
        var path =
                new StringBuilder(
                        ("/" + method.getService().getName() + "/" + method.getName())
                                .toLowerCase(Locale.ROOT));
        while (claim("POST " + path, method).isPresent()) {
            path.append('_');
        }
        return new HttpRoute("Post", path.toString(), rules);
    }

    /**
     * Fields as parameters would lose their JSON names and the unknown fields, and a new one would
     * break callers.
     */
    private boolean keepsRecord(HttpRule rule) {
        return defaults.keepsUnknownFields(rule.method().getInputType())
                && !rule.variables().isEmpty();
    }

    /** A name that begins with Get or Delete sends the request in the query, where it must fit. */
    private boolean claimByName(MethodDescriptor method) {
        var words =
                new ArrayList<>(
                        List.of(WORD_BORDER.split(Names.capitalised(Names.method(method)), -1)));
        words.replaceAll(word -> word.toUpperCase(Locale.ROOT));
        var verb = VERBS.contains(words.get(0)) ? words.remove(0) : "POST";
        words.removeIf(String::isEmpty);
        boolean fits = verb.equals("POST") || verb.equals("PUT") || HttpRule.fitsQuery(method);
        return fits
                && claim(verb + " /" + String.join("/", words).toLowerCase(Locale.ROOT), method)
                        .isEmpty();
    }
}
