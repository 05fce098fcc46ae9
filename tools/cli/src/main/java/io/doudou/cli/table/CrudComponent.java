package io.doudou.cli.table;

import io.doudou.call.CallScope;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Table;
import io.doudou.generator.model.Table.Trait;
import io.doudou.generator.model.Type;
import io.doudou.generator.read.Cases;

import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;

/**
 * The role of one component of a table's record in a generated service: whether callers send it and
 * see it, and where its value comes from when a row is added or changed.
 *
 * @param field has the component's type and annotations
 */
record CrudComponent(Table.Part part, VariableElement field) {

    /** Matches a name in snake case that suggests a secret, beside the usual credentials. */
    private static final Pattern SECRET =
            Pattern.compile(
                    ".*(password|passwd|passphrase|secret|apikey).*"
                        + "|(.*_)?(pass|pwd|pw|hash|hashed|salt|digest|crypt|encrypted|otp|totp|pin"
                        + "|(token|credential)s?"
                        + "|(api|access|activation|auth|private|reset|session|signing)_key"
                        + "|(backup|recovery|reset|verification)_codes?)(_.*)?");

    private static final Pattern PASSWORD =
            Pattern.compile(
                    "(.*(password|passwd|passphrase)|(.*_)?(pass|pwd|pw))(_?(hash|hashed|digest))?");

    private static final Pattern DEFAULT = Pattern.compile("(?i)\\bdefault\\b(?!\\s*null\\b)");
    private static final Pattern QUOTED = Pattern.compile("'[^']*'|\"[^\"]*\"|`[^`]*`");

    /** How a caller sends the component. */
    enum Input {
        /** Not in the body: it is a part of the key, or only the database or the DAO writes it. */
        NONE,
        /** With the type that it has in the table's record. */
        PLAIN,
        /** As a nullable type, because it may be left out although its column is never null. */
        OPTIONAL,
        /** As a {@code Change}, because leaving it out differs from null. */
        CHANGE
    }

    String name() {
        return part.component();
    }

    List<Table.Column> columns() {
        return columns(part).toList();
    }

    private static Stream<Table.Column> columns(Table.Part part) {
        return switch (part) {
            case Table.Column column -> Stream.of(column);
            case Table.Embedded embedded ->
                    embedded.parts().stream().flatMap(CrudComponent::columns);
            case Table.Children _ -> Stream.empty();
        };
    }

    /** Whether it is a list whose children, at any depth, have a column that may be secret. */
    private boolean hasSecretChildren() {
        return part instanceof Table.Children list
                && Stream.concat(Stream.of(list), list.table().descendants().stream())
                        .flatMap(each -> Table.columns(each.parts()))
                        .anyMatch(column -> !column.is(Trait.KEY) && isSecret(column));
    }

    boolean is(Trait trait) {
        return part instanceof Table.Column column && column.is(trait);
    }

    /** Whether the service accepts the component, but never returns it, searches or sorts by it. */
    boolean isSecret() {
        return !is(Trait.KEY)
                && (field.getAnnotationMirrors().stream()
                                .anyMatch(each -> isNamed(each, "JsonIgnore"))
                        || columns().stream().anyMatch(CrudComponent::isSecret)
                        || hasSecretChildren());
    }

    /** Whether callers send a password, of which only a hash may be stored. */
    boolean isPassword() {
        return part instanceof Table.Column column
                && isSecret()
                && input() != Input.NONE
                && type().is(ScalarKind.STRING)
                && Stream.of(column.name().toLowerCase(Locale.ROOT), Cases.toSnake(name()))
                        .anyMatch(PASSWORD.asMatchPredicate());
    }

    static boolean isNamed(AnnotationMirror annotation, String simpleName) {
        return annotation.getAnnotationType().asElement().getSimpleName().contentEquals(simpleName);
    }

    /** A time, a flag or a count, such as {@code password_changed_at}, is no secret. */
    private static boolean isSecret(Table.Column column) {
        var type = column.use().value().type();
        boolean canHoldOne =
                !type.isScalar()
                        || type.is(ScalarKind.STRING)
                        || type.is(ScalarKind.BYTES)
                        || type.is(ScalarKind.UUID);
        return canHoldOne
                && Stream.of(column.name(), Cases.toSnake(column.component()))
                        .anyMatch(name ->
                                CallScope.isCredential(name)
                                        || SECRET.matcher(name.toLowerCase(Locale.ROOT)).matches());
    }

    boolean hasDefault() {
        return part instanceof Table.Column column
                && DEFAULT.matcher(
                                QUOTED.matcher(column.sql().type() + " " + column.sql().options())
                                        .replaceAll("''"))
                        .find();
    }

    /** Whether the DAO gives it its value: the tenant, or the time or actor of a write. */
    private boolean isFilled() {
        return Stream.of(
                        Trait.TENANT,
                        Trait.CREATED_AT,
                        Trait.CHANGED_AT,
                        Trait.CREATED_BY,
                        Trait.CHANGED_BY)
                .anyMatch(this::is);
    }

    /** Whether it is a part of the key that the caller does not choose. */
    boolean isGeneratedKey() {
        return is(Trait.GENERATED) || (is(Trait.KEY) && hasDefault() && type().is(ScalarKind.UUID));
    }

    /** The type of a column's values. */
    Type type() {
        return part instanceof Table.Column column
                ? column.use().value().type()
                : new Type.Anything();
    }

    Input input() {
        if (is(Trait.KEY) || isFilled() || (is(Trait.NOT_INSERTED) && is(Trait.NOT_UPDATED))) {
            return Input.NONE;
        }
        if (is(Trait.NULLABLE)) {
            return hasDefault() || isSecret() || is(Trait.NOT_INSERTED)
                    ? Input.CHANGE
                    : Input.PLAIN;
        }
        boolean mayBeMissing =
                hasDefault()
                        || isSecret()
                        || Stream.of(Trait.VERSION, Trait.NOT_INSERTED, Trait.NOT_UPDATED)
                                .anyMatch(this::is);
        return mayBeMissing ? Input.OPTIONAL : Input.PLAIN;
    }

    /** What leaving it out means, for the documentation; empty if it needs no words. */
    String rule() {
        if (is(Trait.VERSION)) {
            return "required to change a row: the version that was read";
        }
        if (is(Trait.NOT_INSERTED)) {
            return "ignored in a new row; left out of a change: stays as it is";
        }
        var added =
                hasDefault()
                        ? "left out of a new row: the default"
                        : is(Trait.NULLABLE) ? "optional" : "required in a new row";
        if (is(Trait.NOT_UPDATED)) {
            return added + "; ignored in a change";
        }
        return input() == Input.PLAIN ? "" : added + "; left out of a change: stays as it is";
    }

    /** Whether a new row gets the database's default if the caller leaves the component out. */
    boolean isDefaulted() {
        return hasDefault()
                && input() != Input.NONE
                && !is(Trait.NOT_INSERTED)
                && !is(Trait.VERSION);
    }

    /** Whether the service has to check that the caller sent it. */
    boolean isChecked() {
        return input() == Input.OPTIONAL
                && (is(Trait.VERSION) || (!hasDefault() && !is(Trait.NOT_INSERTED)));
    }

    /** The condition that the caller left it out. */
    String isMissing(String input) {
        return input() == Input.CHANGE ? "!" + of(input) + ".isPresent()" : of(input) + " == null";
    }

    /** The expression for its value in a new row. */
    String added(String input) {
        if (is(Trait.TENANT)) {
            return currentTenant();
        }
        if (is(Trait.KEY)) {
            return is(Trait.GENERATED)
                    ? placeholder()
                    : isGeneratedKey() ? "%{java.util.UUID}.randomUUID()" : name();
        }
        if (is(Trait.NOT_INSERTED) || is(Trait.VERSION)) {
            return placeholder();
        }
        return isChecked() ? stored(required(input)) : sentOr(input, placeholder());
    }

    /** The expression for the current tenant as a value of this column. */
    String currentTenant() {
        var id = "%{io.doudou.call.Tenant}.current().id()";
        var plain =
                switch (((Type.Scalar) type()).kind()) {
                    case INT -> "Integer.parseInt(" + id + ")";
                    case LONG -> "Long.parseLong(" + id + ")";
                    case UUID -> "%{java.util.UUID}.fromString(" + id + ")";
                    default -> id;
                };
        return type().isWrapped()
                ? "new %{" + ((DeclaredType) field.asType()).asElement() + "}(" + plain + ")"
                : plain;
    }

    /** The expression for its value in a changed row. */
    String changed(String input, String stored) {
        if (is(Trait.VERSION)) {
            return required(input);
        }
        return is(Trait.NOT_UPDATED) ? of(stored) : sentOr(input, of(stored));
    }

    private String sentOr(String input, String other) {
        return switch (input()) {
            case NONE -> other;
            case PLAIN -> of(input);
            case OPTIONAL -> "%s ? %s : %s".formatted(isMissing(input), other, stored(of(input)));
            case CHANGE ->
                    isPassword()
                            ? "%s ? %s : %s"
                                    .formatted(
                                            isMissing(input), other, stored(of(input) + ".get()"))
                            : "%s.orElse(%s)".formatted(of(input), other);
        };
    }

    /** The expression for what is stored of a value that was sent. */
    private String stored(String sent) {
        if (!isPassword()) {
            return sent;
        }
        if (columns().getFirst().use().type() instanceof Type.OptionalOf) {
            return sent + ".map(this.passwordHasher)";
        }
        return (is(Trait.NULLABLE) ? sent + " == null ? null : " : "")
                + "this.passwordHasher.apply("
                + sent
                + ")";
    }

    private String required(String input) {
        return "required(%s, \"%s\")".formatted(of(input), name());
    }

    /** The expression that reads the component from the record in a variable. */
    String of(String variable) {
        return variable + "." + name() + "()";
    }

    /** A value for a component that the insert does not store. */
    private String placeholder() {
        if (part instanceof Table.Column column && column.use().type() instanceof Type.OptionalOf) {
            return "%{" + ((DeclaredType) field.asType()).asElement() + "}.empty()";
        }
        if (is(Trait.NULLABLE)) {
            return "null";
        }
        return switch (type()) {
            case Type.Scalar scalar -> placeholder(scalar.kind());
            case Type.EnumRef _ -> firstConstant();
            case Type.ListOf _ -> "%{java.util.List}.of()";
            case Type.SetOf _ -> "%{java.util.Set}.of()";
            case Type.MapOf _ -> "%{java.util.Map}.of()";
            default -> "null";
        };
    }

    private String firstConstant() {
        var type = ((DeclaredType) field.asType()).asElement();
        return type.getEnclosedElements().stream()
                .filter(each -> each.getKind() == ElementKind.ENUM_CONSTANT)
                .findFirst()
                .map(constant -> "%{" + type + "}." + constant.getSimpleName())
                .orElse("null");
    }

    private static String placeholder(ScalarKind kind) {
        var type = "%{" + kind.javaName() + "}";
        return switch (kind) {
            case STRING -> "\"\"";
            case BOOLEAN -> "false";
            case BYTE -> "(byte) 0";
            case SHORT -> "(short) 0";
            case INT -> "0";
            case LONG, CLAMPED_LONG -> "0L";
            case FLOAT -> "0f";
            case DOUBLE -> "0d";
            case CHAR -> "' '";
            case BYTES -> "new byte[0]";
            case UUID -> "new " + type + "(0, 0)";
            case DECIMAL, BIG_INTEGER, DURATION -> type + ".ZERO";
            case INSTANT, LOCAL_DATE -> type + ".EPOCH";
            case LOCAL_TIME, LOCAL_DATE_TIME, OFFSET_DATE_TIME -> type + ".MIN";
            case DATE_TIME -> type + ".of(%{java.time.Instant}.EPOCH)";
            case YEAR_MONTH -> "%{java.time.YearMonth}.of(1970, 1)";
            case URI -> "%{java.net.URI}.create(\"\")";
            case ZONED_DATE_TIME -> "%{java.time.OffsetDateTime}.MIN.toZonedDateTime()";
        };
    }
}
