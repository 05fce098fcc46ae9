package io.doudou.changes;

import io.doudou.changes.Change.Side;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Where a program uses a changed declaration. The compiler judges each use by itself. */
enum Use {
    REQUEST,
    RESPONSE,
    EVENT,
    /** In a JSON column. */
    COLUMN,
    /** The declaration is that of a service's method. */
    METHOD,
    /** The declaration is that of a table's record. */
    TABLE;

    private static final String HEAD =
            """
            package #;

            import io.doudou.service.*;
            import jakarta.annotation.security.*;
            import jakarta.persistence.Column;
            import jakarta.persistence.Id;
            import jakarta.persistence.JoinColumn;
            import jakarta.persistence.OneToMany;
            import jakarta.persistence.Table;
            import jakarta.validation.constraints.*;
            import java.math.BigDecimal;
            import java.time.*;
            import java.util.*;
            import org.jspecify.annotations.Nullable;
            """;

    boolean isCall() {
        return this == REQUEST || this == RESPONSE || this == METHOD;
    }

    boolean isStored() {
        return this == COLUMN || this == TABLE;
    }

    /** The name of the interface or record that the generated classes are named after. */
    String subject(Side side) {
        return this == TABLE ? side.root() : "Lab#";
    }

    /** The sources by the names of their classes. */
    Map<String, String> sources(Side side) {
        var subject =
                switch (this) {
                    case REQUEST ->
                            "@Service(\"#\") public interface Lab# { void postIn#(Types.%s value);"
                                    + " }";
                    case RESPONSE ->
                            "@Service(\"#\") public interface Lab# { Types.%s getOut#(); }";
                    case EVENT ->
                            "public interface Lab# { @Topic(\"#\") void happened(Types.%s event);"
                                    + " }";
                    case COLUMN ->
                            "@Table public record Lab#(@Id int id, @Column(columnDefinition ="
                                    + " \"json\") Types.%s doc) {}";
                    case METHOD -> "@Service(\"#\") public interface Lab# { %2$s }";
                    case TABLE -> "@Table public %2$s";
                };
        var types =
                "public interface Types %s { %s Object[][] WRITTEN = %s; Object[][] EXPECTED = %s; }"
                        .formatted(
                                this == METHOD ? "extends Lab#" : "",
                                this == METHOD || this == TABLE ? "" : side.declarations(),
                                array(side.written()),
                                array(side.expected()));
        return Map.of(
                subject(side),
                HEAD + subject.formatted(side.root(), side.declarations()),
                "Types",
                HEAD + types);
    }

    private String array(List<String> values) {
        var element = this == COLUMN ? "{new Lab#(1, %s)}" : "{%s}";
        return values.stream()
                .map(value -> value.equals(Side.NONE) ? "null" : element.formatted(value))
                .collect(Collectors.joining(", ", "{", "}"));
    }
}
