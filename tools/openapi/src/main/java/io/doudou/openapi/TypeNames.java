package io.doudou.openapi;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Names the types of inline schemas. A name comes from the schema and its place, never from its
 * position in a list, so other parts of the document change it only by taking the same name.
 *
 * @param packageScope the scope of the top-level types
 */
record TypeNames(Scope packageScope) {

    /** A title that was meant as the name of a type, such as {@code ImagePart}. */
    private static final Pattern TYPE_TITLE = Pattern.compile("\\p{Lu}\\w*\\p{Ll}\\p{Lu}\\w*");

    /** Longer titles are descriptions. */
    private static final int TITLE_WORDS_MAX = 4;

    /** Whether an inline schema is all that a named response, body, parameter or list has. */
    static boolean hasOwnName(Schema schema) {
        return Place.of(schema.node()).filter(place -> !place.isMember()).isPresent();
    }

    /**
     * Reserves the name of a top-level type.
     *
     * @param scope the scope that uses it; the package if the hint is the complete name
     */
    String topLevel(Schema schema, Scope scope, String hint) {
        var qualified = scope.qualified(Names.type(hint));
        var place =
                Place.of(schema.node())
                        .filter(_ -> !scope.isPackage())
                        .orElse(new Place(qualified, qualified + "Value", true));
        var title = schema.node().text("title");
        return place.isMember() && TYPE_TITLE.matcher(title).matches()
                ? packageScope.name(Names.type(title), place.name())
                : packageScope.name(place.name(), place.fallback());
    }

    /** Reserves the name of a type in an interface or record. */
    static String nested(Schema schema, Scope scope, String hint) {
        var name = Names.type(hint);
        if (!scope.isInterface()) {
            return scope.name(name, scope.owner() + name);
        }
        return shortTitle(schema)
                .filter(_ -> schema.isRecord())
                .map(title -> scope.name(Names.type(title), name))
                .orElseGet(() -> scope.name(name, name + "Value"));
    }

    /** The name of a choice, followed by what distinguishes one alternative from the others. */
    static String alternative(String choice, Node alternative, List<Node> all) {
        var schema = Schema.of(alternative);
        var others =
                all.stream()
                        .map(Schema::of)
                        .filter(each -> !each.node().identity().equals(schema.node().identity()))
                        .toList();
        return constant(schema, others)
                .or(() -> shortTitle(schema))
                .or(() -> base(schema))
                .or(() -> ownMember(schema, others).map(member -> "with " + member))
                .map(feature -> Names.joined(choice, feature))
                .orElse(choice + "Variant");
    }

    /** The first constant member that no other alternative has with this value. */
    private static Optional<String> constant(Schema schema, List<Schema> others) {
        for (var member : schema.properties().keySet()) {
            var value = constant(schema, member);
            if (!value.isEmpty()
                    && others.stream().noneMatch(each -> constant(each, member).equals(value))) {
                boolean isWord = value.matches("(?!true$|false$)\\p{L}.*");
                return Optional.of(isWord ? value : member + " " + value);
            }
        }
        return Optional.empty();
    }

    /** The only value that a member may have; empty if there is none. */
    private static String constant(Schema schema, String member) {
        return Optional.ofNullable(schema.properties().get(member))
                .flatMap(Node::resolved)
                .map(node ->
                        node.at("enum").items().size() == 1
                                ? node.at("enum").items().getFirst().text()
                                : node.text("const"))
                .orElse("");
    }

    private static Optional<String> shortTitle(Schema schema) {
        return Optional.of(schema.node().text("title"))
                .filter(title -> title.matches("\\p{L}.*"))
                .filter(title -> title.split("\\s+", -1).length <= TITLE_WORDS_MAX);
    }

    /** The name of the last schema that this one extends. */
    private static Optional<String> base(Schema schema) {
        return schema.parts().reversed().stream()
                .filter(part -> part.at("$ref").exists())
                .map(part -> Names.unqualified(part.target().name()))
                .findFirst();
    }

    /** A member that no other alternative has, preferably a required one. */
    private static Optional<String> ownMember(Schema schema, List<Schema> others) {
        var elsewhere = new HashSet<String>();
        others.forEach(each -> elsewhere.addAll(each.properties().keySet()));
        var members = schema.properties().keySet();
        return Stream.concat(members.stream().filter(schema.required()::contains), members.stream())
                .filter(Predicate.not(elsewhere::contains))
                .findFirst();
    }
}
