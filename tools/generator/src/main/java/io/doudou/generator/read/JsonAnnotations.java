package io.doudou.generator.read;

import io.doudou.generator.model.Options;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;

/**
 * Compares the annotations of JSON libraries with what Doudou does. They never change the JSON, but
 * one that agrees with it counts as applied, so a record can serve both.
 */
final class JsonAnnotations {

    private static final String OURS = "io.doudou.service.";
    private static final Set<String> NAMING =
            Set.of("JsonProperty", "SerializedName", "JsonbProperty");
    private static final Set<String> IGNORING =
            Set.of("JsonIgnore", "JsonbTransient", "Transient", "XmlTransient");

    private final ReaderContext context;
    private final Exposure exposure;

    JsonAnnotations(ReaderContext context, Exposure exposure) {
        this.context = context;
        this.exposure = exposure;
    }

    /** Whether an annotation with these attributes keeps a member from being sent or set. */
    static boolean hides(String name, Map<String, String> attributes) {
        return switch (name) {
            case "JsonIgnoreType",
                    "JsonIncludeProperties",
                    "JsonView",
                    "JsonFilter",
                    "JsonBackReference",
                    "JsonbVisibility" ->
                    true;
            case "JsonAutoDetect" ->
                    attributes.containsValue("NONE") && !attributes.containsValue("ANY");
            case "JsonIgnoreProperties" -> attributes.containsKey("value");
            case "JsonProperty" -> attributes.containsKey("access");
            case "Expose" -> attributes.containsValue("false");
            case "JacksonInject" -> attributes.containsValue("FALSE");
            // Plain Jackson sends such a member too.
            case "XmlTransient" -> false;
            default -> IGNORING.contains(name);
        };
    }

    /** Whether the whole annotation agrees. */
    boolean agrees(Element element, String name, Map<String, String> attributes) {
        if (IGNORING.contains(name)) {
            return attributes.containsValue("false") || !isMember(element) || isHidden(element);
        }
        return switch (name) {
            case "JsonProperty", "JsonbProperty" -> attributes.isEmpty() && isMember(element);
            case "JsonAnyGetter", "JsonAnySetter" -> has(element, "OtherMembers");
            case "JsonIgnoreProperties" -> allowsItsDirection(element, attributes);
            case "JsonFilter" -> isNeverSent(element);
            case "JsonEnumDefaultValue" -> has(element, "IfUnknown");
            default -> false;
        };
    }

    /** Whether one attribute agrees. */
    boolean agrees(Element element, String name, String attribute, String value) {
        if (NAMING.contains(name) && attribute.equals("value")) {
            return isMember(element) && value.equals(wireName(element));
        }
        return switch (name + "." + attribute) {
            case "JsonProperty.access" ->
                    !isMember(element) ? value.equals("WRITE_ONLY") : hasAccess(element, value);
            case "Expose.serialize" -> value.equals("true") || isNeverSent(element);
            case "Expose.deserialize" -> value.equals("true") || isNeverSet(element);
            case "JsonIgnoreProperties.ignoreUnknown" ->
                    Boolean.parseBoolean(value) != isClosed(element);
            case "JsonIgnoreProperties.value" ->
                    lacksMembers(element, List.of(value.split(", ", -1)));
            case "JsonIncludeProperties.value" ->
                    hasOnlyMembers(element, List.of(value.split(", ", -1)));
            case "JsonInclude.value" -> value.equals("NON_NULL") && has(element, "OmitNull");
            case "JsonTypeName.value" -> value.equals(wireName(element));
            case "JsonNaming.value" ->
                    value.endsWith(".SnakeCaseStrategy")
                            && context.options().names() == Options.Names.SNAKE;
            default -> false;
        };
    }

    private static boolean isMember(Element element) {
        return element.getKind() == ElementKind.RECORD_COMPONENT
                || element.getKind() == ElementKind.ENUM_CONSTANT;
    }

    private String wireName(Element element) {
        return element.getKind() == ElementKind.RECORD_COMPONENT
                ? ComponentReader.wireName(context, element)
                : Annotations.text(element, ComponentReader.JSON_NAME)
                        .orElse(element.getSimpleName().toString());
    }

    private boolean hasAccess(Element component, String access) {
        return switch (access) {
            case "READ_ONLY" -> isNeverSet(component);
            case "WRITE_ONLY" -> isNeverSent(component);
            default -> access.equals("AUTO") || access.equals("READ_WRITE");
        };
    }

    private boolean isNeverSent(Element element) {
        return has(element, "WriteOnly") || isOutside(exposure.sent(), element);
    }

    private boolean isNeverSet(Element element) {
        return has(element, "ReadOnly") || isOutside(exposure.setByCallers(), element);
    }

    /** Whether a record, or the record of a component, does not travel in that direction. */
    private static boolean isOutside(Predicate<Element> direction, Element element) {
        var owner =
                element.getKind() == ElementKind.RECORD_COMPONENT
                        ? element.getEnclosingElement()
                        : element;
        return owner != null && owner.getKind() == ElementKind.RECORD && !direction.test(owner);
    }

    /**
     * With {@code allowGetters} the named members are read-only, and with {@code allowSetters}
     * write-only.
     */
    private boolean allowsItsDirection(Element element, Map<String, String> attributes) {
        var ignoresUnknown = attributes.get("ignoreUnknown");
        return element.getKind() == ElementKind.RECORD
                && (ignoresUnknown == null
                        || Boolean.parseBoolean(ignoresUnknown) != isClosed(element))
                && ("true".equals(attributes.get("allowGetters")) || isNeverSent(element))
                && ("true".equals(attributes.get("allowSetters")) || isNeverSet(element));
    }

    private boolean hasOnlyMembers(Element element, List<String> names) {
        return element.getKind() == ElementKind.RECORD
                && ((TypeElement) element)
                        .getRecordComponents().stream()
                                .allMatch(each ->
                                        !has(each, "OtherMembers")
                                                && names.contains(wireName(each)));
    }

    private boolean lacksMembers(Element element, List<String> names) {
        return element.getKind() == ElementKind.RECORD
                && !isClosed(element)
                && ((TypeElement) element)
                        .getRecordComponents().stream()
                                .allMatch(each -> isHidden(each) || !mayBeOneOf(each, names));
    }

    /** The other library may know the component by another name than Doudou. */
    private boolean mayBeOneOf(RecordComponentElement component, List<String> names) {
        var known =
                Stream.concat(
                        Stream.of(component.getSimpleName().toString(), wireName(component)),
                        RecordMembers.annotations(component).stream()
                                .flatMap(each -> Annotations.given(each).values().stream()));
        var wanted = names.stream().map(JsonAnnotations::folded).toList();
        return has(component, "OtherMembers")
                || known.map(JsonAnnotations::folded).anyMatch(wanted::contains);
    }

    private static String folded(String name) {
        return name.replaceAll("[-_.]", "").toLowerCase(Locale.ROOT);
    }

    private boolean isClosed(Element element) {
        return context.options().strict() || has(element, "NoOtherMembers");
    }

    private boolean isHidden(Element element) {
        return exposure.isServed()
                ? isNeverSet(element) && isNeverSent(element)
                : has(element, "ReadOnly") && has(element, "WriteOnly");
    }

    private boolean has(Element element, String ours) {
        return Annotations.has(element, OURS + ours);
    }
}
