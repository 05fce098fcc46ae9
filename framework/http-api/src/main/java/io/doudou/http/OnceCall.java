package io.doudou.http;

import io.doudou.api.Internal;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonWriter;
import io.doudou.codec.Scalar;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A call of a method with {@link io.doudou.service.Once}, as its generated handler describes it
 * after decoding. Not thread-safe.
 *
 * <pre>{@code
 * return OnceCall.of(request, POST_PAYMENT)
 *         .json("body", PaymentsJson.PAYMENT, payment)
 *         .run(plain -> Response.json(plain, PaymentsJson.RECEIPT, service.postPayment(payment)));
 * }</pre>
 */
@Internal
public final class OnceCall {

    private static final ScopedValue<Runner> RUNNER = ScopedValue.newInstance();

    private final Request request;
    private final OnceMethod method;
    private final List<Consumer<JsonWriter>> arguments = new ArrayList<>();
    private @Nullable String declaredKey;

    /** The part of a server that stores keys and results. */
    @Internal
    @FunctionalInterface
    public interface Runner {

        /** Returns the response of the method, or the one that is stored for the call's key. */
        Response run(OnceCall call, Handler method) throws Exception;
    }

    private OnceCall(Request request, OnceMethod method) {
        this.request = request;
        this.method = method;
    }

    public static OnceCall of(Request request, OnceMethod method) {
        return new OnceCall(request, method);
    }

    /**
     * Returns routes whose calls go to this runner. Other routes than such calls' are unchanged.
     */
    public static Routes runBy(Runner runner, Routes routes) {
        return runByEach(_ -> runner, routes);
    }

    /** As above, with a runner for each route. */
    public static Routes runByEach(Function<Route, Runner> runners, Routes routes) {
        return routes.withEach(route ->
                route.isOnce() ? route.with(runBy(runners.apply(route), route.handler())) : route);
    }

    private static Handler runBy(Runner runner, Handler handler) {
        return request -> ScopedValue.where(RUNNER, runner).call(() -> handler.handle(request));
    }

    /** Sets the value of the parameter that holds the key, which RPC sends in the message. */
    public OnceCall key(@Nullable String value) {
        declaredKey = value;
        return this;
    }

    /** Adds an argument that has a codec; null is left out. */
    public <T> OnceCall json(String name, JsonCodec<T> codec, @Nullable T value) {
        return value == null ? this : add(name, out -> codec.write(out, value));
    }

    /** Adds a scalar argument; null is left out. */
    public <T> OnceCall scalar(String name, Scalar<T> scalar, @Nullable T value) {
        return value == null ? this : add(name, out -> out.plain(scalar, value));
    }

    /** Adds an argument with several scalars. */
    public <T> OnceCall scalars(String name, Scalar<T> scalar, List<T> values) {
        return add(name, out -> out.list(values, (to, value) -> to.plain(scalar, value)));
    }

    private OnceCall add(String name, Consumer<JsonWriter> value) {
        arguments.add(out -> {
            out.name(name);
            value.accept(out);
        });
        return this;
    }

    /**
     * Ends the call.
     *
     * @param invocation calls the method, and writes its result for the request that it is given
     */
    public Response run(Handler invocation) throws Exception {
        if (!RUNNER.isBound()) {
            throw new IllegalStateException(
                    method.target()
                            + " has @Once, but its handler runs outside of an application's"
                            + " server: pass its routes to Application.serve, and let filters call"
                            + " it on their own thread");
        }
        return RUNNER.get().run(this, invocation);
    }

    public Request request() {
        return request;
    }

    public OnceMethod method() {
        return method;
    }

    public Optional<String> declaredKey() {
        return Optional.ofNullable(declaredKey);
    }

    /** The arguments as JSON that is the same for equal ones, in each encoding and version. */
    public String canonicalArguments() {
        JsonCodec.Write<List<Consumer<JsonWriter>>> object =
                (out, members) -> {
                    out.beginObject();
                    members.forEach(member -> member.accept(out));
                    out.endObject();
                };
        return new CanonicalArguments(method).of(JsonWriter.write(object, arguments));
    }
}
