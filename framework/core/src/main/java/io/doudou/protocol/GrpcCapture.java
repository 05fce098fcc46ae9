package io.doudou.protocol;

import io.doudou.api.Api;
import io.doudou.api.Internal;
import io.doudou.call.HeaderList;
import io.doudou.wellknown.Any;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;

/**
 * Captures the headers, trailers and status details that a client receives over gRPC, whether the
 * call succeeds or fails. Of several calls or attempts, it keeps the last. Binary values, whose
 * names end in {@code -bin}, are in base64. Asking for a part that has not arrived is an {@link
 * IllegalStateException}.
 *
 * <pre>{@code
 * var capture = new GrpcCapture();
 * var ticket = capture.call(() -> parcels.send(parcel));
 * var cost = capture.trailers().get("x-cost");
 * }</pre>
 */
@Api
public final class GrpcCapture {

    private static final ScopedValue<GrpcCapture> CURRENT = ScopedValue.newInstance();

    private volatile @Nullable Received received;

    /** Creates a capture that has no response yet. */
    public GrpcCapture() {}

    /** Runs code that calls a client on this thread. A stream may be read afterwards. */
    public <R, X extends Throwable> R call(ScopedValue.CallableOp<R, X> work) throws X {
        received = null;
        return ScopedValue.where(CURRENT, this).call(work);
    }

    /** Like {@link #call}, for a method without a result. */
    public void run(Runnable work) {
        received = null;
        ScopedValue.where(CURRENT, this).run(work);
    }

    /** Whether a node has responded over gRPC. */
    public boolean hasResponse() {
        return received != null;
    }

    /**
     * The headers; empty if the server has sent only trailers, as it may for an error. For a stream
     * this waits for them, which may take until its first value.
     */
    public HeaderList headers() {
        return received().headers();
    }

    /** The trailers; those of a stream arrive after its last value. */
    public HeaderList trailers() {
        return received().trailers();
    }

    /** The details of the status, which is a part of the trailers. */
    public List<Any> details() {
        return received().details();
    }

    private Received received() {
        var known = received;
        if (known == null) {
            throw new IllegalStateException(
                    "no gRPC response was captured: the call got none, ran on another thread, or"
                            + " used another protocol; an address for gRPC begins with grpc://");
        }
        return known;
    }

    /** A response, as the protocol's client provides it. */
    @Internal
    public interface Received {

        HeaderList headers();

        HeaderList trailers();

        List<Any> details();

        /** Tells this thread's capture, if any, of an attempt's response; empty until it comes. */
        static void report(Optional<Received> response) {
            if (CURRENT.isBound()) {
                CURRENT.get().received = response.orElse(null);
            }
        }
    }
}
