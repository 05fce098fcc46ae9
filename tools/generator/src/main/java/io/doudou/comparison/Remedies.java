package io.doudou.comparison;

import io.doudou.contract.Attribute;
import io.doudou.contract.Block;
import io.doudou.contract.Contract;
import io.doudou.contract.Member;
import io.doudou.contract.Section;
import io.doudou.contract.Words;

import java.util.Locale;

/** The advice that avoids a break, with the Java text to paste. */
final class Remedies {

    static final String HTTP_ONLY =
            ". If the service speaks only HTTP, write 'protocols http' below the format in "
                    + Contract.FILE;

    private Remedies() {}

    static String keepName(Member old) {
        var name = Words.quoted(old.name());
        var keep = "If it was renamed, keep the name on the wire with ";
        return switch (old.kind()) {
            case QUERY ->
                    keep
                            + "@Query(%s), or in a record with @JsonName(%s)"
                                    .formatted(
                                            name,
                                            Words.quoted(
                                                    old.name()
                                                            .substring(
                                                                    old.name().lastIndexOf('.')
                                                                            + 1)));
            case HEADER -> keep + "@Header(" + name + ")";
            case COOKIE -> keep + "@Cookie(" + name + ")";
            case COLUMN -> "If it was renamed, keep the name with @Column(name = " + name + ")";
            case PATH -> "Keep the name, which gRPC and go-micro send" + HTTP_ONLY;
            default -> keep + "@JsonName(" + name + ")";
        };
    }

    static String keepName(Section old) {
        var annotation = old.kind() == Section.Kind.TABLE ? "@Table(name = " : "@Service(";
        return "Keep the name with " + annotation + Words.quoted(old.name()) + ")";
    }

    static String keepInterface(Section old) {
        return keepName(old)
                + "; if it has moved to another module, move its lines in "
                + Contract.FILE
                + " there";
    }

    static String keepOperation(Section section, Block old) {
        return switch (section.kind()) {
            case SERVICE ->
                    (old.has(Attribute.SUNSET)
                                    ? "Keep the method until " + old.get(Attribute.SUNSET)
                                    : "Release the method with a @Sunset first")
                            + ", or keep its route with "
                            + routeAnnotation(old.get(Attribute.ROUTE));
            case TOPICS -> "Keep a method with " + EventKind.of(old).annotation();
            case TABLE -> keepName(section);
        };
    }

    static String keepType(Member old) {
        return switch (old.kind()) {
            case TAKES, RETURNS, FAILS, BODY, PATH -> "Add a new method instead";
            case EVENT -> "Add a new topic instead";
            default -> "Keep it, and add an optional one with the new type beside it";
        };
    }

    /** A service ignores a value that it has lost, so the callers of a request go first. */
    static String retire(Member old, boolean isInRequest) {
        if (old.kind().isAlternative() || !old.kind().hasName()) {
            return "Keep it until nothing uses it";
        }
        if (!old.has(Attribute.DEPRECATED)) {
            return isInRequest
                    ? "Keep it with @Deprecated until no running caller has it"
                    : "Release it with @Deprecated first";
        }
        return isInRequest && old.has(Attribute.OPTIONAL)
                ? "Deploy the callers without it first"
                : "Release it as an optional value first";
    }

    static String makeOptional(Member added) {
        return added.kind() == Member.Kind.COLUMN
                ? "Make it @Nullable, or give it a default with @Column(options = \"default ...\")"
                : "Make it @Nullable or Optional, or give it a @Default(\"...\")";
    }

    static String keep(Attribute attribute, Block before, Block after) {
        if (attribute != Attribute.PROCEDURE) {
            return keep(attribute, before.get(attribute));
        }
        return (after.has(attribute)
                        ? "Keep the method under its old name"
                        : "Callers over gRPC or go-micro lose it, because it has a value that only"
                                + " HTTP carries; add a new method instead")
                + HTTP_ONLY;
    }

    static String keep(Attribute attribute, String old) {
        if (old.isEmpty()) {
            return "";
        }
        return switch (attribute) {
            case ROUTE -> "Keep the route with " + routeAnnotation(old);

            case DISCRIMINATOR -> "Keep it with @JsonName(" + Words.quoted(old) + ")";
            case DEFAULT -> "Keep it with @Default(" + Words.quoted(old) + ")";
            case STATUS -> "Keep it with @Status(" + old + ")";
            default -> "";
        };
    }

    /** {@code @Get("/users")} for {@code GET /users}. */
    private static String routeAnnotation(String route) {
        int space = route.indexOf(' ');
        return space < 1
                ? route
                : "@%s%s(%s)"
                        .formatted(
                                route.charAt(0),
                                route.substring(1, space).toLowerCase(Locale.ROOT),
                                Words.quoted(route.substring(space + 1)));
    }
}
