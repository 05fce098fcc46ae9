package io.doudou.http.dispatch;

import io.doudou.call.CallScope;
import io.doudou.call.limit.GuessLimit;
import io.doudou.fault.Answered;
import io.doudou.fault.Cancelled;
import io.doudou.fault.Fault;
import io.doudou.fault.Malformed;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.http.ErrorForm;
import io.doudou.http.Headers;
import io.doudou.http.Request;
import io.doudou.http.RequestEnd;
import io.doudou.http.Response;
import io.doudou.http.filter.Decompression;
import io.doudou.http.language.FaultTexts;
import io.doudou.http.text.HeaderNames;
import io.doudou.http.text.IdempotencyKey;
import io.doudou.http.text.Overload;
import io.doudou.protocol.ProblemDocument;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * Converts exceptions to responses; no other class does. {@code docs/reference/faults.md} lists the
 * mapping. Thread-safe.
 *
 * @param cancelledStatus the status of a cancelled request
 * @param admission provides the authentication challenge
 * @param form the format of HTTP errors; null: problem documents
 * @param texts translates the responses, but not the log
 */
public record FaultResponses(
        int cancelledStatus,
        Admission admission,
        @Nullable ErrorForm<?> form,
        int invalidStatus,
        UpstreamRefusals upstream,
        FaultTexts texts,
        OutageLog outages) {

    private static final Logger LOG = System.getLogger(FaultResponses.class.getName());

    /** Not logged: a request that the server does not support is no failure of the server. */
    private static final int NOT_IMPLEMENTED = 501;

    private static final int INVALID = 400;

    /** Creates an instance that writes problem documents. */
    public FaultResponses(int cancelledStatus) {
        this(
                cancelledStatus,
                Admission.open(),
                new UpstreamRefusals(false, false),
                FaultTexts.ofProgram(true));
    }

    /** Like {@link #FaultResponses(int)}, for a server with logins. */
    public FaultResponses(
            int cancelledStatus, Admission admission, UpstreamRefusals upstream, FaultTexts texts) {
        this(
                cancelledStatus,
                admission,
                null,
                INVALID,
                upstream,
                texts,
                new OutageLog(LOG, Ticker.system()));
    }

    /**
     * Returns a copy that writes HTTP errors in another format.
     *
     * @param other the format, or null for problem documents
     */
    public FaultResponses withErrorForm(@Nullable ErrorForm<?> other) {
        return other == form
                ? this
                : new FaultResponses(
                        cancelledStatus, admission, other, invalidStatus, upstream, texts, outages);
    }

    /** Returns a copy with another status for invalid HTTP requests. */
    FaultResponses withInvalidStatus(int status) {
        return status == invalidStatus
                ? this
                : new FaultResponses(
                        cancelledStatus, admission, form, status, upstream, texts, outages);
    }

    /** Returns a copy that responds in the language of a request with these headers. */
    public FaultResponses forCaller(Headers headers) {
        return new FaultResponses(
                cancelledStatus,
                admission,
                form,
                invalidStatus,
                upstream,
                texts.forCaller(headers.first("Accept-Language").orElse("")),
                outages);
    }

    /**
     * The error response for a request: the {@link #refusal} for plain HTTP, and else a problem
     * document, which the protocol converts to its own format.
     */
    public Response response(Throwable failure, String path, Request request) {
        if (failure instanceof StackOverflowError overflow && NestedCalls.areDeep()) {
            throw overflow;
        }
        var id = CallScope.current().requestId();
        if (RequestEnd.of(request).isCausedByClient(failure)) {
            return clientGone(path, id);
        }
        var translating = forCaller(request.headers());
        return request.protocol() == Request.Protocol.HTTP
                ? translating.refusal(failure, path, id)
                : translating.response(failure, path, id);
    }

    /** The problem document that ends a stream. A client that leaves is no failure to log. */
    Response endOfStream(Throwable failure, String path, String requestId, RequestEnd end) {
        return end.isCausedByClient(failure)
                ? clientGone(path, requestId)
                : response(failure, path, requestId);
    }

    private static Response clientGone(String path, String requestId) {
        var gone = new Fault(RequestEnd.CLIENT_GONE, "client.gone", "The client has left.");
        return document(gone, path, requestId);
    }

    /** The response to a request that is shed. It is not logged here, because there are many. */
    Response shed(String path, Request request) {
        var id = CallScope.current().requestId();
        var problem = shed(path, id);
        return form == null || request.protocol() != Request.Protocol.HTTP
                ? problem
                : withCustomBody(form, problem, overloaded(), path, id);
    }

    /** The same as a problem document, whatever the service's error format. */
    public static Response shed(String path, String requestId) {
        return document(overloaded(), path, requestId)
                .with("Retry-After", Overload.RETRY_AFTER)
                .with(Overload.HEADER, Overload.HERE);
    }

    private static Fault overloaded() {
        var detail = "The server is overloaded; the request was not processed.";
        return new Fault(503, Overload.SHED, detail);
    }

    /**
     * The error response for an HTTP request, with the error format and the status for invalid
     * requests that its service has chosen.
     */
    public Response refusal(Throwable failure, String path, String requestId) {
        var adjusted =
                failure instanceof Fault fault
                                && fault.status() == INVALID
                                && !upstream.replaces(fault)
                        ? fault.withStatus(invalidStatus)
                        : failure;
        var problem = response(adjusted, path, requestId);
        return form == null
                ? problem
                : withCustomBody(form, problem, texts.of(fault(adjusted)), path, requestId);
    }

    /**
     * Sends the error response for a request that reached no handler or timed out. User code may
     * create the body, so that runs off the event loop.
     *
     * @param loop runs {@code send}
     */
    public void refuse(
            Throwable failure,
            String path,
            String requestId,
            Executor loop,
            Consumer<Response> send) {
        if (form == null) {
            send.accept(refusal(failure, path, requestId));
            return;
        }
        Thread.ofVirtual()
                .start(() -> {
                    var response = refusal(failure, path, requestId);
                    try {
                        loop.execute(() -> send.accept(response));
                    } catch (RejectedExecutionException ended) {
                        LOG.log(Level.DEBUG, "the server has ended before " + requestId);
                    }
                });
    }

    /** Replaces the body by one in the format of the service; keeps the other headers. */
    private static Response withCustomBody(
            ErrorForm<?> form, Response problem, Fault fault, String path, String requestId) {
        try {
            var custom = CallScope.named(requestId).call(() -> form.response(fault, path));
            return problem.with(custom.body())
                    .with(
                            HeaderNames.CONTENT_TYPE,
                            custom.headers().first(HeaderNames.CONTENT_TYPE).orElse(""));
        } catch (RuntimeException unwritable) {
            LOG.log(Level.ERROR, "the body of an error response cannot be made", unwritable);
            return problem;
        }
    }

    /**
     * The problem document for a request that ended with {@code failure}. A 5xx other than 501 is
     * logged with the request id, the cause, and the service and node that failed.
     */
    public Response response(Throwable failure, String path, String requestId) {
        var fault = fault(failure);
        if (fault.code().equals(Overload.UPSTREAM_SHED)) {
            // Not logged, because there are many; the service that sheds logs why.
            return document(fault, path, requestId)
                    .with("Retry-After", Overload.RETRY_AFTER)
                    .with(Overload.HEADER, Overload.UPSTREAM);
        }
        if (fault.status() >= 500 && fault.status() != NOT_IMPLEMENTED) {
            var message = "request " + requestId + " to " + path + " failed";
            if (CallScope.current().requestId().equals(requestId)) {
                log(failure, fault, message);
            } else {
                // On an event loop; log lines take their request id from the call scope.
                CallScope.named(requestId).call(() -> log(failure, fault, message));
            }
        }
        var response = document(texts.of(fault), path, requestId);
        if (fault.status() == 401) {
            // A 401 needs a challenge (RFC 9110, 15.5.2).
            return response.with("WWW-Authenticate", admission.challenge(fault));
        }
        if (fault.code().equals(IdempotencyKey.RUNNING)) {
            return response.with("Retry-After", "1");
        }
        if (fault.code().equals(GuessLimit.CODE)) {
            // The fault may be that of another service.
            var seconds = fault.attributes().getOrDefault(GuessLimit.RETRY_AFTER, "");
            return seconds.matches("\\d{1,9}") ? response.with("Retry-After", seconds) : response;
        }
        return fault.code().equals(Decompression.UNSUPPORTED)
                ? response.with("Accept-Encoding", "gzip")
                : response;
    }

    private static Response document(Fault fault, String path, String requestId) {
        var json = new ProblemDocument(fault, path, requestId).json();
        return Response.of(fault.status(), ProblemDocument.TYPE, json);
    }

    private Fault fault(Throwable failure) {
        return switch (failure) {
            case ServiceException known -> fault(known);
            case InterruptedException interrupted -> cancelled();
            case Answered answered -> answered.fault();
            default ->
                    new Fault(
                            500,
                            "internal",
                            "Internal server error; search the log for the request id.");
        };
    }

    private Fault fault(ServiceException failure) {
        return switch (failure) {
            // This handler has run, so its caller must not be told that nothing was done.
            case Fault fault when fault.code().equals(Overload.SHED) ->
                    new Fault(503, Overload.UPSTREAM_SHED, "A downstream service is overloaded.");
            case Fault fault when upstream.replaces(fault) ->
                    new Fault(
                            502,
                            "upstream.refused",
                            "The service "
                                    + fault.service()
                                    + " refused a request of this service.");
            case Fault fault -> fault;
            case Cancelled cancelled -> cancelled();
            case Unreachable unreachable ->
                    new Fault(503, "upstream.unreachable", "A downstream service is unreachable.");
            case Unknown unknown ->
                    new Fault(502, "upstream.unknown", "A downstream service did not respond.");
            case Malformed malformed ->
                    new Fault(502, "upstream.malformed", "A downstream response was invalid.");
        };
    }

    private Fault cancelled() {
        return new Fault(
                cancelledStatus, "request.cancelled", "The request's deadline was exceeded.");
    }

    private Fault log(Throwable failure, Fault fault, String message) {
        switch (failure) {
            case Fault own ->
                    LOG.log(Level.WARNING, message + origin(own) + ": " + own.getMessage());
            // Usually the caller has gone, or its deadline has passed.
            case Cancelled _, InterruptedException _ ->
                    LOG.log(Level.INFO, message + statusText(fault) + ": " + reason(failure));
            case ServiceException call ->
                    LOG.log(
                            Level.WARNING,
                            message + statusText(fault) + origin(call) + ": " + call.getMessage());
            case Answered _ when fault.status() == 503 ->
                    outages.failed(fault.code(), message, failure);
            default -> LOG.log(Level.ERROR, message, failure);
        }
        return fault;
    }

    private static String reason(Throwable failure) {
        var message = failure.getMessage();
        return message == null ? "interrupted" : message;
    }

    private static String statusText(Fault fault) {
        return " with " + fault.status() + " " + fault.code();
    }

    /** The service and node that failed; empty when the failure is not that of a call. */
    private static String origin(ServiceException failure) {
        if (failure.service().isEmpty()) {
            return "";
        }
        var node = failure.node().isEmpty() ? "" : " at " + failure.node();
        return " because of " + failure.service() + node;
    }
}
