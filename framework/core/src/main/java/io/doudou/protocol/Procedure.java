package io.doudou.protocol;

import io.doudou.api.Spi;
import io.doudou.codec.ProcedureShape;
import io.doudou.codec.ServiceShapes;

import java.util.Optional;

/** A method of a service that all protocols can call. Thread-safe. */
@Spi
public interface Procedure {

    /** Interface and method: {@code Greeter.Hello}. */
    String name();

    /** The name of its service in the registry: {@code greeter}. */
    String service();

    /** The descriptors of all messages of its interface, as far as they are known. */
    ServiceShapes shapes();

    /** The messages of the procedure; empty if unknown, so that only JSON can be used. */
    default Optional<ProcedureShape> shape() {
        return shapes().procedure(name());
    }

    /** Whether the caller sends a stream of values. */
    boolean takesStream();

    /** Whether it returns a stream of values. */
    boolean givesStream();

    /** Whether {@link Call#argument} is read; false for a method whose request has no body. */
    default boolean takesArgument() {
        return !takesStream();
    }

    /**
     * Calls the method through the filters of the application. Blocks.
     *
     * @throws io.doudou.fault.Fault 400 when the argument is invalid
     */
    Outcome call(Call call) throws Exception;

    /**
     * Runs a method that is called in process, apart from the response that a protocol prepares for
     * its caller.
     */
    static <R, X extends Throwable> R detached(ScopedValue.CallableOp<R, X> method) throws X {
        return GrpcResponse.Sender.without(method);
    }
}
