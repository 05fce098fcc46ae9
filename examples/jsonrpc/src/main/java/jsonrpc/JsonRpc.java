package jsonrpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.JsonParts;
import io.doudou.protocol.Head;
import io.doudou.protocol.Incoming;
import io.doudou.protocol.Outcome;
import io.doudou.protocol.Protocol;
import io.doudou.protocol.Reply;
import io.doudou.protocol.Served;
import io.doudou.protocol.Value;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Serves JSON-RPC 2.0 at {@code POST /jsonrpc}: {@code
 * {"jsonrpc":"2.0","method":"Greeter.Hello","params":{"name":"ann"},"id":1}}, and batches of such
 * calls. Thread-safe.
 */
final class JsonRpc implements Protocol.Server {

    private static final String PATH = "/jsonrpc";
    private static final int PARSE_ERROR = -32700;
    private static final int INVALID_REQUEST = -32600;
    private static final int METHOD_NOT_FOUND = -32601;
    private static final int INVALID_PARAMS = -32602;
    private static final int SERVER_ERROR = -32000;
    private static final byte[] EMPTY_OBJECT = {'{', '}'};

    private final Served application;

    JsonRpc(Served application) {
        this.application = application;
    }

    @Override
    public Protocol.@Nullable Admission admit(Head head) {
        var isCall = head.method().equals("POST") && head.target().equals(PATH);
        return isCall ? Protocol.Admission.WHOLE : null;
    }

    @Override
    public Reply answer(Incoming request) throws Exception {
        var responses = new ArrayList<byte[]>();
        var content = request.content();
        try {
            var isBatch = new String(content, UTF_8).stripLeading().startsWith("[");
            var calls = isBatch ? JsonParts.ofList(content) : List.of(content);
            if (calls.isEmpty()) {
                return Documents.reply(
                        List.of(Documents.error(null, INVALID_REQUEST, "no calls")), false);
            }
            for (var call : calls) {
                var isNoObject = isBatch && call[0] != '{';
                var response = answer(request, isNoObject ? Map.of() : JsonParts.ofObject(call));
                if (response != null) {
                    responses.add(response);
                }
            }
            return Documents.reply(responses, isBatch);
        } catch (IllegalArgumentException broken) {
            return Documents.reply(List.of(Documents.error(null, PARSE_ERROR, "not JSON")), false);
        }
    }

    /** The response to one call; null for a notification. */
    private byte @Nullable [] answer(Incoming request, Map<String, byte[]> call) throws Exception {
        var id = call.get("id");
        var method = call.get("method");
        if (method == null) {
            return Documents.error(id, INVALID_REQUEST, "the method is missing");
        }
        var procedure = application.procedure(JsonParts.text(method));
        if (procedure == null || procedure.takesStream() || procedure.givesStream()) {
            return id == null
                    ? null
                    : Documents.error(id, METHOD_NOT_FOUND, "there is no such method");
        }
        var outcome = procedure.call(request.call(Value.json(argument(call.get("params")))));
        return id == null ? null : document(id, outcome);
    }

    /** The argument: the object of named parameters, or the first element of a list. */
    private static byte[] argument(byte @Nullable [] params) {
        if (params == null) {
            return EMPTY_OBJECT;
        }
        var values = params[0] == '[' ? JsonParts.ofList(params) : List.of(params);
        return values.isEmpty() ? EMPTY_OBJECT : values.getFirst();
    }

    private static byte[] document(byte[] id, Outcome outcome) {
        return switch (outcome) {
            case Outcome.Done done -> Documents.result(id, done.value().json());
            case Outcome.Failed failed -> {
                var isBadRequest = failed.fault().status() == 400;
                var code = isBadRequest ? INVALID_PARAMS : SERVER_ERROR;
                yield Documents.error(id, code, failed.fault().detail());
            }
            case Outcome.Streaming streaming -> {
                streaming.values().close();
                yield Documents.error(id, SERVER_ERROR, "the method streams");
            }
        };
    }
}
