package io.doudou.protoc;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The form of generated types, which the option {@code defaults=0.3.0} chooses. With earlier
 * defaults, a type has the new form only if the old one cannot express it.
 */
enum Defaults {
    /** Java enums, and records with only their fields. */
    BEFORE_0_3,
    /** Open enums, and records with builders and unknown fields. */
    SINCE_0_3;

    private static final Pattern OPTION =
            Pattern.compile("defaults=(\\d{1,9})\\.(\\d{1,9})\\.\\d+(-[\\w.-]+)?");

    /** The highest number of a Java enum; its constants are looked up in a list by number. */
    private static final int CLOSED_NUMBER_MAX = 10_000;

    /** Reads the plugin's parameter. */
    static Defaults of(String parameter) {
        var option = OPTION.matcher(parameter.strip());
        boolean isNew =
                option.matches()
                        && (Integer.parseInt(option.group(1)) > 0
                                || Integer.parseInt(option.group(2)) >= 3);
        return isNew ? SINCE_0_3 : BEFORE_0_3;
    }

    /** The warning for a parameter that leaves the earlier defaults, such as a misspelt one. */
    static Optional<String> warning(String parameter) {
        var given = parameter.isEmpty() ? "" : " instead of " + parameter;
        return of(parameter) == SINCE_0_3
                ? Optional.empty()
                : Optional.of(
                        "protoc-gen-doudou: warning: these records drop unknown fields, and refuse"
                            + " unknown enum constants: give the plugin the option defaults=0.3.0"
                                + given);
    }

    boolean isOpen(EnumDescriptor type) {
        var numbers = type.getValues().stream().map(each -> each.getNumber()).toList();
        return this == SINCE_0_3
                || numbers.get(0) != 0
                || numbers.stream().distinct().count() < numbers.size()
                || numbers.stream().anyMatch(each -> each < 0 || each > CLOSED_NUMBER_MAX);
    }

    /** Such a record also has a builder. */
    boolean keepsUnknownFields(Descriptor message) {
        return this == SINCE_0_3
                || message.isExtendable()
                || message.getFields().stream().anyMatch(Types::isGroup);
    }
}
