package io.doudou.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.call.HeaderList;
import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.MalformedJsonException;
import io.doudou.fault.Fault;
import io.doudou.http.Headers;
import io.doudou.http.items.ItemFormat;
import io.doudou.http.items.ItemLines;
import io.doudou.http.tool.ToolEntry;
import io.doudou.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Collects the values of a method that returns a stream. As a response, it is a stream of events: a
 * notification of progress for each value, and then the result with all of them.
 */
final class StreamedResult implements Reply.Pieces {

    private final ToolEntry tool;
    private final RpcRequest call;
    private final Headers headers;
    private final ItemLines lines;
    private final int bytesMax;
    private final List<Json> values = new ArrayList<>();
    private long bytes;

    // The server may end the response from another thread.
    private volatile @Nullable Json result;

    StreamedResult(
            ToolEntry tool, RpcRequest call, Headers headers, InputStream body, int bytesMax) {
        this.tool = tool;
        this.call = call;
        this.headers = headers;
        this.lines = new ItemLines(body, bytesMax);
        this.bytesMax = bytesMax;
    }

    /** Whether the client has asked for notifications of progress. */
    boolean isWatched() {
        var token = progressToken();
        return token instanceof Json.Text || token.isNumber();
    }

    private Json progressToken() {
        return call.params().at("_meta", "progressToken");
    }

    /** Reads all values, within the size limit, and closes the stream. */
    Json collect() {
        try {
            var found = read();
            while (found == null) {
                found = read();
            }
            return found;
        } finally {
            close();
        }
    }

    @Override
    public byte @Nullable [] next() {
        result = read();
        if (result != null) {
            return null;
        }
        var params =
                Json.object().put("progressToken", progressToken()).put("progress", values.size());
        return event(
                Json.object()
                        .put("jsonrpc", "2.0")
                        .put("method", "notifications/progress")
                        .put("params", params));
    }

    /** Reads one value, and returns null; or returns the result, at the end. */
    private @Nullable Json read() {
        try {
            var line = lines.line();
            return line == null
                    ? ToolResults.structured(tool, Json.object().put("result", values))
                    : add(line);
        } catch (Fault fault) {
            return fault.status() == 413
                    ? ToolResults.tooLarge(bytesMax)
                    : ToolResults.failure(fault);
        } catch (IOException broken) {
            return ToolResults.cutOff();
        }
    }

    private @Nullable Json add(byte[] line) throws MalformedJsonException {
        var problem = ItemFormat.problem(line);
        if (problem != null) {
            return ToolResults.failure(500, headers, problem);
        }
        bytes += line.length + 1;
        if (bytes > bytesMax) {
            return ToolResults.tooLarge(bytesMax);
        }
        values.add(ToolResults.parse(line));
        return null;
    }

    @Override
    public Reply.End end(@Nullable Fault reason) {
        var last = reason == null ? Objects.requireNonNull(result) : ToolResults.failure(reason);
        return new Reply.End(event(call.result(last)), HeaderList.of());
    }

    private static byte[] event(Json message) {
        return ("data: " + message.compact() + "\n\n").getBytes(UTF_8);
    }

    @Override
    public void close() {
        try {
            lines.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
