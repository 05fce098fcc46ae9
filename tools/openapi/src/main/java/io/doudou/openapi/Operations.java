package io.doudou.openapi;

import io.doudou.codec.tree.Json;
import io.doudou.openapi.Declaration.Component;
import io.doudou.openapi.DocumentSources.Detail;
import io.doudou.openapi.Method.Annotation;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts the operations of a document to interface methods. Not thread-safe. */
final class Operations {

    private static final Map<String, String> VERBS =
            Map.of(
                    "get", "Get", "post", "Post", "put", "Put", "patch", "Patch", "delete",
                    "Delete", "head", "Head");

    private static final Set<String> UNSUPPORTED_VERBS =
            Set.of("head", "options", "trace", "query");

    /** Path prefixes such as {@code /api/v1}, which do not name a resource. */
    private static final Pattern COMMON_PREFIX =
            Pattern.compile("^/*((api|rest|v?\\d[\\w.-]*)/+(?=[^/{]))*");

    private static final Pattern PATH = Pattern.compile("(?:/(?:[^/?#\\s{}]|\\{\\w+})*)+");

    /** In a path that a server routes, each segment is either a literal or a variable. */
    private static final Pattern SERVED_PATH =
            Pattern.compile("(?:/(?:[\\w.~!$&'()*+,;=:@-]+|\\{\\w+}))+/?|/");

    private final Schemas schemas;
    private final Omissions omissions;
    private final Side side;
    private final Set<String> routes = new HashSet<>();
    private final AccessRules rules;
    private final Servers servers;
    private final Framework framework;
    private final Variants variants;
    private final ClientResults results;
    private final TextTypes texts;

    /**
     * Creates the converter for one document.
     *
     * @param details the options for the generated types
     */
    Operations(
            Node root,
            AccessRules rules,
            Servers servers,
            Schemas schemas,
            Omissions omissions,
            Side side,
            Set<Detail> details) {
        this.framework = Framework.of(root);
        this.variants = new Variants(framework, omissions);
        this.results = new ClientResults(root, schemas, omissions, framework, details);
        this.texts = new TextTypes(schemas);
        this.rules = rules;
        this.servers = servers;
        this.schemas = schemas;
        this.omissions = omissions;
        this.side = side;
    }

    /**
     * One operation with its place in the document.
     *
     * @param name the name of its method
     */
    record Operation(String verb, String path, Node item, Node node, String name) {

        /** An operation that {@link MethodNames} has yet to name. */
        Operation(String verb, String path, Node item, Node node) {
            this(verb, path, item, node, "");
        }

        /**
         * The basis of its interface's name: the first tag, or the first path segment after a
         * prefix such as {@code /api/v1}.
         */
        String group() {
            var tags = node.at("tags").items();
            return tags.isEmpty()
                    ? COMMON_PREFIX.matcher(path).replaceFirst("").replaceFirst("[/?].*", "")
                    : tags.getFirst().text();
        }

        /** Whether requests of its verb usually have a body. */
        boolean hasBodyVerb() {
            return Set.of("post", "put", "patch").contains(verb);
        }

        Operation named(String methodName) {
            return new Operation(verb, path, item, node, methodName);
        }
    }

    /** The operations of a document by their {@link Operation#group group}. */
    Map<String, List<Operation>> groups(Node root) {
        var groups = new LinkedHashMap<String, List<Operation>>();
        for (var item : items(root).entrySet()) {
            var resolved = item.getValue().resolved(omissions);
            var operations = resolved.map(each -> of(item.getKey(), each)).orElse(List.of());
            for (var each : operations) {
                groups.computeIfAbsent(each.group(), _ -> new ArrayList<>()).add(each);
            }
        }
        groups.replaceAll((_, operations) -> MethodNames.assign(operations));
        return groups;
    }

    /**
     * The path items by path. A document with only webhooks describes a service that receives them.
     */
    private static Map<String, Node> items(Node root) {
        if (root.at("paths").exists()) {
            return root.at("paths").members();
        }
        var items = new LinkedHashMap<String, Node>();
        root.at("webhooks")
                .members()
                .forEach((name, item) -> items.put("/" + name.replaceAll("[^\\w.-]+", "-"), item));
        return items;
    }

    /** The path items of a document, or its webhooks if it has no paths. */
    static Stream<Node> pathItems(Node root) {
        return root.at(root.at("paths").exists() ? "paths" : "webhooks").resolvedMembers();
    }

    private List<Operation> of(String path, Node item) {
        var operations = new ArrayList<Operation>();
        for (var member : item.members().entrySet()) {
            var verb = member.getKey();
            var node = member.getValue();
            if (VERBS.containsKey(verb) && (side == Side.CALLER || !verb.equals("head"))) {
                node.resolved(omissions)
                        .ifPresent(each -> operations.add(new Operation(verb, path, item, each)));
            } else if (UNSUPPORTED_VERBS.contains(verb)) {
                omissions.add(node, "is left out: the verb is not supported");
            }
        }
        return operations;
    }

    /** The methods of an operation; what is not supported is reported as an omission. */
    List<Method> methods(
            Operation operation, Scope scope, Set<String> taken, Rejections rejections) {
        var methods = new ArrayList<Method>();
        for (var variant : variants(operation)) {
            var draft = new Draft(operation, variant, scope, rejections);
            var reason = reason(draft);
            var name = operation.name() + variant.suffix();
            if (reason.isEmpty()) {
                methods.add(draft.method(Names.uniqueMember(name, taken)));
            } else if (variant.suffix().isEmpty()) {
                omissions.add(operation.node(), "is left out: " + reason);
                break;
            } else {
                omissions.add(operation.node(), "has no method " + name + ": " + reason);
            }
        }
        return methods;
    }

    private List<Variant> variants(Operation operation) {
        try {
            return side == Side.CALLER ? variants.of(operation) : List.of(Variant.MAIN);
        } catch (DocumentProblem reportedByMainMethod) {
            return List.of(Variant.MAIN);
        }
    }

    /** A broken reference drops only the operations that need it. */
    private static String reason(Draft draft) {
        try {
            return draft.fill();
        } catch (DocumentProblem failure) {
            return String.valueOf(failure.getMessage());
        }
    }

    /** Collects the parts of one method. */
    private final class Draft {

        private final Operation operation;
        private final Variant variant;
        private final Map<String, Node> headerParameters = new LinkedHashMap<>();
        private final Scope scope;
        private final Rejections rejections;
        private final boolean hasBodyVerb;
        private final Signature signature = new Signature(schemas, omissions, side);
        private final List<Annotation> annotations = new ArrayList<>();
        private final PathTemplate template;
        private String path;
        private JavaType result = JavaType.VOID;

        Draft(Operation operation, Variant variant, Scope scope, Rejections rejections) {
            this.variant = variant;
            this.rejections = rejections;
            this.operation = operation;
            this.scope = scope;
            this.template = new PathTemplate(operation.path());
            this.path = template.path();
            this.hasBodyVerb = operation.hasBodyVerb();
        }

        /** Returns why the operation is not supported; empty if it is. */
        String fill() {
            if (Set.copyOf(template.variables()).size() < template.variables().size()) {
                return "its path has the same variable twice";
            }
            for (var node : parameters()) {
                var problem = addParameter(node);
                if (!problem.isEmpty()) {
                    return problem;
                }
            }
            var allowed = side == Side.SERVER ? SERVED_PATH : PATH;
            if (!allowed.matcher(path).matches()) {
                return "a segment of its path is neither a literal nor a variable";
            }
            if (side == Side.SERVER
                    && !routes.add(operation.verb() + path.replaceAll("\\{\\w+}", "{}"))) {
                return "another operation has the same path";
            }
            var body =
                    new RequestBody(
                            operation,
                            variant.request(),
                            scope,
                            signature,
                            schemas,
                            omissions,
                            side);
            var problem = body.add();
            annotations.addAll(body.methodAnnotations());
            if (problem.isEmpty()) {
                addResult();
            }
            return problem;
        }

        /** Parameters of the operation override those of the path item; headers ignore case. */
        private Iterable<Node> parameters() {
            var all = new LinkedHashMap<String, Node>();
            for (var owner : List.of(operation.item(), operation.node())) {
                for (var each : owner.at("parameters").items()) {
                    var target = each.target();
                    var key = target.text("in") + " " + target.text("name");
                    all.put(key.startsWith("header ") ? key.toLowerCase(Locale.ROOT) : key, target);
                }
            }
            addImplied(all);
            return all.values();
        }

        /** Many documents do not declare path variables, or declare them as query parameters. */
        private void addImplied(Map<String, Node> all) {
            var implied = operation.node().at("parameters").with("required", Json.Literal.TRUE);
            for (var name : template.variables()) {
                if (!all.containsKey("path " + name)) {
                    var listed = all.remove("query " + name);
                    var node = listed == null ? implied.with("name", name) : listed;
                    all.put("path " + name, node.with("in", "path"));
                }
            }
            for (var fixed : template.query().entrySet()) {
                var node = implied.with("name", fixed.getKey()).with("in", "query");
                all.putIfAbsent(
                        "query " + fixed.getKey(),
                        node.with("description", "always " + fixed.getValue()));
            }
        }

        private String addParameter(Node node) {
            var wireName = node.text("name");
            var in = node.text("in");
            if (wireName.isBlank()) {
                return "a parameter has no name";
            }
            if (in.equals("header")) {
                headerParameters.put(wireName.toLowerCase(Locale.ROOT), node);
            }
            if (in.equals("header") && isReservedHeader(wireName)) {
                return "";
            }
            boolean isRequired = node.isTrue("required") || in.equals("path");
            var name = signature.name(Names.member(wireName));
            var type = parameterType(node, operation.name() + " " + wireName);
            var style = new ParameterStyle(node);
            if (side == Side.CALLER) {
                style.reportReserved(omissions);
            }
            var annotations = new ArrayList<Annotation>();
            switch (in) {
                case "path" ->
                        path =
                                path.replace(
                                        "{" + wireName + "}",
                                        style.beforeVariable(wireName) + "{" + name + "}");
                case "query" -> {
                    if (!name.equals(wireName) || hasBodyVerb) {
                        annotations.add(
                                new Annotation("Query", name.equals(wireName) ? null : wireName));
                    }
                }
                case "header" -> annotations.add(new Annotation("Header", wireName));
                case "cookie" -> annotations.addAll(cookie(wireName, type));
                default -> {
                    return "it has a parameter in '" + in + "'";
                }
            }
            if (type.isListOfScalars() && style.repeatsNameInPath()) {
                return "a list in the path ("
                        + wireName
                        + ") that repeats its name is not supported";
            }
            if (type.isListOfScalars() && isInBrackets(node)) {
                annotations.add(new Annotation("DeepObject"));
            } else if (type.isListOfScalars()) {
                annotations.addAll(style.separator());
            } else if (isSpread(node, type)) {
                annotations.removeIf(each -> each.canonicalName().endsWith(".Query"));
                annotations.addAll(
                        hasBodyVerb
                                ? List.of(new Annotation("Query"), Component.OTHER_MEMBERS)
                                : List.of(Component.OTHER_MEMBERS));
            } else if (type.isObject() && (!in.equals("query") || !isFlattenable(node))) {
                boolean isExploded = !Set.of("path", "header").contains(in) && style.isExploded();
                // A list of objects has no exploded form, so servers take it as one text.
                boolean isOneText = side == Side.CALLER && type.isList();
                if (isExploded && !isOneText && Schema.of(node.at("schema")).choices().isEmpty()) {
                    return signature.unsupported(
                            node, isRequired, "an object in a " + in + " parameter");
                }
                omissions.add(node, "is a text, which callers write themselves");
                type = JavaType.TEXT;
            } else if (type.isObject() && ParameterStyle.isDeep(node)) {
                annotations.add(new Annotation("DeepObject"));
            }
            signature.add(name, Signature.optional(type, isRequired), annotations, node);
            signature.addDefault(node.at("schema"), isRequired);
            return "";
        }

        /** Only Doudou is known to decode cookies. The commas of a list are encoded anyway. */
        private List<Annotation> cookie(String name, JavaType type) {
            var cookie = new Annotation("Cookie", name);
            boolean isEncoded =
                    side == Side.SERVER
                            || framework == Framework.DOUDOU
                            || type.isList()
                            || type.isObject();
            return isEncoded ? List.of(cookie) : List.of(cookie, new Annotation("PlainCookie"));
        }

        /**
         * Whether the entries of a map are query parameters, as with Spring's {@code @RequestParam
         * Map}.
         */
        private boolean isSpread(Node node, JavaType type) {
            return side == Side.CALLER
                    && type.text().startsWith("Map<")
                    && node.text("in").equals("query")
                    && !ParameterStyle.isDeep(node)
                    && new ParameterStyle(node).isExploded();
        }

        private JavaType parameterType(Node node, String name) {
            var content = Media.all(node.at("content").members()).stream().findFirst();
            var schema = content.map(Media::schema).orElse(node.at("schema"));
            if (content.filter(each -> each.kind() == Media.Kind.JSON).isPresent()) {
                omissions.add(node, "is a text with JSON, which callers write themselves");
            }
            return content.isPresent() ? JavaType.TEXT : texts.of(schema, scope, name);
        }

        /** Whether a list is sent as {@code ids[]=1}; services also accept {@code ids=1}. */
        private boolean isInBrackets(Node node) {
            return side == Side.CALLER && ParameterStyle.isDeep(node);
        }

        /** Whether each property of an object is a separate parameter. */
        private boolean isFlattenable(Node node) {
            if (ParameterStyle.isDeep(node)) {
                return true;
            }
            var schema = Schema.of(node.at("schema"));
            return new ParameterStyle(node).isExploded()
                    && !schema.properties().isEmpty()
                    && schema.otherMembers().isEmpty()
                    && schema.properties().entrySet().stream()
                            .noneMatch(each ->
                                    schemas.type(each.getValue(), scope.scratch(), each.getKey())
                                                    .isObject()
                                            || isQuery(each.getKey()));
        }

        private boolean isQuery(String name) {
            return operation.node().at("parameters").items().stream()
                    .map(Node::target)
                    .anyMatch(each -> each.text("name").equals(name));
        }

        /**
         * OpenAPI ignores these header parameters, because other parts of a document define them.
         */
        private static boolean isReservedHeader(String header) {
            return Set.of("accept", "content-type", "authorization")
                    .contains(header.toLowerCase(Locale.ROOT));
        }

        private void addResult() {
            if (side == Side.CALLER) {
                var received = results.of(operation, variant, scope, headerParameters);
                result = received.type();
                annotations.addAll(received.annotations());
                return;
            }
            var served = new Results(operation, scope, schemas);
            rejections.annotation(operation, served.status()).ifPresent(annotations::add);
            result = served.type();
            annotations.addAll(served.annotations());
        }

        Method method(String name) {
            if (side == Side.SERVER) {
                rules.of(operation).ifPresent(annotations::add);
            }
            if (side == Side.CALLER) {
                servers.of(operation).ifPresent(annotations::add);
            }
            var summary = operation.node().text("summary");
            var description = operation.node().text("description");
            var doc =
                    summary.isBlank() || description.startsWith(summary)
                            ? description
                            : summary + (description.isBlank() ? "" : "\n\n" + description);
            var route = new Annotation(VERBS.getOrDefault(operation.verb(), "Get"), path);
            doc = (variant.doc() + "\n\n" + doc).strip();
            return new Method(name, doc, route, annotations, result, signature.parameters());
        }
    }
}
