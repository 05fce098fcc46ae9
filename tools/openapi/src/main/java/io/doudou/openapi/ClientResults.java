package io.doudou.openapi;

import io.doudou.openapi.Declaration.Component;
import io.doudou.openapi.Declaration.RecordType;
import io.doudou.openapi.DocumentSources.Detail;
import io.doudou.openapi.Media.Kind;
import io.doudou.openapi.Method.Annotation;
import io.doudou.openapi.Operations.Operation;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Derives the results of a client's methods from the responses of a document. Not thread-safe. */
final class ClientResults {

    /** The headers whose values a {@code Download} has. */
    private static final Set<String> DOWNLOAD_HEADERS =
            Set.of("content-disposition", "content-length", "content-type");

    /** The media types that a client asks for without being told. */
    private static final Set<String> USUAL_TYPES =
            Set.of("application/json", "application/x-ndjson", "application/octet-stream", "*/*");

    private static final Map<String, String> STATUS_NAMES =
            Map.of(
                    "200",
                    "ok",
                    "201",
                    "created",
                    "202",
                    "accepted",
                    "206",
                    "partialContent",
                    "207",
                    "multiStatus",
                    "2XX",
                    "other");

    /** Fully qualified, because documents have schemas of that name. */
    private static final JavaType DOWNLOAD = JavaType.of("io.doudou.service.Download");

    private final Node root;
    private final Schemas schemas;
    private final Omissions omissions;
    private final Framework framework;
    private final Set<Detail> details;

    /** The headers already reported as omitted, since some occur in every operation. */
    private final Set<String> reported = new HashSet<>();

    ClientResults(
            Node root,
            Schemas schemas,
            Omissions omissions,
            Framework framework,
            Set<Detail> details) {
        this.root = root;
        this.schemas = schemas;
        this.omissions = omissions;
        this.framework = framework;
        this.details = details;
    }

    /** A result type with the annotations of its method. */
    record Result(JavaType type, List<Annotation> annotations) {}

    /**
     * The result of one method.
     *
     * @param headerParameters the operation's header parameters by their names in lower case
     */
    Result of(
            Operation operation, Variant variant, Scope scope, Map<String, Node> headerParameters) {
        var draft = new Draft(operation, variant, scope, headerParameters);
        return new Result(draft.type(), draft.annotations);
    }

    /** Collects the parts of one result. */
    private final class Draft {

        private final Operation operation;
        private final Variant variant;
        private final Scope scope;
        private final Map<String, Node> headerParameters;
        private final Responses responses;
        private final List<Annotation> annotations = new ArrayList<>();

        /** Whether only the status tells the result from a response such as "try later". */
        private boolean needsStatus;

        Draft(
                Operation operation,
                Variant variant,
                Scope scope,
                Map<String, Node> headerParameters) {
            this.operation = operation;
            this.variant = variant;
            this.scope = scope;
            this.headerParameters = headerParameters;
            this.responses = new Responses(operation.node().at("responses"));
        }

        JavaType type() {
            if (operation.verb().equals("head")) {
                return JavaType.VOID.withHeaders();
            }
            if (variant.isLocation() || responses.onlyRedirect()) {
                var status = responses.redirect().orElseThrow();
                annotations.add(Annotation.ofCode("Status", status));
                return variant.isLocation() ? JavaType.TEXT.orNull() : JavaType.TEXT;
            }
            var value = value();
            return needsStatus ? value.withHeaders() : withHeaders(value);
        }

        private JavaType value() {
            if (responses.withBodies().isEmpty()) {
                return JavaType.VOID;
            }
            var chosen = variant.response().media();
            if (chosen.isEmpty() && responses.differByStatus()) {
                return byStatus();
            }
            var media = chosen.orElse(Media.forCaller(Responses.content(responses.success())));
            needsStatus =
                    switch (media.kind()) {
                        case STREAM -> false;
                        case JSON ->
                                responses.differByStatus() && responses.hasOtherBodyThan(media);
                        default -> responses.hasEmptySuccess() || responses.hasOtherBodyThan(media);
                    };
            return switch (media.kind()) {
                case JSON -> json(media);
                case TEXT -> raw(media, JavaType.TEXT);
                case STREAM -> items(media);
                case BINARY, FORM, MULTIPART -> file(media);
            };
        }

        private String hint(String word) {
            return operation.name() + variant.response().suffix() + " " + word;
        }

        private JavaType json(Media media) {
            boolean isAnyType = media.type().equals("*/*");
            if (isAnyType && media.isJsonString()) {
                // Asked for JSON, Spring would call its raw text JSON.
                annotations.add(new Annotation("Accept", "*/*"));
            } else if (!media.type().contains("*")) {
                accept(media.fullType());
            }
            if (annotations.isEmpty()) {
                acceptParameter().ifPresent(this::accept);
            }
            var type = schemas.type(media.schema(), scope, hint("result"));
            boolean isEmptyForNull = isAnyType && framework == Framework.SPRING;
            boolean hasEmptyValue = media.isJsonString() || type.text().matches("(List|Map)<.*");
            return mayLackBody() || (isEmptyForNull && !hasEmptyValue) ? type.orNull() : type;
        }

        /** OpenAPI ignores a parameter {@code Accept}, but documents name a version with it. */
        private Optional<String> acceptParameter() {
            return Optional.ofNullable(headerParameters.get("accept"))
                    .flatMap(each -> each.at("schema").resolved())
                    .map(each -> each.at("default").exists() ? each.text("default") : only(each))
                    .filter(each -> each.matches("[\\w.+-]+/[\\w.+-]*json(;[ -~]*)?"));
        }

        private static String only(Node schema) {
            var constants = Schema.of(schema).constants();
            return constants.size() == 1 ? constants.getFirst().text() : "";
        }

        private boolean mayLackBody() {
            boolean isConditional =
                    headerParameters.containsKey("if-none-match")
                            || headerParameters.containsKey("if-modified-since");
            return responses.withBodies().size() < responses.successes().size()
                    || (isConditional && responses.node().at("304").exists());
        }

        private void accept(String types) {
            if (!USUAL_TYPES.contains(types) && types.matches("[\\w.*+-]+/[\\w.*+-]+([;,].*)?")) {
                annotations.add(new Annotation("Accept", types));
            }
        }

        private JavaType raw(Media media, JavaType type) {
            annotations.add(new Annotation("Content", media.sentType()));
            if (!media.fullType().equals(media.sentType())) {
                accept(media.fullType());
            }
            return type;
        }

        private JavaType file(Media media) {
            boolean hasHeaders = details.contains(Detail.HEADERS) && !headers().isEmpty();
            if (!details.contains(Detail.VALUES) && !hasHeaders && !needsStatus) {
                return raw(media, JavaType.INPUT_STREAM);
            }
            accept(media.fullType());
            return DOWNLOAD;
        }

        /** Events whose data is not JSON are left to the caller to parse. */
        private JavaType items(Media media) {
            boolean isWatch = media.type().equals("application/json");
            var item = isWatch ? watchEvent() : item(media);
            if (!isWatch && (!item.exists() || Schema.of(item).type().equals("string"))) {
                return file(media);
            }
            accept(media.fullType());
            return schemas.type(item, scope, hint("item"))
                    .neverNull()
                    .wrappedIn("io.doudou.stream.Source");
        }

        /** Some documents describe a stream as the list of all its values. */
        private Node item(Media stream) {
            var main = Media.forCaller(Responses.content(responses.success()));
            boolean isWhole =
                    framework == Framework.SPRING
                            || (main.kind() == Kind.JSON && main.hasSchemaOf(stream));
            return isWhole && stream.isArray()
                    ? stream.schema().target().at("items")
                    : stream.schema();
        }

        /** Kubernetes describes a watch with the schema of the list, and sends events. */
        private Node watchEvent() {
            return Schemas.definitions(root).at("io.k8s.apimachinery.pkg.apis.meta.v1.WatchEvent");
        }

        private JavaType byStatus() {
            var components = new ArrayList<Component>();
            components.add(new Component("status", "status", JavaType.of("int"), List.of(), ""));
            var types = new LinkedHashSet<String>();
            for (var response : responses.withBodies()) {
                var media = Media.forCaller(Responses.content(response));
                components.add(component(response, media));
                types.add(media.fullType());
            }
            annotations.add(new Annotation("ByStatus"));
            accept(String.join(", ", types));
            var key = responses.node().identity();
            var name = scope.known(key);
            if (name == null) {
                name = scope.name(Names.type(hint("result")), Names.type(hint("response")));
                scope.remember(key, name);
                var doc = "The body is in the component for the status; the others are null.";
                scope.add(new RecordType(name, doc, List.of(), components, List.of(), List.of()));
            }
            return JavaType.ofObject(name);
        }

        private Component component(Node response, Media media) {
            var status = response.name().matches("2\\d\\d") ? response.name() : "2XX";
            var name = STATUS_NAMES.getOrDefault(status, "status" + status);
            var type =
                    switch (media.kind()) {
                        case JSON -> schemas.type(media.schema(), scope, hint(name));
                        case TEXT, STREAM -> JavaType.TEXT;
                        case BINARY, FORM, MULTIPART -> JavaType.of("byte[]");
                    };
            return new Component(
                    name, status, type.orNull(), List.of(), response.target().text("description"));
        }

        /** Wraps the result with its response headers, if those were requested. */
        private JavaType withHeaders(JavaType result) {
            var headers = headers();
            if (result.equals(DOWNLOAD)) {
                headers.keySet().removeAll(DOWNLOAD_HEADERS);
            }
            if (details.contains(Detail.HEADERS)) {
                return headers.isEmpty() ? result : result.withHeaders();
            }
            for (var each : headers.entrySet()) {
                if (reported.add(each.getKey())) {
                    omissions.add(each.getValue(), "is not returned without --headers");
                }
            }
            return result;
        }

        /** The headers of all successful responses, by their names in lower case. */
        private Map<String, Node> headers() {
            var headers = new LinkedHashMap<String, Node>();
            for (var response : responses.successes()) {
                response.target()
                        .at("headers")
                        .members()
                        .forEach((name, each) ->
                                headers.putIfAbsent(name.toLowerCase(Locale.ROOT), each));
            }
            return headers;
        }
    }
}
