package io.doudou.http;

import io.doudou.api.Internal;
import io.doudou.fault.Cancelled;
import io.doudou.fault.Fault;

import org.jspecify.annotations.Nullable;

import java.io.InterruptedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * How a request has ended, where the status of its response does not tell: its client has left, or
 * its protocol has a status of its own, as in trailers. Thread-safe.
 */
@Internal
public final class RequestEnd {

    /** The status of a request whose client has left, as in nginx. No client receives it. */
    public static final int CLIENT_GONE = 499;

    private static final int CAUSES_MAX = 8;

    private volatile boolean isClientGone;
    private volatile @Nullable Supplier<@Nullable Fault> protocolFault;

    private volatile Runnable atBrokenBody = () -> {};

    private RequestEnd() {}

    /** Creates the end of the request with these headers. Their copies share it. */
    public static RequestEnd attachTo(FieldList headers) {
        var end = new RequestEnd();
        headers.end = end;
        return end;
    }

    /** For a request that came over no connection, it is a new one. */
    public static RequestEnd of(Request request) {
        var known = request.headers() instanceof FieldList headers ? headers.end : null;
        return known != null ? known : new RequestEnd();
    }

    /** Notes that the client has left, before the handler is interrupted. */
    public void clientGone() {
        isClientGone = true;
    }

    public boolean isClientGone() {
        return isClientGone;
    }

    /** Whether the client has left, and this is the exception by which its work was cancelled. */
    public boolean isCausedByClient(Throwable failure) {
        return isClientGone
                && Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                        .limit(CAUSES_MAX)
                        .anyMatch(RequestEnd::isCancellation);
    }

    private static boolean isCancellation(Throwable failure) {
        return switch (failure) {
            case Cancelled _,
                    InterruptedException _,
                    InterruptedIOException _,
                    ClosedByInterruptException _ ->
                    true;
            case Fault fault ->
                    fault.code().equals("client.gone") || fault.code().equals("request.cancelled");
            default -> false;
        };
    }

    /** Sets what runs if the body of the response fails after its status was sent. */
    public void whenBodyBreaks(Runnable action) {
        atBrokenBody = action;
    }

    /** Notes that the client gets only a part of the body, through no fault of its own. */
    public void bodyBroke() {
        atBrokenBody.run();
    }

    /** Sets the source of {@link #protocolFault}. */
    public void judgeBy(Supplier<@Nullable Fault> fault) {
        protocolFault = fault;
    }

    /** Whether a response with the status 200 may still be a failure. */
    public boolean hasProtocolStatus() {
        return protocolFault != null;
    }

    /** The failure that the protocol reports, once the response was read; else null. */
    public @Nullable Fault protocolFault() {
        var source = protocolFault;
        return source == null ? null : source.get();
    }
}
