package io.doudou.generator.read;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what to write instead of another framework's annotation. It decides nothing else. */
final class Counterparts {

    private Counterparts() {}

    /** The advice for an annotation, of which these attributes are not applied. */
    static String of(AnnotationFamily family, String name, Map<String, String> attributes) {
        var advice =
                switch (family) {
                    case JSON -> name.equals("JsonProperty") ? property(attributes) : json(name);
                    case WEB -> web(name);
                    case DOCUMENT -> document(name, attributes);
                    case CONTAINER, GUARD, CONSTRAINT -> other(name);
                    case OPENING, ACCESS_RULE, ROUTE, JAVAX -> "";
                    case PERSISTENCE -> persistence(name);
                };
        return advice.isEmpty() ? family.advice() : advice;
    }

    private static String persistence(String name) {
        return switch (name) {
            case "CreatedDate", "CreationTimestamp", "DateCreated" -> "write @CreatedAt";
            case "CreatedBy" -> "write @CreatedBy of io.doudou.data";
            case "LastModifiedBy" -> "write @ChangedBy";
            case "TenantId" -> "write @TenantId of io.doudou.data";
            case "LastModifiedDate", "UpdateTimestamp", "DateUpdated" -> "write @ChangedAt";
            default ->
                    name.matches("(Pre|Post)[A-Z].*|EntityListeners")
                            ? "a DAO runs no callbacks, so do this in the code that calls it"
                            : "";
        };
    }

    private static String property(Map<String, String> attributes) {
        return attributes.entrySet().stream()
                .map(each ->
                        switch (each.getKey()) {
                            case "value" ->
                                    "write @JsonName(\""
                                            + each.getValue()
                                            + "\") on a component or constant";
                            case "access" ->
                                    each.getValue().equals("READ_ONLY")
                                            ? "write @ReadOnly"
                                            : "write @WriteOnly";
                            case "required" -> "a component is optional if it is @Nullable";
                            case "defaultValue" -> "write @Default";
                            default -> "remove " + each.getKey();
                        })
                .collect(Collectors.joining("; "));
    }

    private static String json(String name) {
        return switch (name) {
            case "JsonIgnore",
                    "JsonbTransient",
                    "JsonBackReference",
                    "Expose",
                    "Transient",
                    "XmlTransient" ->
                    "mark the component with @WriteOnly (never sent) and @ReadOnly (never set), or"
                            + " remove it";
            case "JsonIgnoreProperties" ->
                    "remove the components that it names; @NoOtherMembers decides on unknown"
                            + " members";
            case "SerializedName", "JsonbProperty", "JsonTypeName", "JsonGetter", "JsonSetter" ->
                    "write @JsonName";
            case "JsonAlias" -> "a component has one name, which @JsonName sets";
            case "JsonNaming" ->
                    "compile with -Adoudou.case=snake, or write @JsonName on the components";
            case "JsonInclude" -> "write @OmitNull, or compile with -Adoudou.omitEmpty=true";
            case "JsonAnyGetter", "JsonAnySetter" -> "write @OtherMembers on a map";
            case "JsonEnumDefaultValue" -> "write @IfUnknown";
            case "JsonTypeInfo", "JsonSubTypes", "JsonbTypeInfo" ->
                    "write @JsonName on a sealed interface and on its records";
            case "JsonFormat", "JsonbDateFormat", "JsonbNumberFormat" ->
                    "times are in ISO 8601, and @JsonText quotes a number; use a String for other"
                            + " formats";
            case "JsonValue", "JsonCreator", "JsonbCreator" ->
                    "write @ValueType on a record with one component, and name enum constants with"
                            + " @JsonName";
            case "JsonPropertyOrder", "JsonbPropertyOrder" -> "put the components in that order";
            case "JsonPropertyDescription", "JsonClassDescription" -> "write a doc comment";
            case "JacksonXmlProperty", "JacksonXmlRootElement", "JacksonXmlElementWrapper" ->
                    "write @XmlName";
            default -> "";
        };
    }

    private static String web(String name) {
        return switch (name) {
            case "GetMapping", "GetExchange", "GET", "Get" ->
                    "write Doudou's @Get on the interface's method";
            case "PostMapping", "PostExchange", "POST", "Post" ->
                    "write Doudou's @Post on the interface's method";
            case "PutMapping", "PutExchange", "PUT", "Put" ->
                    "write Doudou's @Put on the interface's method";
            case "PatchMapping", "PatchExchange", "PATCH", "Patch" ->
                    "write Doudou's @Patch on the interface's method";
            case "DeleteMapping", "DeleteExchange", "DELETE", "Delete" ->
                    "write Doudou's @Delete on the interface's method";
            case "RequestMapping", "HttpExchange", "Path" ->
                    "write Doudou's @Path on the interface, and @Get or the like on its methods";
            case "PathVariable", "PathParam" -> "give the parameter the name of the path variable";
            case "RequestParam", "QueryParam", "QueryValue" ->
                    "write @Query, with @Nullable or @Default if it is optional, and @Separator for"
                            + " a,b";
            case "RequestHeader", "HeaderParam", "Header" -> "write Doudou's @Header";
            case "CookieValue", "CookieParam" -> "write @Cookie";
            case "RequestBody", "Body" -> "write Doudou's @Body";
            case "RequestPart", "FormParam", "Part" ->
                    "a file is an Upload, and @JsonName names a form field";
            case "DefaultValue" -> "write @Default";
            case "ResponseStatus", "Status" -> "write Doudou's @Status";
            case "Produces", "Consumes" -> "write @Content for anything but JSON";
            case "CrossOrigin" -> "set GDD_CORS_ORIGINS";
            case "ExceptionHandler" -> "throw a Fault, or translate exceptions in a filter";
            case "NameBinding" -> "add a filter with app.filter(...)";
            case "DateTimeFormat" -> "times are in ISO 8601; use a String for other formats";
            default -> "";
        };
    }

    private static String document(String name, Map<String, String> attributes) {
        if (name.equals("Hidden") || attributes.containsKey("hidden")) {
            return "the document lists the whole interface, so move this out of it";
        }
        return Stream.of("accessMode", "readOnly", "writeOnly").anyMatch(attributes::containsKey)
                ? "write @ReadOnly or @WriteOnly"
                : "";
    }

    private static String other(String name) {
        return switch (name) {
            case "Transactional" -> "call database.transaction(...)";
            case "Scheduled" -> "call app.job(...)";
            case "Autowired", "Qualifier", "Value" -> "pass the value to the constructor";
            case "KafkaListener", "RabbitListener", "EventListener" ->
                    "implement an interface with @Topic";
            case "FeignClient" -> "use the generated client";
            case "AuthenticationPrincipal", "CurrentSecurityContext" ->
                    "remove the parameter, and call Caller.current()";
            case "Validated", "GroupSequence", "GroupSequenceProvider", "ConvertGroup" ->
                    "write a record for each group of constraints";
            default -> "";
        };
    }
}
