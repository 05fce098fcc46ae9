package jsonrpc;

import io.doudou.call.HeaderList;
import io.doudou.codec.JsonWriter;
import io.doudou.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** Writes the responses of JSON-RPC 2.0. */
final class Documents {

    private static final byte[] NULL = {'n', 'u', 'l', 'l'};

    private Documents() {}

    /** The outcome of a call: its result, or an error. */
    private record JsonRpcResponse(byte[] id, byte @Nullable [] result, int code, String message) {}

    static byte[] result(byte[] id, byte[] json) {
        return JsonWriter.write(Documents::write, new JsonRpcResponse(id, json, 0, ""));
    }

    static byte[] error(byte @Nullable [] id, int code, String message) {
        var known = id == null ? NULL : id;
        return JsonWriter.write(Documents::write, new JsonRpcResponse(known, null, code, message));
    }

    private static void write(JsonWriter out, JsonRpcResponse response) {
        out.beginObject();
        out.name("jsonrpc");
        out.value("2.0");
        if (response.result != null) {
            out.name("result");
            out.raw(response.result);
        } else {
            out.name("error");
            out.beginObject();
            out.name("code");
            out.value((long) response.code);
            out.name("message");
            out.value(response.message);
            out.endObject();
        }
        out.name("id");
        out.raw(response.id);
        out.endObject();
    }

    /** Notifications get no response. */
    static Reply reply(List<byte[]> responses, boolean isBatch) {
        if (responses.isEmpty()) {
            return new Reply.Whole(204, HeaderList.of(), new byte[0], HeaderList.of());
        }
        var json =
                isBatch
                        ? JsonWriter.write((out, all) -> out.list(all, JsonWriter::raw), responses)
                        : responses.getFirst();
        return Reply.of("application/json", json);
    }
}
