package io.doudou.generator.shape;

import io.doudou.contract.Attribute;
import io.doudou.generator.model.Hints;
import io.doudou.generator.model.Limit;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;
import io.doudou.generator.model.Wire;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** The type, constraints and encoding of a value, as a contract writes them. */
final class ValueText {

    private ValueText() {}

    /** Java types that are the same on the wire, such as arrays and lists, have the same text. */
    static String type(TypeUse use) {
        return type(use.value().type()) + (use.nullable() ? "?" : "");
    }

    private static String type(Type type) {
        return switch (type) {
            case Type.Scalar scalar ->
                    scalar.kind().name().toLowerCase(Locale.ROOT).replace('_', '-')
                            + (scalar.quoted() ? "-as-text" : "");
            case Type.Reference reference -> reference.name();
            case Type.ListOf list -> "list<" + type(list.element()) + ">";
            case Type.ArrayOf array -> "list<" + type(array.element()) + ">";
            case Type.SetOf set -> "set<" + type(set.element()) + ">";
            case Type.MapOf map ->
                    (map.key().is(ScalarKind.STRING) ? "map<" : "map-by-" + type(map.key()) + "<")
                            + type(map.value())
                            + ">";
            case Type.ChangeOf change -> "change<" + type(change.value()) + ">";
            case Type.StreamOf stream -> "stream<" + type(stream.element()) + ">";
            case Type.OptionalOf optional -> type(optional.value().type());
            case Type.Anything any ->
                    switch (any.wellKnown()) {
                        case "Struct" -> "map<any?>";
                        case "ListValue" -> "list<any?>";
                        default -> "any";
                    };
            case Type.Raw _ -> "raw";
            case Type.Upload _, Type.Download _ -> "file";
            case Type.Nothing _ -> "void";
        };
    }

    static Attributes attributes(TypeUse use, boolean isRequired, Hints hints, Wire wire) {
        var attributes =
                new Attributes()
                        .flag(Attribute.OPTIONAL, !isRequired)
                        .flag(Attribute.FIXED, wire.isFromProto())
                        .add(Attribute.ENCODING, wire.type())
                        .add(Attribute.ENCODING, hints.separator())
                        .add(Attribute.ENCODING, hints.isFlattened() ? "flattened" : "");
        hints.mediaTypes().forEach(each -> attributes.add(Attribute.ENCODING, each));
        hints.xml()
                .ifPresent(xml ->
                        attributes
                                .add(
                                        Attribute.ENCODING,
                                        (xml.isAttribute() ? "xml-attribute:" : "xml:")
                                                + xml.name())
                                .add(Attribute.ENCODING, xml.elements()));
        hints.defaultValue().ifPresent(value -> attributes.map().put(Attribute.DEFAULT, value));
        limits(use).forEach(each -> attributes.add(Attribute.LIMITS, each));
        return attributes;
    }

    private static Set<String> limits(TypeUse use) {
        var limits = new TreeSet<String>();
        use.value().constraints().forEach(each -> limits.addAll(limits(each.limit())));
        use.value()
                .contained()
                .ifPresent(inner -> limits(inner).forEach(each -> limits.add("each-" + each)));
        return limits;
    }

    private static List<String> limits(Limit limit) {
        return switch (limit) {
            case Limit.AtLeast min ->
                    List.of((min.inclusive() ? "min:" : "exclusive-min:") + text(min.bound()));
            case Limit.AtMost max ->
                    List.of((max.inclusive() ? "max:" : "exclusive-max:") + text(max.bound()));
            case Limit.Length length -> sizes(length);
            case Limit.NotBlank _ -> List.of("not-blank");
            case Limit.Matches matches ->
                    List.of(
                            "pattern:"
                                    + matches.regexp()
                                    + (matches.flags().isEmpty()
                                            ? ""
                                            : new TreeSet<>(matches.flags())));
            case Limit.Email _ -> List.of("email");
            case Limit.Digits digits ->
                    List.of("max-digits:" + digits.integer(), "max-fraction:" + digits.fraction());
            case Limit.MultipleOf multiple -> List.of("multiple-of:" + text(multiple.number()));
            case Limit.Distinct _ -> List.of("distinct");
            case Limit.PastOrFuture time ->
                    List.of(
                            (time.past() ? "past" : "future")
                                    + (time.orPresent() ? "-or-present" : ""));
            case Limit.Exactly exactly -> List.of("is:" + exactly.value());
            case Limit.Composed all when all.kind() == Limit.Composed.Kind.ALL ->
                    all.parts().stream().flatMap(each -> limits(each).stream()).toList();
            case Limit.Composed _, Limit.Absent _, Limit.Url _, Limit.IfNull _ -> List.of();
            // What a validator accepts is in its code, which a contract cannot see.
            case Limit.NotNullLimit _, Limit.CustomLimit _ -> List.of();
        };
    }

    private static List<String> sizes(Limit.Length length) {
        var sizes = new ArrayList<String>();
        if (length.min() > 0) {
            sizes.add("min-size:" + length.min());
        }
        if (length.max() < Integer.MAX_VALUE) {
            sizes.add("max-size:" + length.max());
        }
        return sizes;
    }

    private static String text(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }
}
