package io.doudou.protocol;

import io.doudou.api.Spi;
import io.doudou.call.HeaderList;

import java.io.InputStream;

/** The successful HTTP response of a node. Confined to the calling thread. */
@Spi
public interface HttpResponse {

    /**
     * Whether the headers have arrived. If not, {@link #headers} and reading the stream wait for
     * them, and fail if the call does. Only for clients that {@linkplain
     * Protocol.Client#acceptsLateHeaders accept that}.
     */
    default boolean hasBegun() {
        return true;
    }

    HeaderList headers();

    /** The whole body, unless the call receives a stream. */
    byte[] content();

    /** The body as a stream, which the call closes. */
    InputStream stream();

    /** The trailers, once the whole body has been read. */
    HeaderList trailers();
}
