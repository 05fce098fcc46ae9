package io.doudou.management.recording;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Asks other nodes to keep their part of a failed or slow trace. The request travels with the next
 * call to that node, so it costs no message: the more calls push the part out, the sooner it comes.
 * Thread-safe.
 *
 * <p>Each request is a full stop, the lower half of the trace id, and the group of the trace.
 */
final class KeepRequests {

    private static final int CHARS = 33;
    private static final int REQUESTS_MAX = 8;
    private static final int NODES_MAX = 256;

    private final Map<String, String> waiting = new ConcurrentHashMap<>();

    /** A request to keep a trace. */
    record Request(long traceLow, long group) {}

    void add(String address, Request request) {
        if (waiting.size() >= NODES_MAX) {
            // Most are for nodes that have left.
            waiting.clear();
        }
        waiting.merge(
                address,
                "." + TraceHeader.traceId(request.traceLow(), request.group()),
                (earlier, text) ->
                        earlier.length() >= REQUESTS_MAX * CHARS || earlier.contains(text)
                                ? earlier
                                : earlier + text);
    }

    /** Removes the requests for a node, and returns their text. */
    String take(String address) {
        return waiting.isEmpty() ? "" : Objects.requireNonNullElse(waiting.remove(address), "");
    }

    static List<Request> parse(String text) {
        var requests = new ArrayList<Request>();
        int end = Math.min(text.length(), REQUESTS_MAX * CHARS);
        for (int at = 0; at + CHARS <= end; at += CHARS) {
            if (text.charAt(at) == '.' && TraceHeader.isHex(text, at + 1, at + CHARS)) {
                requests.add(
                        new Request(
                                TraceHeader.number(text, at + 1),
                                TraceHeader.number(text, at + 17)));
            }
        }
        return requests;
    }
}
