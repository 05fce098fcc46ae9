package io.doudou.app;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Optional;

/** Calls the main method of a class without arguments, as the {@code java} command does. */
record MainMethod(Class<?> type) {

    /** Runs the program, and throws its exceptions. */
    void run() throws Throwable {
        var method =
                find(String[].class)
                        .or(this::find)
                        .orElseThrow(() -> new NoSuchMethodException(type.getName() + ".main"));
        method.setAccessible(true);
        var arguments = method.getParameterCount() == 0 ? null : new Object[] {new String[0]};
        try {
            method.invoke(Modifier.isStatic(method.getModifiers()) ? null : instance(), arguments);
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause() == null ? thrown : thrown.getCause();
        }
    }

    private Optional<Method> find(Class<?>... parameters) {
        for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
            try {
                var found = owner.getDeclaredMethod("main", parameters);
                if (!Modifier.isPrivate(found.getModifiers())) {
                    return Optional.of(found);
                }
            } catch (NoSuchMethodException absent) {
                // A superclass may have it.
            }
        }
        return Optional.empty();
    }

    private Object instance() throws ReflectiveOperationException {
        var constructor = type.getDeclaredConstructor();
        constructor.setAccessible(true);
        return constructor.newInstance();
    }
}
