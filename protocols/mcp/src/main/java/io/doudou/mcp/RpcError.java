package io.doudou.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.tree.Json;
import io.doudou.http.Response;

/** A message that the protocol refuses, before any tool runs. */
final class RpcError extends Exception {

    static final int PARSE = -32700;
    static final int INVALID_REQUEST = -32600;
    static final int METHOD_NOT_FOUND = -32601;
    static final int INVALID_PARAMS = -32602;
    static final int HEADER_MISMATCH = -32020;
    static final int UNSUPPORTED_VERSION = -32022;

    private static final long serialVersionUID = 1;

    private final int status;
    private final String document;

    /**
     * @param id of the request; JSON's null if it is unknown
     * @param data JSON's null for none
     */
    RpcError(int status, Json id, int code, String message, Json data) {
        super(message, null, false, false);
        var error = Json.object().put("code", code).put("message", message);
        var envelope = Json.object().put("jsonrpc", "2.0");
        if (!id.isNull()) {
            envelope.put("id", id);
        }
        this.status = status;
        this.document =
                envelope.put("error", data.isNull() ? error : error.put("data", data)).compact();
    }

    RpcError(int status, Json id, int code, String message) {
        this(status, id, code, message, Json.Literal.NULL);
    }

    Response response() {
        return Response.of(status, "application/json", document.getBytes(UTF_8));
    }
}
