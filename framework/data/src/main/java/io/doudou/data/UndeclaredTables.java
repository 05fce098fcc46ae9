package io.doudou.data;

import jakarta.persistence.Table;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.reflect.ParameterizedType;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the records in use that have neither a {@link TenantId} nor {@link Shared}. The compiler
 * sees only those of one module. Thread-safe.
 */
final class UndeclaredTables {

    private final Set<Class<?>> seen = ConcurrentHashMap.newKeySet();
    private final Set<Class<?>> unread = ConcurrentHashMap.newKeySet();

    /**
     * Notes the generated DAO or table of a record without tenants.
     *
     * @param isShared whether the program says so in place of the record
     */
    void add(Class<?> generated, boolean isShared) {
        if (!seen.contains(generated)
                && seen.add(generated)
                && generated.getGenericSuperclass() instanceof ParameterizedType base
                && base.getActualTypeArguments()[0] instanceof Class<?> record
                && seen.add(record)
                && !isShared) {
            unread.add(record);
        }
    }

    /** A record that lacks both, until it is {@linkplain #tolerate tolerated}. */
    Optional<Class<?>> first() {
        if (unread.isEmpty()) {
            return Optional.empty();
        }
        // The record of a child without @Table has the tenants of its owner.
        unread.removeIf(it -> !it.isAnnotationPresent(Table.class) || isShared(it));
        return unread.stream().findFirst();
    }

    void tolerate(Class<?> record) {
        unread.remove(record);
    }

    /**
     * Reflection does not show the annotation. A class without a file was checked as it compiled.
     */
    private static boolean isShared(Class<?> record) {
        return hasMark(record, "/" + record.getName().replace('.', '/') + ".class").orElse(true)
                || hasMark(record, "package-info.class").orElse(false);
    }

    private static Optional<Boolean> hasMark(Class<?> record, String file) {
        try (var in = record.getResourceAsStream(file)) {
            return in == null
                    ? Optional.empty()
                    : Optional.of(
                            ClassFile.of()
                                    .parse(in.readAllBytes())
                                    .findAttribute(Attributes.runtimeInvisibleAnnotations())
                                    .stream()
                                    .flatMap(it -> it.annotations().stream())
                                    .anyMatch(it ->
                                            it.className()
                                                    .equalsString(
                                                            Shared.class.descriptorString())));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
