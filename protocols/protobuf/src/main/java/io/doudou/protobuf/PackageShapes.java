package io.doudou.protobuf;

import io.doudou.codec.EnumShape;
import io.doudou.codec.FieldKind;
import io.doudou.codec.FieldShape;
import io.doudou.codec.MessageShape;
import io.doudou.codec.ServiceShapes;
import io.doudou.codec.WellKnownShapes;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The messages and enums of all services in one package, with unique names. A shared type appears
 * once; if two different types have the same name, the later one is prefixed with its service's
 * name. Not thread-safe until all services are added.
 */
final class PackageShapes {

    private final Map<String, MessageShape> messages = new LinkedHashMap<>();
    private final Map<String, EnumShape> enums = new LinkedHashMap<>();
    private final Set<String> wellKnown = new HashSet<>();
    private final IdentityHashMap<Object, String> names = new IdentityHashMap<>();

    /** Adds the types of a service. */
    void add(String service, ServiceShapes shapes) {
        for (var each : shapes.enums()) {
            if (each.name().equals(WellKnownShapes.NULL_VALUE)) {
                wellKnown.add(each.name());
            } else {
                add(service, each.name(), each, enums, other -> isEquivalent(each, other));
            }
        }
        for (var each : shapes.messages()) {
            if (isWellKnown(each)) {
                wellKnown.add(each.name());
                names.put(each, each.name());
            } else {
                var name = each.name();
                add(
                        service,
                        name,
                        each,
                        messages,
                        other -> isEquivalent(each, other, new HashSet<>()));
            }
        }
    }

    private <T> void add(
            String service, String simple, T shape, Map<String, T> all, Predicate<T> isEquivalent) {
        var name = simple;
        for (int i = 1; isTaken(name, all.get(name), isEquivalent); i++) {
            name = service + simple + (i == 1 ? "" : i);
        }
        all.putIfAbsent(name, shape);
        names.put(shape, name);
    }

    private <T> boolean isTaken(String name, @Nullable T same, Predicate<T> isEquivalent) {
        return same == null
                ? messages.containsKey(name) || enums.containsKey(name)
                : !isEquivalent.test(same);
    }

    Map<String, MessageShape> messages() {
        return messages;
    }

    Map<String, EnumShape> enums() {
        return enums;
    }

    /** The full names of the well-known protobuf types in use. */
    Collection<String> wellKnown() {
        return wellKnown;
    }

    /** The name of a message or an enum of a service that was added. */
    String name(Object shape) {
        var name = names.get(shape);
        if (name == null) {
            throw new IllegalArgumentException(shape + " belongs to no service of the package");
        }
        return name;
    }

    static boolean isWellKnown(MessageShape message) {
        return message.name().startsWith(WellKnownShapes.PREFIX);
    }

    private static boolean isEquivalent(EnumShape one, EnumShape other) {
        return one.name().equals(other.name()) && one.names().equals(other.names());
    }

    /**
     * Whether two messages are the same.
     *
     * @param seen names of messages that are being compared already, or have been
     */
    private static boolean isEquivalent(MessageShape one, MessageShape other, Set<String> seen) {
        if (!one.name().equals(other.name())) {
            return false;
        }
        if (!seen.add(one.name())) {
            return true;
        }
        boolean isSame =
                one.form() == other.form()
                        && one.discriminator().equals(other.discriminator())
                        && one.fields().size() == other.fields().size();
        for (int i = 0; isSame && i < one.fields().size(); i++) {
            isSame = isEquivalent(one.fields().get(i), other.fields().get(i), seen);
        }
        return isSame;
    }

    private static boolean isEquivalent(FieldShape one, FieldShape other, Set<String> seen) {
        boolean isSame =
                one.number() == other.number()
                        && one.name().equals(other.name())
                        && one.kind() == other.kind()
                        && one.cardinality() == other.cardinality()
                        && (!one.isMap() || one.keyKind() == other.keyKind());
        if (isSame && one.kind() == FieldKind.ENUM) {
            return isEquivalent(one.enumeration(), other.enumeration());
        }
        return isSame
                && (one.kind() != FieldKind.MESSAGE
                        || isEquivalent(one.message(), other.message(), seen));
    }
}
