package io.doudou.testkit;

import io.doudou.api.Api;
import io.doudou.fault.Fault;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Array;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A stub of a service interface, whose responses the test defines. Thread-safe.
 *
 * <pre>{@code
 * var catalog = Fake.of(CatalogService.class);
 * catalog.when(it -> it.getBook(7)).answer(new Book(7, "Emma"));
 * catalog.when(it -> it.getBook(8)).fail(new Fault(404, "book.unknown", "There is no book 8."));
 *
 * app.serve(CatalogServiceRoutes.of(catalog.service()));
 * }</pre>
 *
 * <p>A void method does nothing. Any other call without a defined response throws a fault with
 * status 501 that names the call.
 */
@Api
public final class Fake<T> {

    private final Class<T> type;
    private final T service;
    private final List<StubbedCall> stubs = new CopyOnWriteArrayList<>();
    private final List<Call> calls = new CopyOnWriteArrayList<>();

    /**
     * One call of the fake.
     *
     * @param method its name
     * @param arguments as they arrived
     */
    public record Call(String method, List<@Nullable Object> arguments) {

        static Call of(Method method, @Nullable Object @Nullable [] arguments) {
            var list = arguments == null ? List.<@Nullable Object>of() : Arrays.asList(arguments);
            return new Call(method.getName(), list);
        }
    }

    /** A lambda that makes the call to be stubbed. */
    @FunctionalInterface
    public interface Example<T, R extends @Nullable Object> {
        R call(T service) throws Exception;
    }

    /** The outcome that the test has defined for a call: a value, or an exception. */
    private record StubbedCall(Call call, @Nullable Object value, @Nullable Throwable failure) {}

    private Fake(Class<T> type) {
        this.type = type;
        this.service = proxy(this::answer);
    }

    /** Creates a fake without defined responses. */
    public static <T> Fake<T> of(Class<T> type) {
        return new Fake<>(type);
    }

    /** The service, for the class under test or for the routes. */
    public T service() {
        return service;
    }

    /** All calls so far, in order. */
    public List<Call> calls() {
        return List.copyOf(calls);
    }

    /** Begins to define the response to a call with exactly these arguments. */
    public <R extends @Nullable Object> When<R> when(Example<T, R> example) {
        var seen = new CopyOnWriteArrayList<Call>();
        T recorder =
                proxy((_, method, arguments) -> {
                    seen.add(Call.of(method, arguments));
                    return zero(method.getReturnType());
                });
        try {
            example.call(recorder);
        } catch (Exception impossible) {
            throw new IllegalArgumentException(
                    "the example must be one call of the fake", impossible);
        }
        if (seen.size() != 1) {
            throw new IllegalArgumentException(
                    "the example must be one call of the fake, and has " + seen.size());
        }
        return new When<>(seen.getFirst());
    }

    /** A call whose response is to be defined. */
    public final class When<R extends @Nullable Object> {

        private final Call call;

        private When(Call call) {
            this.call = call;
        }

        /** From now on the call returns this. */
        public void answer(R value) {
            stubs.addFirst(new StubbedCall(call, value, null));
        }

        /** From now on the call throws this, such as a {@link Fault}. */
        public void fail(Exception failure) {
            stubs.addFirst(new StubbedCall(call, null, failure));
        }
    }

    private @Nullable Object answer(Object self, Method method, @Nullable Object[] arguments)
            throws Throwable {
        var call = Call.of(method, arguments);
        calls.add(call);
        for (var each : stubs) {
            if (each.call().equals(call)) {
                if (each.failure() != null) {
                    throw each.failure();
                }
                return each.value();
            }
        }
        if (method.getReturnType() == void.class) {
            return null;
        }
        throw new Fault(
                501,
                "fake.unprepared",
                "The test defines no response for "
                        + type.getSimpleName()
                        + "."
                        + call.method()
                        + call.arguments()
                        + ".");
    }

    private T proxy(InvocationHandler handler) {
        InvocationHandler ofObjects =
                (self, method, arguments) ->
                        method.getDeclaringClass() == Object.class
                                ? ofObject(self, method, arguments)
                                : handler.invoke(self, method, arguments);
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, ofObjects));
    }

    private Object ofObject(Object self, Method method, @Nullable Object[] arguments) {
        return switch (method.getName()) {
            case "equals" -> self == arguments[0];
            case "hashCode" -> System.identityHashCode(self);
            default -> "a fake " + type.getSimpleName();
        };
    }

    /** The value that the example call returns, which only has to fit the type. */
    private static @Nullable Object zero(Class<?> type) {
        if (!type.isPrimitive() || type == void.class) {
            return null;
        }
        return Array.get(Array.newInstance(type, 1), 0);
    }
}
