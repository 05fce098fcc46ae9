package io.doudou.generator.read;

import io.doudou.generator.model.ApiMetadata;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.VariableElement;

/**
 * Reads the document-level Swagger annotations: title, licence, contact, servers, tags and security
 * schemes. They mirror OpenAPI, so most attributes are copied under their own names.
 */
final class ApiMetadataReader {

    private static final String SWAGGER = "io.swagger.v3.oas.annotations.";

    /** Attributes that are not copied into the document. */
    private static final Set<String> IGNORED = Set.of("extensions", "ref", "variables");

    private final AnnotationLedger ledger;

    ApiMetadataReader(AnnotationLedger ledger) {
        this.ledger = ledger;
    }

    ApiMetadata of(Element service) {
        var definition =
                Annotations.find(service, SWAGGER + "OpenAPIDefinition")
                        .map(each -> applied(service, each))
                        .orElse(Map.of());
        var own = all(service, "tags.Tag", "tags.Tags");
        var tags = new ArrayList<>(own);
        list(definition.get("tags")).forEach(tag -> tags.add(map(tag)));
        var schemes = new LinkedHashMap<String, Object>();
        for (var scheme : all(service, "security.SecurityScheme", "security.SecuritySchemes")) {
            schemes.put(String.valueOf(scheme.get("name")), scheme(scheme));
        }
        var security = new ArrayList<>(security(service));
        list(definition.get("security")).forEach(each -> security.add(requirement(map(each))));
        return new ApiMetadata(
                map(definition.getOrDefault("info", Map.of())),
                list(definition.get("servers")),
                tags,
                names(own),
                schemes,
                security);
    }

    /** Names of the tags of a method. */
    List<String> tags(Element method) {
        return names(all(method, "tags.Tag", "tags.Tags"));
    }

    List<Object> security(Element element) {
        return all(element, "security.SecurityRequirement", "security.SecurityRequirements")
                .stream()
                .<Object>map(ApiMetadataReader::requirement)
                .toList();
    }

    private static List<String> names(List<Map<String, Object>> tags) {
        return tags.stream().map(tag -> String.valueOf(tag.get("name"))).toList();
    }

    private static Map<String, Object> requirement(Map<String, Object> attributes) {
        return Map.of(String.valueOf(attributes.get("name")), list(attributes.get("scopes")));
    }

    /** A scheme's {@code name} becomes its key, and its parameter name becomes {@code name}. */
    private static Map<String, Object> scheme(Map<String, Object> attributes) {
        var scheme = new LinkedHashMap<String, Object>();
        attributes.forEach((name, value) -> {
            switch (name) {
                case "name" -> {}
                case "paramName" -> scheme.put("name", value);
                case "flows" -> scheme.put(name, flows(map(value)));
                default -> scheme.put(name, value);
            }
        });
        return scheme;
    }

    private static Map<String, Object> flows(Map<String, Object> attributes) {
        var flows = new LinkedHashMap<String, Object>();
        for (var kind : attributes.entrySet()) {
            var flow = new LinkedHashMap<>(map(kind.getValue()));
            var scopes = new LinkedHashMap<String, Object>();
            for (var each : list(flow.get("scopes"))) {
                var scope = map(each);
                scopes.put(
                        String.valueOf(scope.get("name")), scope.getOrDefault("description", ""));
            }
            flow.put("scopes", scopes);
            flows.put(kind.getKey(), flow);
        }
        return flows;
    }

    /** Reads a repeatable annotation, also from its container annotation. */
    private List<Map<String, Object>> all(Element element, String one, String container) {
        var all = new ArrayList<Map<String, Object>>();
        Annotations.find(element, SWAGGER + one).ifPresent(each -> all.add(applied(element, each)));
        Annotations.find(element, SWAGGER + container)
                .ifPresent(each ->
                        list(applied(element, each).get("value")).forEach(in -> all.add(map(in))));
        return all;
    }

    /** Reads an annotation, and records the attributes that reach the document whole. */
    private Map<String, Object> applied(Element element, AnnotationMirror annotation) {
        // An operation has only the names of its tags.
        Predicate<String> isCopied =
                element.getKind() == ElementKind.METHOD
                        ? Set.of("value", "name", "scopes")::contains
                        : name -> !IGNORED.contains(name);
        annotation
                .getElementValues()
                .forEach((member, value) -> {
                    var name = member.getSimpleName().toString();
                    if (isCopied.test(name) && attributeNames(value).allMatch(isCopied)) {
                        ledger.applyAttribute(element, Annotations.name(annotation), name);
                    }
                });
        return members(annotation);
    }

    private static Stream<String> attributeNames(AnnotationValue value) {
        return switch (value.getValue()) {
            case AnnotationMirror nested ->
                    Stream.concat(
                            Annotations.given(nested).keySet().stream(),
                            nested.getElementValues().values().stream()
                                    .flatMap(ApiMetadataReader::attributeNames));
            case List<?> list ->
                    list.stream().flatMap(each -> attributeNames((AnnotationValue) each));
            default -> Stream.empty();
        };
    }

    /** The explicitly set attributes. */
    private static Map<String, Object> members(AnnotationMirror annotation) {
        var members = new LinkedHashMap<String, Object>();
        for (var member : annotation.getElementValues().entrySet()) {
            var name = member.getKey().getSimpleName().toString();
            if (!IGNORED.contains(name)) {
                members.put(name, plain(member.getValue().getValue()));
            }
        }
        return members;
    }

    private static Object plain(Object value) {
        return switch (value) {
            case AnnotationMirror annotation -> members(annotation);
            case VariableElement constant -> openApiName(constant.getSimpleName().toString());
            case List<?> list ->
                    list.stream()
                            .<Object>map(each -> plain(((AnnotationValue) each).getValue()))
                            .toList();
            default -> value;
        };
    }

    /** Converts an enum constant to its OpenAPI spelling. */
    private static String openApiName(String constant) {
        return switch (constant) {
            case "APIKEY" -> "apiKey";
            case "OPENIDCONNECT" -> "openIdConnect";
            case "MUTUALTLS" -> "mutualTLS";
            default -> constant.toLowerCase(Locale.ROOT);
        };
    }

    @SuppressWarnings("unchecked") // All maps here are created by members().
    private static Map<String, Object> map(Object value) {
        return (Map<String, Object>) value;
    }

    /** A missing attribute is an empty list. */
    private static List<Object> list(@org.jspecify.annotations.Nullable Object value) {
        return value instanceof List<?> list ? List.copyOf(list) : List.of();
    }
}
