package io.doudou.http;

import io.doudou.api.Internal;

import org.jspecify.annotations.Nullable;

import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.net.MalformedURLException;
import java.net.URL;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Helps generated code to check constraints. */
@Internal
public final class Validators {

    /** Parsing a number takes more than linear time. */
    private static final int NUMBER_LENGTH_MAX = 1000;

    private Validators() {}

    /** Whether a text is a decimal number. */
    public static boolean isNumber(String text) {
        return number(text).isPresent();
    }

    /** Whether a text is a number with at most so many digits before and after the point. */
    public static boolean hasDigits(String text, int integer, int fraction) {
        return number(text)
                .filter(each ->
                        (long) each.precision() - each.scale() <= integer
                                && each.scale() <= fraction)
                .isPresent();
    }

    private static Optional<BigDecimal> number(String text) {
        try {
            return text.length() > NUMBER_LENGTH_MAX
                    ? Optional.empty()
                    : Optional.of(new BigDecimal(text));
        } catch (NumberFormatException none) {
            return Optional.empty();
        }
    }

    /**
     * Whether a text is empty, or a URL with these parts. An empty part, or the port -1, means any.
     */
    @SuppressWarnings("deprecation") // @URL is defined by this constructor, and URI is stricter.
    public static boolean isUrl(String text, String protocol, String host, int port) {
        try {
            var url = new URL(text);
            return (protocol.isEmpty() || protocol.equals(url.getProtocol()))
                    && (host.isEmpty() || host.equals(url.getHost()))
                    && (port == -1 || port == url.getPort());
        } catch (MalformedURLException none) {
            return text.isEmpty();
        }
    }

    /** Initializes a validator with its annotation and returns it. */
    public static <V> V initialized(V validator, Consumer<V> initialize) {
        initialize.accept(validator);
        return validator;
    }

    /**
     * Creates an instance of an annotation.
     *
     * @param members the explicit attributes; others have their defaults
     */
    public static <A extends Annotation> A annotation(Class<A> type, Map<String, Object> members) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(), new Class<?>[] {type}, new Instance(type, members)));
    }

    /**
     * The attributes of an instance from {@link #annotation}, whose type need not be accessible.
     */
    static Map<String, Object> attributes(Annotation annotation) {
        var given = ((Instance) Proxy.getInvocationHandler(annotation)).members();
        var all = new TreeMap<>(given);
        for (var member : annotation.annotationType().getDeclaredMethods()) {
            all.computeIfAbsent(member.getName(), _ -> member.getDefaultValue());
        }
        return all;
    }

    private record Instance(Class<?> type, Map<String, Object> members)
            implements InvocationHandler {
        @Override
        public @Nullable Object invoke(Object self, Method method, Object @Nullable [] arguments) {
            return switch (method.getName()) {
                case "annotationType" -> type;
                case "equals" -> arguments != null && self == arguments[0];
                case "hashCode" -> type.hashCode();
                case "toString" -> "@" + type.getName() + members;
                default -> members.getOrDefault(method.getName(), method.getDefaultValue());
            };
        }
    }

    /**
     * A context that discards what a validator builds, for code that earlier releases generated.
     * {@link CustomConstraint} replaces it.
     */
    public static <C> C context(Class<C> type) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (self, method, arguments) -> {
                            var result = method.getReturnType();
                            if (result.isInstance(self)) {
                                return self;
                            }
                            return result.isInterface() ? context(result) : defaultResult(method);
                        }));
    }

    private static @Nullable Object defaultResult(Method method) {
        return switch (method.getName()) {
            case "equals" -> false;
            case "hashCode" -> 0;
            case "toString", "getDefaultConstraintMessageTemplate" -> "";
            default -> null;
        };
    }
}
