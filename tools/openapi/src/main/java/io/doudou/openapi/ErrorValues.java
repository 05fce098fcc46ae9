package io.doudou.openapi;

import io.doudou.openapi.Declaration.ChoiceType;
import io.doudou.openapi.Declaration.Component;
import io.doudou.openapi.Declaration.EnumType;
import io.doudou.openapi.Declaration.RecordType;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Writes the Java expressions that convert a fault to a document's error body. Documents do not
 * define the meaning of its members, so it is guessed from common names.
 */
final class ErrorValues {

    private static final int DEPTH_MAX = 5;

    /** The maximum length of arguments that stay on one line. */
    private static final int LINE_MAX = 40;

    /** Member names for the human-readable message. */
    private static final Set<String> DETAILS =
            Set.of(
                    "description",
                    "detail",
                    "errordescription",
                    "errormessage",
                    "message",
                    "msg",
                    "reason");

    /** Member names for the machine-readable code. */
    private static final Set<String> CODES = Set.of("code", "error", "errorcode", "title", "type");

    /** Member names for the location of a validation problem. */
    private static final Set<String> LOCATIONS =
            Set.of(
                    "field",
                    "loc",
                    "location",
                    "name",
                    "param",
                    "parameter",
                    "path",
                    "pointer",
                    "property");

    /** Member names for the problems of a request. */
    private static final Pattern PROBLEMS = Pattern.compile("error|field|violation|detail");

    private static final Set<String> PATHS = Set.of("instance", "path", "uri", "url");
    private static final Set<String> STATUSES = Set.of("code", "errorcode", "status", "statuscode");

    /** For required members whose meaning is unknown. */
    private static final Map<String, String> PLACEHOLDERS =
            Map.ofEntries(
                    Map.entry("boolean", "false"),
                    Map.entry("double", "0"),
                    Map.entry("float", "0"),
                    Map.entry("int", "0"),
                    Map.entry("long", "0"),
                    Map.entry("byte[]", "new byte[0]"),
                    Map.entry("BigDecimal", "java.math.BigDecimal.ZERO"),
                    Map.entry("BigInteger", "java.math.BigInteger.ZERO"),
                    Map.entry("LocalDate", "java.time.LocalDate.EPOCH"),
                    Map.entry("UUID", "java.util.UUID.randomUUID()"));

    private final List<Declaration> all;
    private final Omissions omissions;

    /**
     * Creates the writer for one package.
     *
     * @param all its types, including the error bodies and their parts
     */
    ErrorValues(List<Declaration> all, Omissions omissions) {
        this.all = all;
        this.omissions = omissions;
    }

    /** Adds the expressions for its components to an error record. */
    Declaration withFactory(Declaration error) {
        return error instanceof RecordType type
                ? type.ofFault(values(new Owner(type, type.name(), "fault", 0)))
                : error;
    }

    /**
     * A record whose components get values.
     *
     * @param name its name as written outside of it
     * @param source the variable that holds the fault, or one of its problems
     */
    private record Owner(RecordType type, String name, String source, int depth) {

        boolean isOfFault() {
            return source.equals("fault");
        }

        boolean has(Set<String> names) {
            return type.components().stream()
                    .anyMatch(each ->
                            names.contains(normalizedName(each))
                                    && each.type().neverNull().text().equals("String"));
        }
    }

    private static String normalizedName(Component component) {
        return component.wireName().replaceAll("[^A-Za-z]", "").toLowerCase(Locale.ROOT);
    }

    private List<String> values(Owner owner) {
        return owner.type().components().stream().map(each -> value(each, owner)).toList();
    }

    private String value(Component component, Owner owner) {
        var type = component.type().neverNull().text();
        var word = normalizedName(component);
        var known =
                switch (type) {
                    case "String" -> text(word, owner);
                    case "int", "Integer" -> status(word, "fault.status()");
                    case "long", "Long" -> status(word, "(long) fault.status()");
                    case "Instant" -> Optional.of("Instant.now()");
                    default -> structure(component, word, type, owner);
                };
        if (type.startsWith("Change<")) {
            return "Change.none()";
        }
        if (known.isEmpty() && !component.type().nullable() && !component.holdsOtherMembers()) {
            omissions.add(
                    "%s.%s has a placeholder in every error: give it a value in the method of(Fault, String)"
                            .formatted(owner.name(), component.name()));
        }
        boolean isAbsent = component.type().nullable() && known.isEmpty();
        return isAbsent ? "null" : known.orElseGet(() -> placeholder(type));
    }

    private Optional<String> structure(Component component, String word, String type, Owner owner) {
        if (type.startsWith("List<")) {
            return list(word, type, owner);
        }
        boolean isWanted = !component.type().nullable() || PROBLEMS.matcher(word).find();
        return type.startsWith("Map<")
                        && owner.isOfFault()
                        && isWanted
                        && !component.holdsOtherMembers()
                ? map(type.replaceAll("@[\\w.]+(\\([^)]*\\))? ", ""))
                : instance(type, owner);
    }

    /** The messages by the name of the invalid value; a fault without one is under its code. */
    private static Optional<String> map(String type) {
        var collectors = "java.util.stream.Collectors.";
        var name = "each -> each.name().isEmpty() ? fault.code() : each.name(),\n";
        var collector =
                switch (type) {
                    case "Map<String, List<String>>" ->
                            "groupingBy(\n"
                                    + name
                                    + "%smapping(\n        each -> each.detail(), %1$stoList()))"
                                            .formatted(collectors);
                    case "Map<String, String>", "Map<String, Object>" ->
                            "toMap(\n"
                                    + name
                                    + "each -> each.detail(),\n"
                                    + "(one, other) -> one + \"; \" + other)";
                    default -> "";
                };
        return Optional.of(collector)
                .filter(each -> !each.isEmpty())
                .map(each ->
                        indented(
                                "fault.reasons().stream()\n.collect("
                                        + collectors
                                        + indented(each)
                                        + ")"));
    }

    private static Optional<String> text(String word, Owner owner) {
        if (DETAILS.contains(word) || (CODES.contains(word) && !owner.has(DETAILS))) {
            return Optional.of(owner.isOfFault() ? "fault.summary()" : "each.detail()");
        }
        if (CODES.contains(word)) {
            return Optional.of("fault.code()");
        }
        if (!owner.isOfFault() && LOCATIONS.contains(word)) {
            return Optional.of(owner.source() + ".name()");
        }
        return PATHS.contains(word) ? Optional.of("path") : Optional.empty();
    }

    private static Optional<String> status(String word, String status) {
        return STATUSES.contains(word) ? Optional.of(status) : Optional.empty();
    }

    /** A list with an element for each problem, or with the location of one problem. */
    private Optional<String> list(String word, String type, Owner owner) {
        var element = type.substring("List<".length(), type.length() - 1);
        boolean isText = element.equals("String") || element.equals("Object");
        if (!owner.isOfFault()) {
            return isText && LOCATIONS.contains(word)
                    ? Optional.of("List.of(" + owner.source() + ".name())")
                    : Optional.empty();
        }
        var each = new Owner(owner.type(), owner.name(), "each", owner.depth());
        return (isText ? Optional.of("each.sentence()") : instance(element, each))
                .map(instance ->
                        "fault.reasons().stream()\n        .map(each -> %s)\n        .toList()"
                                .formatted(indented(instance)));
    }

    /** A new record, also the first of a sealed interface, or an enum constant; else empty. */
    private Optional<String> instance(String type, Owner owner) {
        var within = owner.type().nestedTypes();
        return find(type, within)
                .map(each -> instance(each, owner, owner.name() + "." + type))
                .orElseGet(() -> find(type, all).flatMap(each -> instance(each, owner, type)));
    }

    private static Optional<Declaration> find(String name, List<Declaration> declarations) {
        return declarations.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    private Optional<String> instance(Declaration declaration, Owner owner, String name) {
        return switch (declaration) {
            case RecordType part when owner.depth() < DEPTH_MAX -> {
                var values = values(new Owner(part, name, owner.source(), owner.depth() + 1));
                yield Optional.of("new " + name + "(" + listed(values) + ")");
            }
            case EnumType constants -> Optional.of(name + "." + constant(constants));
            case ChoiceType choice ->
                    find(choice.records().getFirst(), all)
                            .flatMap(each -> instance(each, owner, each.name()));
            case RecordType _ -> Optional.empty();
        };
    }

    /** Joins values on one line if they are short, otherwise one per line. */
    private static String listed(List<String> values) {
        var line = String.join(", ", values);
        return line.length() <= LINE_MAX && !line.contains("\n")
                ? line
                : indented("\n" + String.join(",\n", values));
    }

    private static String indented(String lines) {
        return lines.replace("\n", "\n        ");
    }

    /**
     * The constant whose name suggests an invalid request, or else the last, which is often the
     * catch-all.
     */
    private static String constant(EnumType type) {
        var names = type.constants().stream().map(Declaration.Constant::name).toList();
        return names.stream()
                .filter(each -> each.contains("INVALID"))
                .findFirst()
                .orElse(names.getLast());
    }

    private static String placeholder(String type) {
        if (type.startsWith("Set<")) {
            return "java.util.Set.of()";
        }
        return type.startsWith("List<") || type.startsWith("Map<")
                ? type.substring(0, type.indexOf('<')) + ".of()"
                : PLACEHOLDERS.getOrDefault(
                        type, type.matches("String|Object") ? "fault.summary()" : "null");
    }
}
