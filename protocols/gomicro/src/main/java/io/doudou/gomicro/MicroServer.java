package io.doudou.gomicro;

import io.doudou.call.HeaderList;
import io.doudou.protocol.Head;
import io.doudou.protocol.Incoming;
import io.doudou.protocol.Outcome;
import io.doudou.protocol.Protocol;
import io.doudou.protocol.Reply;
import io.doudou.protocol.Served;
import io.doudou.transport.Transport;

import org.jspecify.annotations.Nullable;

import java.util.Optional;
import java.util.OptionalLong;

/** Handles the calls of go-micro programs: {@code POST /}, or over a transport. Thread-safe. */
final class MicroServer implements Protocol.Server {

    private static final String REQUEST_ID = "X-Request-ID";

    private final MicroCalls calls;
    private final StreamCalls streams;
    private final int messageBytesMax;
    private final boolean hasProcedures;

    /** Whether a route handles requests to the root path that are not certainly RPCs. */
    private final boolean hasRoute;

    MicroServer(Served application) {
        this.calls = new MicroCalls(application);
        this.streams = new StreamCalls(calls);
        this.messageBytesMax = application.messageBytesMax();
        this.hasProcedures = !application.procedures().isEmpty();
        this.hasRoute = application.hasRoute("POST", "/");
    }

    @Override
    public Protocol.@Nullable Admission admit(Head head) {
        var target = head.target();
        var isAtRoot = target.startsWith("/") && (target.length() == 1 || target.charAt(1) == '?');
        return isAtRoot
                        && hasProcedures
                        && head.method().equals("POST")
                        && !isGrpc(head)
                        && (!hasRoute || CallForm.isDefinitelyRpc(head.headers()))
                ? admission(head)
                : null;
    }

    /** Names the procedure where a header does, so that its load is counted from its arrival. */
    private Protocol.Admission admission(Head head) {
        var name = MicroHeaders.get(head.headers(), MicroHeaders.ENDPOINT);
        var procedure = name == null ? null : calls.procedure(name);
        return new Protocol.Admission(
                Protocol.Admission.Body.WHOLE, Optional.ofNullable(procedure));
    }

    /** Whether this is real gRPC; over HTTP/1.1 the same content type is go-micro's. */
    private static boolean isGrpc(Head head) {
        var type = head.isHttp2() ? head.headers().get("Content-Type") : null;
        return type != null && type.startsWith("application/grpc");
    }

    @Override
    public OptionalLong leftNanos(Head head) {
        return MicroHeaders.timeoutNanos(head.headers());
    }

    /** go-micro clients ignore {@code Connection: close}, and replace connections themselves. */
    @Override
    public boolean isReconnecting() {
        return false;
    }

    @Override
    public Reply answer(Incoming request) throws Exception {
        var headers = request.head().headers();
        var opening = request.head().isHttp2() ? null : opening(headers, request.content());
        return opening == null
                ? calls.handle(headers, request.content(), request.scheme(), request::call)
                : new Reply.TakingOver(new HttpStream(calls, streams, opening, messageBytesMax));
    }

    /**
     * The completed headers of a message that opens a stream; null for a unary call. The procedure
     * decides, because unary calls also have {@code Micro-Stream} when go-micro handlers forward
     * their headers, and programs of 2016 open streams without it.
     */
    private @Nullable HeaderList opening(HeaderList headers, byte[] content) {
        if (MicroHeaders.get(headers, MicroHeaders.STREAM) == null
                && CallForm.hasMicroHeader(headers)) {
            return null;
        }
        var form = CallForm.of(headers);
        if (!(form.call(headers, content, calls.codecs()) instanceof CallForm.DecodedCall called)) {
            return null;
        }
        var procedure = calls.procedure(called.procedure());
        if (procedure == null || !(procedure.takesStream() || procedure.givesStream())) {
            return null;
        }
        var opening = headers.copy();
        opening.set(MicroHeaders.ENDPOINT, called.procedure());
        opening.set("Content-Type", form.contentType(called));
        return opening;
    }

    /**
     * go-micro clients treat any status but 200 as a broken connection; Doudou clients read problem
     * documents.
     */
    @Override
    public Reply refused(Head head, Outcome.Failed refusal) {
        var headers = head.headers();
        var form = CallForm.of(headers);
        if (!CallForm.isDefinitelyRpc(headers)
                || MicroHeaders.isOwnJson(headers, "http")
                || !(form.call(headers, CallForm.EMPTY_OBJECT, calls.codecs())
                        instanceof CallForm.DecodedCall called)) {
            return Reply.problem(refusal);
        }
        var procedure = calls.procedure(called.procedure());
        var service = procedure == null ? "" : procedure.service();
        var result = CallResult.failed(service, refusal.fault(), refusal.document());
        var reply = form.encodeResponse(called, result);
        var id = refusal.headers().get(REQUEST_ID);
        if (id != null) {
            reply.headers().set(REQUEST_ID, id);
        }
        return reply;
    }

    @Override
    public Optional<Transport.Answerer> over(String transport) {
        return hasProcedures
                ? Optional.of(new TransportCalls(calls, streams, transport))
                : Optional.empty();
    }
}
