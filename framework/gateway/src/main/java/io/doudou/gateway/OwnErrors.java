package io.doudou.gateway;

import io.doudou.http.ErrorForm;
import io.doudou.service.Errors;

import java.util.Optional;

/** Finds the form of errors that the class which opens a gateway names with {@link Errors}. */
final class OwnErrors {

    private OwnErrors() {}

    /**
     * That of the nearest calling class with the annotation.
     *
     * @throws IllegalStateException if its code was not generated
     */
    static Optional<ErrorForm<?>> ofCaller() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames ->
                        frames.<Class<?>>map(it -> it.getDeclaringClass().getNestHost())
                                .filter(it -> !it.isInterface())
                                .filter(it -> it.isAnnotationPresent(Errors.class))
                                .findFirst())
                .map(OwnErrors::generatedFor);
    }

    private static ErrorForm<?> generatedFor(Class<?> type) {
        try {
            var codecs = Class.forName(type.getName() + "Json", true, type.getClassLoader());
            var form = codecs.getDeclaredMethod("errorForm");
            form.setAccessible(true);
            return (ErrorForm<?>) form.invoke(null);
        } catch (ReflectiveOperationException missing) {
            throw new IllegalStateException(
                    "%s has @Errors, but no generated code for it; build the project with Doudou's annotation processor"
                            .formatted(type.getName()),
                    missing);
        }
    }
}
