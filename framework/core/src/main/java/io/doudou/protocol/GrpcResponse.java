package io.doudou.protocol;

import io.doudou.api.Api;
import io.doudou.api.Internal;
import io.doudou.call.HeaderList;
import io.doudou.wellknown.Any;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The headers, trailers and status details that a method sends to its gRPC caller. Thread-safe.
 *
 * <p>A name may be added several times. A name or value that gRPC does not allow is an {@link
 * IllegalArgumentException}; adding to a part that is already sent is an {@link
 * IllegalStateException}.
 */
@Api
public final class GrpcResponse {

    /** For all additions together; most clients accept 8 KiB, and the status needs some. */
    private static final int BYTES_MAX = 6 * 1024;

    /** What HTTP/2 counts for each header beside name and value. */
    private static final int ENTRY_BYTES = 32;

    private static final Pattern NAME = Pattern.compile("(?!doudou-|proxy-)[0-9a-z_.-]+");
    private static final Pattern TEXT = Pattern.compile("(?! )[ -~]*(?<! )");
    private static final String BINARY = "-bin";

    private static final ScopedValue<GrpcResponse> CURRENT = ScopedValue.newInstance();
    private static final GrpcResponse NONE = new GrpcResponse();

    private record Entry(Part part, String name, String value) {}

    private enum Part {
        HEADERS,
        TRAILERS
    }

    // Guarded by this.
    private final List<Entry> entries = new ArrayList<>();
    private final List<Any> details = new ArrayList<>();
    private long bytes;
    private boolean hasBegun;
    private boolean hasEnded;
    private boolean hasWarned;

    private GrpcResponse() {}

    /**
     * The response to the call that this thread handles. A method that returns a stream asks for it
     * before it returns, and hands it to the producer.
     */
    public static GrpcResponse current() {
        return CURRENT.orElse(NONE);
    }

    /** Whether there is a gRPC caller. If not, additions are dropped, the first with a warning. */
    public boolean isGrpc() {
        return this != NONE;
    }

    /** Adds a header in printable ASCII. Headers are sent when the method returns. */
    public GrpcResponse addHeader(String name, String value) {
        return add(Part.HEADERS, name(name, false), value);
    }

    /** Adds a binary header, whose name ends in {@code -bin}. */
    public GrpcResponse addHeader(String name, byte[] value) {
        return add(Part.HEADERS, name(name, true), base64(value));
    }

    /** Adds a trailer in printable ASCII. Trailers are sent when the call ends, also by a fault. */
    public GrpcResponse addTrailer(String name, String value) {
        return add(Part.TRAILERS, name(name, false), value);
    }

    /** Adds a binary trailer, whose name ends in {@code -bin}. */
    public GrpcResponse addTrailer(String name, byte[] value) {
        return add(Part.TRAILERS, name(name, true), base64(value));
    }

    /** Adds a detail to the status that is sent if the call fails. */
    public synchronized GrpcResponse addDetail(Any detail) {
        if (admits(Part.TRAILERS, detail.typeUrl(), detail.value().length * 4L / 3)) {
            details.add(detail);
        }
        return this;
    }

    private static String name(String given, boolean isBinary) {
        var name = given.toLowerCase(Locale.ROOT);
        if (!NAME.matcher(name).matches() || !CallMetadata.isMetadata(name)) {
            throw new IllegalArgumentException(
                    "the gRPC metadata name '%s' is reserved, or has characters other than a-z0-9_.-"
                            .formatted(given));
        }
        if (name.endsWith(BINARY) != isBinary) {
            throw new IllegalArgumentException(
                    name + ": names that end in -bin take a byte[], and all others a String");
        }
        return name;
    }

    private static String base64(byte[] value) {
        return Base64.getEncoder().withoutPadding().encodeToString(value);
    }

    private synchronized GrpcResponse add(Part part, String name, String value) {
        if (!TEXT.matcher(value).matches()) {
            throw new IllegalArgumentException(
                    "%s must be printable ASCII without spaces at its ends; send bytes as %s-bin"
                            .formatted(name, name));
        }
        if (admits(part, name, value.length())) {
            entries.add(new Entry(part, name, value));
        }
        return this;
    }

    private boolean admits(Part part, String name, long length) {
        if (!isGrpc()) {
            warnOnce(name);
            return false;
        }
        if (part == Part.HEADERS ? hasBegun : hasEnded) {
            throw new IllegalStateException(
                    name
                            + " comes too late: headers are sent when the method returns, and"
                            + " trailers when its stream ends");
        }
        var total = bytes + ENTRY_BYTES + name.length() + length;
        if (total > BYTES_MAX) {
            throw new IllegalArgumentException(
                    "with %s, headers, trailers and details exceed %s bytes; put it into a message"
                            .formatted(name, BYTES_MAX));
        }
        bytes = total;
        return true;
    }

    private void warnOnce(String name) {
        if (!hasWarned) {
            hasWarned = true;
            System.getLogger(GrpcResponse.class.getName())
                    .log(
                            Level.WARNING,
                            "{0} is not sent, because this thread handles no gRPC call: get"
                                    + " GrpcResponse.current() in the method itself, and check"
                                    + " isGrpc() if it has other callers",
                            name);
        }
    }

    /** The server's side of one response. */
    @Internal
    public static final class Sender {

        private final GrpcResponse response = new GrpcResponse();

        /** Begins a response without additions. */
        public Sender() {}

        /** Runs a method that is called in process, and must not add to its caller's response. */
        static <R, X extends Throwable> R without(ScopedValue.CallableOp<R, X> method) throws X {
            return CURRENT.isBound()
                    ? ScopedValue.where(CURRENT, NONE).call(method)
                    : method.call();
        }

        /** Runs the method with this response as the current one. */
        public Outcome call(Procedure procedure, Call call) throws Exception {
            return ScopedValue.where(CURRENT, response).call(() -> procedure.call(call));
        }

        /** Returns these headers and the method's. */
        public HeaderList headers(HeaderList own) {
            synchronized (response) {
                response.hasBegun = true;
                return joined(own, Part.HEADERS);
            }
        }

        /** Returns the status and the method's trailers. */
        public HeaderList trailers(HeaderList status) {
            synchronized (response) {
                response.hasEnded = true;
                return joined(status, Part.TRAILERS);
            }
        }

        public List<Any> details() {
            synchronized (response) {
                return List.copyOf(response.details);
            }
        }

        private HeaderList joined(HeaderList own, Part part) {
            if (response.entries.isEmpty()) {
                return own;
            }
            var all = own.copy();
            response.entries.stream()
                    .filter(each -> each.part() == part)
                    .forEach(each -> all.add(each.name(), each.value()));
            return all;
        }
    }
}
