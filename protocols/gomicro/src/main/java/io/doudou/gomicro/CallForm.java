package io.doudou.gomicro;

import io.doudou.call.HeaderList;
import io.doudou.codec.Codec;
import io.doudou.codec.Codecs;
import io.doudou.codec.JsonParts;
import io.doudou.codec.JsonWriter;
import io.doudou.fault.Malformed;
import io.doudou.protobuf.MessageForm;
import io.doudou.protocol.CallMetadata;
import io.doudou.protocol.Reply;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;

/** The wire formats of a call and its response, selected by the request headers. */
enum CallForm {
    /** The endpoint in {@code Micro-Endpoint}, and the message bare or in its codec's envelope. */
    HEADERS {
        @Override
        Call call(HeaderList headers, byte[] body, Codecs codecs) {
            var type = type(headers);
            var form = MessageForm.of(type, codecs);
            if (form.isEmpty()) {
                return unsupported(type);
            }
            var procedure = procedure(headers);
            return MessagePackEnvelope.of(type, body, procedure)
                    .map(each -> new DecodedCall(procedure, each.message(), each.id(), form.get()))
                    .or(() -> ofBson(procedure, type, body, codecs))
                    .orElseGet(() -> new DecodedCall(procedure, body, NONE, form.get()));
        }

        private static Optional<DecodedCall> ofBson(
                String procedure, String type, byte[] body, Codecs codecs) {
            var form = MessageForm.of(BsonEnvelope.CONTENT_TYPE, codecs);
            return BsonEnvelope.of(type, body)
                    .filter(_ -> form.isPresent())
                    .map(each ->
                            new DecodedCall(procedure, each.message(), each.header(), form.get()));
        }

        @Override
        Reply.Whole encodeResponse(DecodedCall call, CallResult result) {
            if (call.id().length > 0) {
                return enveloped(call, result);
            }
            if (result.isFailed()) {
                return failed(JSON, result);
            }
            var reply = Reply.of(call.form().contentType(), result.content());
            if (call.form().isFramed()) {
                reply.headers().add("Grpc-Status", "0");
            }
            return reply;
        }

        // The error is also in the envelope, where this caller looks first.
        private Reply.Whole enveloped(DecodedCall call, CallResult result) {
            var error = result.isFailed() ? result.error() : "";
            var content =
                    BsonEnvelope.isFor(call.form())
                            ? BsonEnvelope.response(call.id(), error, result.content())
                            : MessagePackEnvelope.response(call.id(), error, result.content());
            return result.isFailed()
                    ? failed(call.form().contentType(), new CallResult(error, content))
                    : Reply.of(call.form().contentType(), content);
        }
    },

    /** JSON-RPC 1.0: {@code {"method":...,"params":[...],"id":0}}. */
    JSON_RPC {
        @Override
        Call call(HeaderList headers, byte[] body, Codecs codecs) {
            try {
                var members = JsonParts.ofObject(body);
                var method = members.get("method");
                var params = members.get("params");
                var id = members.getOrDefault("id", NO_ID);
                if (method == null) {
                    // Callers that send raw bytes leave the envelope out.
                    return new DecodedCall(endpoint(headers), body, id, MessageForm.JSON);
                }
                var arguments = params == null ? null : JsonParts.ofList(params);
                return new DecodedCall(
                        JsonParts.text(method),
                        arguments == null || arguments.isEmpty() ? NONE : arguments.getFirst(),
                        id,
                        MessageForm.JSON);
            } catch (IllegalArgumentException broken) {
                var emptyCall = new DecodedCall("", NONE, NO_ID, MessageForm.JSON);
                return new Refused(encodeResponse(emptyCall, malformed(broken)));
            }
        }

        @Override
        Reply.Whole encodeResponse(DecodedCall call, CallResult result) {
            var json = JsonWriter.write((out, each) -> write(out, call.id(), each), result);
            return Reply.of(JSON_RPC_TYPE, withLineFeed(json));
        }
    },

    /** A protobuf envelope followed by the message. */
    PROTO_RPC {
        @Override
        Call call(HeaderList headers, byte[] body, Codecs codecs) {
            var form = MessageForm.of(MessageForm.PROTOBUF, codecs);
            return form.isEmpty() ? unsupported(type(headers)) : call(headers, body, form.get());
        }

        private Call call(HeaderList headers, byte[] body, MessageForm form) {
            try {
                var envelope = ProtoEnvelope.of(body);
                var sequence = ByteBuffer.allocate(Long.BYTES).putLong(envelope.sequence());
                return new DecodedCall(
                        envelope.procedure(), envelope.message(), sequence.array(), form);
            } catch (Malformed broken) {
                var bare = new DecodedCall(endpoint(headers), body, NO_SEQUENCE, form);
                return bare.procedure().isEmpty()
                        ? new Refused(encodeResponse(bare, malformed(broken)))
                        : bare;
            }
        }

        @Override
        Reply.Whole encodeResponse(DecodedCall call, CallResult outcome) {
            var envelope =
                    new ProtoEnvelope(
                            call.procedure(),
                            ByteBuffer.wrap(call.id()).getLong(),
                            outcome.error(),
                            outcome.isFailed() ? NONE : outcome.content());
            return Reply.of(PROTO_RPC_TYPE, envelope.response());
        }
    };

    static final String JSON = "application/json";
    static final String JSON_RPC_TYPE = "application/json-rpc";
    static final String PROTO_RPC_TYPE = "application/proto-rpc";

    /** A value whose members all have their zero value, and the message that opens a stream. */
    static final byte[] EMPTY_OBJECT = {'{', '}'};

    private static final byte[] NONE = new byte[0];
    private static final byte[] NO_ID = "null".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] NO_SEQUENCE = new byte[Long.BYTES];

    /** Decodes the call in a request. */
    abstract Call call(HeaderList headers, byte[] body, Codecs codecs);

    /** Encodes the response for a result. */
    abstract Reply.Whole encodeResponse(DecodedCall call, CallResult result);

    /** The content type of responses. */
    String contentType(DecodedCall call) {
        return switch (this) {
            case HEADERS -> call.form().contentType();
            case JSON_RPC -> JSON_RPC_TYPE;
            case PROTO_RPC -> PROTO_RPC_TYPE;
        };
    }

    static CallForm of(HeaderList headers) {
        var type = type(headers);
        return switch (type) {
            case JSON_RPC_TYPE -> JSON_RPC;
            case PROTO_RPC_TYPE -> PROTO_RPC;
            default -> hasMicroHeader(headers) ? HEADERS : envelope(type);
        };
    }

    /** The envelope that go-micro clients of 2016 use with a content type. */
    private static CallForm envelope(String type) {
        return switch (type) {
            case "", MessageForm.PROTOBUF, "application/octet-stream" -> PROTO_RPC;
            default -> JSON_RPC;
        };
    }

    /** Whether this is certainly an RPC, and not a REST request to the root path. */
    static boolean isDefinitelyRpc(HeaderList headers) {
        var type = type(headers);
        return type.equals(JSON_RPC_TYPE) || type.equals(PROTO_RPC_TYPE) || hasMicroHeader(headers);
    }

    private static String procedure(HeaderList headers) {
        var endpoint = endpoint(headers);
        var method = MicroHeaders.get(headers, MicroHeaders.METHOD);
        return endpoint.isEmpty() && method != null ? method : endpoint;
    }

    private static String endpoint(HeaderList headers) {
        var endpoint = MicroHeaders.get(headers, MicroHeaders.ENDPOINT);
        return endpoint == null ? "" : endpoint;
    }

    static boolean hasMicroHeader(HeaderList headers) {
        return MicroHeaders.get(headers, MicroHeaders.ENDPOINT) != null
                || MicroHeaders.get(headers, MicroHeaders.METHOD) != null
                || MicroHeaders.get(headers, MicroHeaders.SERVICE) != null;
    }

    private static String type(HeaderList headers) {
        var type = headers.get("Content-Type");
        return type == null ? "" : type.toLowerCase(Locale.ROOT).strip();
    }

    /** The refusal of a content type that is unsupported, at least for this procedure. */
    static Refused unsupported(String type) {
        var text = "unsupported Content-Type: " + type;
        return new Refused(
                failed("text/plain", new CallResult(text, text.getBytes(StandardCharsets.UTF_8))));
    }

    private static Reply.Whole failed(String type, CallResult result) {
        var reply = Reply.of(type, result.content());
        reply.headers().add(MicroHeaders.ERROR, CallMetadata.encoded(result.error()));
        return reply;
    }

    private static CallResult malformed(RuntimeException broken) {
        return CallResult.failed("rpc: the request " + broken.getMessage());
    }

    private static void write(JsonWriter out, byte[] id, CallResult outcome) {
        out.beginObject();
        out.name("id");
        out.raw(id);
        out.name("result");
        out.raw(outcome.isFailed() ? EMPTY_OBJECT : outcome.content());
        out.name("error");
        if (outcome.isFailed()) {
            out.value(outcome.error());
        } else {
            out.nullValue();
        }
        out.endObject();
    }

    private static byte[] withLineFeed(byte[] json) {
        var line = java.util.Arrays.copyOf(json, json.length + 1);
        line[json.length] = '\n';
        return line;
    }

    /** The result of decoding a request. */
    sealed interface Call {}

    /**
     * A decoded call.
     *
     * @param procedure {@code Greeter.Hello}; empty when it was not named
     * @param message its arguments; empty: none
     * @param id the encoded call id, which the response echoes
     * @param form the format of the message and of its response
     */
    record DecodedCall(String procedure, byte[] message, byte[] id, MessageForm form)
            implements Call {

        /** Returns a copy that uses the JSON mapping of programs in other languages. */
        DecodedCall withJson(Codec mapping) {
            return new DecodedCall(procedure, message, id, form.withJson(mapping));
        }

        /** Returns a copy for encoding the response to a caller with another layout. */
        DecodedCall inOwnJson() {
            return new DecodedCall(procedure, message, id, MessageForm.OWN_JSON);
        }
    }

    /** A request that is not a valid call, with its error response. */
    record Refused(Reply.Whole response) implements Call {}
}
