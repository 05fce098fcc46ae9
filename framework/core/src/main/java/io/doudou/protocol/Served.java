package io.doudou.protocol;

import io.doudou.api.Spi;
import io.doudou.call.HeaderList;
import io.doudou.codec.Codecs;
import io.doudou.codec.ServiceShapes;
import io.doudou.option.Settings;
import io.doudou.stream.Source;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.util.Collection;

/** The application that a protocol serves. Thread-safe. */
@Spi
public interface Served {

    Settings settings();

    Ticker ticker();

    /** The encodings for messages besides JSON. */
    Codecs codecs();

    /** The maximum size of a client's message, also after decompression. */
    int messageBytesMax();

    /** The procedure of that name, {@code Greeter.Hello}; null when there is none. */
    @Nullable Procedure procedure(String name);

    /** All procedures, in the order in which the application lists its services. */
    Collection<Procedure> procedures();

    /**
     * The method that takes or returns a stream at the path of a request, whatever the HTTP method
     * of its route; null when there is none. Path variables and query are those of the request, so
     * a call needs an argument only if {@link Procedure#takesArgument}.
     *
     * @param target path and query, as {@link Head#target} has them
     */
    default @Nullable Procedure streamAt(String target) {
        return null;
    }

    /**
     * Checks the origin of a browser request that CORS does not cover, and returns its headers.
     * Credentials are removed if the settings allow that origin only without them.
     *
     * @throws io.doudou.fault.Fault 403 when the origin is not allowed
     */
    default HeaderList fromPage(HeaderList headers) {
        return headers;
    }

    /** Whether a route handles requests with that method and path. */
    boolean hasRoute(String method, String path);

    /** Whether the application accepts requests and no critical health check fails. May block. */
    boolean isReady() throws Exception;

    /**
     * Creates a built-in procedure of the protocol, such as a health check. It passes through the
     * application's filters like the others, but only this protocol can call it. {@code
     * Health.Check} and {@code Health.Watch} are probes, which skip the program's own filters.
     *
     * @param name {@code Health.Check}
     * @param shapes the descriptors of its messages
     */
    Procedure own(String name, ServiceShapes shapes, Own handler);

    /** Handles a procedure that the protocol itself defines. May block. */
    @FunctionalInterface
    interface Own {

        /**
         * The JSON of each response message.
         *
         * @param values the JSON of each value of the caller; one, unless it streams
         * @throws io.doudou.fault.ServiceException instead of a response
         */
        Source<byte[]> answer(Source<byte[]> values);
    }
}
