package io.doudou.gomicro;

import io.doudou.call.HeaderList;
import io.doudou.codec.Codec;
import io.doudou.codec.Codecs;
import io.doudou.codec.MessageShape;
import io.doudou.codec.ProcedureShape;
import io.doudou.codec.layout.Layout;
import io.doudou.fault.Fault;
import io.doudou.fault.Malformed;
import io.doudou.protobuf.CallerLayout;
import io.doudou.protobuf.MessageForm;
import io.doudou.protocol.Call;
import io.doudou.protocol.CallMetadata;
import io.doudou.protocol.Outcome;
import io.doudou.protocol.Procedure;
import io.doudou.protocol.Reply;
import io.doudou.protocol.Served;
import io.doudou.protocol.Value;

import org.jspecify.annotations.Nullable;

import java.util.Optional;
import java.util.function.Function;

/** Handles unary calls over HTTP or any transport. Thread-safe. */
final class MicroCalls {

    private final Served application;
    private final Codec jsonMapping;

    MicroCalls(Served application) {
        this.application = application;
        this.jsonMapping = MessageForm.jsonOfCallers(application.settings());
    }

    /**
     * The response to a call.
     *
     * @param scheme {@code http}, or the name of a transport
     * @param calls creates the call from its argument
     */
    Reply.Whole handle(
            HeaderList headers, byte[] content, String scheme, Function<Value, Call> calls)
            throws Exception {
        var form = CallForm.of(headers);
        return switch (form.call(headers, content, codecs())) {
            case CallForm.DecodedCall called -> handle(headers, form, called, scheme, calls);
            case CallForm.Refused refused -> refused.response();
        };
    }

    private Reply.Whole handle(
            HeaderList headers,
            CallForm form,
            CallForm.DecodedCall called,
            String scheme,
            Function<Value, Call> calls)
            throws Exception {
        var procedure = application.procedure(called.procedure());
        if (procedure == null) {
            return form.encodeResponse(called, CallResult.failed(unknown(called.procedure())));
        }
        var mapped = withJsonMapping(headers, scheme, called);
        var shape =
                mapped.form().isJson() ? Optional.of(MessageForm.JSON_SHAPE) : procedure.shape();
        if (shape.isEmpty()) {
            return CallForm.unsupported(mapped.form().contentType()).response();
        }
        Optional<MessageShape> callers;
        try {
            callers = callersRequest(headers, mapped, shape.get(), true);
        } catch (Fault refusal) {
            return form.encodeResponse(mapped, CallResult.failed(procedure.service(), refusal));
        }
        var answered = callers.isPresent() ? mapped.inOwnJson() : mapped;
        var messages =
                new ProcedureShape(callers.orElse(shape.get().request()), shape.get().response());
        var result = result(headers, procedure, mapped, answered.form(), messages, calls);
        var reply = form.encodeResponse(answered, result);
        result.headers().forEach(reply.headers()::set);
        return reply;
    }

    /** See {@link CallerLayout#ifDifferent}. */
    static Optional<MessageShape> callersRequest(
            HeaderList headers,
            CallForm.DecodedCall called,
            ProcedureShape own,
            boolean isRepeatable) {
        if (headers.get(Layout.HEADER) == null) {
            return Optional.empty();
        }
        var target = MicroHeaders.target(headers.get(MicroHeaders.SERVICE), called.procedure());
        return CallerLayout.ifDifferent(headers, target, own, isRepeatable);
    }

    /** Selects descriptor-based JSON mapping for callers that are not Doudou programs. */
    CallForm.DecodedCall withJsonMapping(
            HeaderList headers, String scheme, CallForm.DecodedCall called) {
        return !called.form().isJson()
                        || MicroHeaders.isOwnJson(headers, scheme)
                        || shape(called.procedure()).isEmpty()
                ? called
                : called.withJson(jsonMapping(headers));
    }

    /** The clients of go-micro number their calls, in a header or an envelope. */
    private Codec jsonMapping(HeaderList headers) {
        var isGoMicro =
                MicroHeaders.get(headers, MicroHeaders.ID) != null
                        || CallForm.of(headers) != CallForm.HEADERS;
        return isGoMicro ? jsonMapping : MessageForm.withDefaults(jsonMapping);
    }

    private static CallResult result(
            HeaderList headers,
            Procedure procedure,
            CallForm.DecodedCall called,
            MessageForm responseForm,
            ProcedureShape shape,
            Function<Value, Call> calls)
            throws Exception {
        var service = procedure.service();
        if (procedure.takesStream() || procedure.givesStream()) {
            return CallResult.failed(service, unopened(called.procedure()));
        }
        try {
            var call =
                    calls.apply(called.form().value(shape.request(), called.message()))
                            .with(CallMetadata.of(headers))
                            .answeredIn(responseForm.encoding(shape.response()));
            return result(procedure, procedure.call(call), responseForm, shape);
        } catch (Fault unreadable) {
            return CallResult.failed(service, unreadable);
        } catch (Malformed broken) {
            return CallResult.failed(service, MessageForm.malformed(broken));
        }
    }

    private static CallResult result(
            Procedure procedure, Outcome outcome, MessageForm form, ProcedureShape shape) {
        var service = procedure.service();
        return switch (outcome) {
            case Outcome.Done done -> {
                try {
                    yield CallResult.done(form.message(shape.response(), done.value()));
                } catch (IllegalArgumentException unencodable) {
                    yield CallResult.failed(service, MessageForm.unencodable(unencodable));
                }
            }
            case Outcome.Failed failed -> CallResult.failed(service, failed);
            case Outcome.Streaming streaming -> {
                streaming.values().close();
                yield CallResult.failed(service, unopened(procedure.name()));
            }
        };
    }

    private static Fault unopened(String procedure) {
        return new Fault(
                400,
                "stream.unopened",
                procedure
                        + " is a streaming method: it needs its own HTTP/1.1 connection, and"
                        + " the header Micro-Stream in each message.");
    }

    /** The error text of go-micro's servers for an unknown procedure. */
    String unknown(String procedure) {
        var dot = procedure.indexOf('.');
        if (dot <= 0 || dot != procedure.lastIndexOf('.') || dot == procedure.length() - 1) {
            return "rpc: service/endpoint request ill-formed: " + procedure;
        }
        var handler = procedure.substring(0, dot + 1);
        var known =
                application.procedures().stream().anyMatch(each -> each.name().startsWith(handler));
        return known
                ? "rpc: can't find method " + procedure.substring(dot + 1)
                : "rpc: can't find service " + procedure.substring(0, dot);
    }

    Codecs codecs() {
        return application.codecs();
    }

    @Nullable Procedure procedure(String name) {
        return application.procedure(name);
    }

    /** The message descriptors of a procedure; empty if they are unknown. */
    Optional<ProcedureShape> shape(String procedure) {
        var known = application.procedure(procedure);
        return known == null ? Optional.empty() : known.shape();
    }

    /**
     * How the messages of a streamed call are written; empty when they are bare JSON, or the call
     * will be refused.
     *
     * @param opening of the message that opens the stream
     * @param scheme {@code http}, or the name of a transport
     */
    Optional<StreamMessageCodec> stream(HeaderList opening, String scheme) {
        var form = CallForm.of(opening);
        if (!(form.call(opening, CallForm.EMPTY_OBJECT, codecs())
                instanceof CallForm.DecodedCall read)) {
            return Optional.empty();
        }
        var called = withJsonMapping(opening, scheme, read);
        var shape = shape(called.procedure());
        var isBare = form == CallForm.HEADERS && called.form().isJson();
        return isBare || (shape.isEmpty() && !called.form().isJson())
                ? Optional.empty()
                : Optional.of(
                        new StreamMessageCodec(
                                form, opening, codecs(), jsonMapping(opening), called, shape));
    }
}
