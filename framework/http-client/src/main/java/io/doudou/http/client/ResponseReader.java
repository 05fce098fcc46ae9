package io.doudou.http.client;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonReader;
import io.doudou.fault.Fault;
import io.doudou.fault.Malformed;
import io.doudou.fault.Problem;
import io.doudou.fault.Problems;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unknown;
import io.doudou.http.EncodedMessage;
import io.doudou.http.ErrorForm;
import io.doudou.http.MediaType;
import io.doudou.http.items.EventLines;
import io.doudou.http.items.ItemLines;
import io.doudou.http.items.ItemSource;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.span.SpanStream;
import io.doudou.http.text.ContentCharset;
import io.doudou.http.text.ContentDisposition;
import io.doudou.http.text.HeaderNames;
import io.doudou.http.text.RemoteScope;
import io.doudou.memory.Decoding;
import io.doudou.memory.DecodingBudget;
import io.doudou.protocol.ProblemReader;
import io.doudou.protocol.Value;
import io.doudou.service.Download;
import io.doudou.service.Reply;
import io.doudou.stream.Source;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Turns a node's response into a value, a file, or the exception for its failure. */
final class ResponseReader {

    /** Characters of an error text in an unknown format that are kept in a message. */
    static final int TEXT_LENGTH_MAX = 1000;

    static final int NOT_MODIFIED = 304;

    /** The JSON of a response without a body, where the value is optional. */
    private static final byte[] NULL = {'n', 'u', 'l', 'l'};

    /** The format in which the called service reports failures; unbound: problem documents. */
    static final ScopedValue<ErrorForm<?>> ERRORS = ScopedValue.newInstance();

    private static final String EVENTS_TYPE = "text/event-stream";

    /** The media types in use for NDJSON; only the first is registered. */
    private static final Pattern LINES =
            Pattern.compile(
                    "application/(x-ndjson|ndjson|x-jsonl|jsonl|jsonlines|x-json-stream|stream\\+json)",
                    Pattern.CASE_INSENSITIVE);

    private ResponseReader() {}

    /**
     * Returns the response if it is successful, or if it is a third party's redirect or 304.
     *
     * @throws Fault when the node refused: the fault that its handler threw
     * @throws Malformed when the status is not valid for a call, or the response is too large
     * @throws Unknown when the response broke off
     */
    static NodeResponse requireSuccess(NodeResponse response) {
        if (response.content() instanceof NodeResponse.Cut cut) {
            throw cut.failure();
        }
        if (response.content() instanceof NodeResponse.Refused refused) {
            throw refused.fault();
        }
        if (response.status() >= 200 && response.status() < 300) {
            return response;
        }
        if (RemoteScope.isActive()
                && (response.status() == NOT_MODIFIED || Redirects.isRedirect(response))) {
            return response;
        }
        throw failure(response);
    }

    /** The value of a successful response. */
    static <T extends @Nullable Object> T value(
            NodeResponse response, String name, JsonCodec<T> codec) {
        var problems = new Problems();
        try {
            var value = value(response, codec, problems);
            if (problems.count() == 0) {
                return value;
            }
        } catch (Malformed broken) {
            throw new Malformed(
                    name + " of " + response.node() + ": " + broken.getMessage(), broken);
        }
        throw new Malformed(
                name
                        + " of "
                        + response.node()
                        + ": the response does not match the expected type: "
                        + describe(problems));
    }

    /**
     * Decodes within the memory budget. Its refusals must not look like those of the node, which
     * has processed the call.
     */
    static <T extends @Nullable Object> T charged(
            String label, ScopedValue.CallableOp<T, RuntimeException> read) {
        try {
            return Decoding.chargedBriefly(read);
        } catch (Fault fault) {
            var message = label + ": the response cannot be read. " + fault.detail();
            if (fault.equals(DecodingBudget.tooLarge())) {
                throw new Malformed(message);
            }
            throw fault.equals(DecodingBudget.busy()) ? new Unknown(message) : fault;
        }
    }

    /** A value with the status and the headers of its response. */
    static <T extends @Nullable Object> Reply<T> reply(NodeResponse response, T value) {
        requireContent(response);
        var headers = new ArrayList<Reply.Header>();
        for (var name : response.headers().names()) {
            response.headers().all(name).forEach(text -> headers.add(new Reply.Header(name, text)));
        }
        var ofRpc = response.headers().get(HeaderNames.REPLY_STATUS);
        int status =
                ofRpc != null && ofRpc.matches("2\\d\\d")
                        ? Integer.parseInt(ofRpc)
                        : response.status();
        return new Reply<>(status, headers, value);
    }

    /** Refuses a 304, where the result cannot express it. */
    private static void requireContent(NodeResponse response) {
        if (response.status() >= 300) {
            throw failure(response);
        }
    }

    private static <T extends @Nullable Object> T value(
            NodeResponse response, JsonCodec<T> codec, Problems problems) {
        if (response.status() == 204) {
            return JsonReader.readAnswer(NULL, codec, problems);
        }
        return response.content() instanceof NodeResponse.Encoded encoded
                ? encoded.message().readAnswer(codec, problems)
                : JsonReader.readAnswer(json(response), codec, problems);
    }

    /** The stream of values of a successful response. */
    static <T> Source<T> items(
            NodeResponse response, String name, JsonCodec<T> codec, int itemBytesMax) {
        return items(response, name, codec, itemBytesMax, false, fault -> fault);
    }

    /**
     * The same for a service that may send lines of JSON under another media type.
     *
     * @param isKnownType whether the response's type is a stream even if its name does not say so
     * @param origin marks a fault that ends the stream
     */
    static <T> Source<T> items(
            NodeResponse response,
            String name,
            JsonCodec<T> codec,
            int itemBytesMax,
            boolean isKnownType,
            UnaryOperator<Fault> origin) {
        requireContent(response);
        var label = name + " of " + response.node();
        var type = response.header("Content-Type").orElse("nothing");
        if (!isKnownType && !isStream(type)) {
            close(response);
            throw new Malformed(label + ": the response is not a stream of values but " + type);
        }
        var stream = stream(response);
        boolean isEvents = type.startsWith(EVENTS_TYPE);
        var lines =
                isEvents
                        ? new EventLines(
                                label,
                                stream,
                                itemBytesMax,
                                json -> charged(label, () -> fits(json, codec)))
                        : stream;
        return new ItemSource<>(
                label,
                new ItemLines(lines, itemBytesMax),
                (value, index) ->
                        Decoding.isSmall(length(value))
                                ? item(value, label, index, codec)
                                : charged(label, () -> item(value, label, index, codec)),
                problem ->
                        reported(
                                origin.apply(
                                        isEvents
                                                ? eventFault(problem)
                                                : ProblemReader.fault(problem)),
                                stream));
    }

    private static boolean fits(byte[] json, JsonCodec<?> codec) {
        var problems = new Problems();
        try {
            return JsonReader.readAnswer(json, codec, problems) != null && problems.count() == 0;
        } catch (Malformed notJson) {
            return false;
        }
    }

    /** The fault of an {@code error} event; data that is not a problem document is the detail. */
    private static Fault eventFault(byte[] data) {
        var text = new String(data, StandardCharsets.UTF_8).replace('\r', '\n');
        var read = ProblemReader.fault(data);
        if (!read.detail().isEmpty() || !read.problems().isEmpty()) {
            return read.withBody(text);
        }
        var fault = new Fault(read.status(), read.code(), shortened(text));
        for (var attribute : read.attributes().entrySet()) {
            fault = fault.with(attribute.getKey(), attribute.getValue());
        }
        return fault.withBody(text);
    }

    static boolean isStream(String type) {
        return LINES.matcher(type).lookingAt() || type.startsWith(EVENTS_TYPE);
    }

    /** Reports the fault to the span of the call, too. */
    private static Fault reported(Fault fault, InputStream stream) {
        if (stream instanceof SpanStream recorded) {
            recorded.failed(fault);
        }
        return fault;
    }

    private static void close(NodeResponse response) {
        try {
            stream(response).close();
        } catch (IOException alreadyBroken) {
            // The rest is not needed.
        }
    }

    private static int length(Value value) {
        return (value instanceof Value.Encoded message ? message.bytes() : value.json()).length;
    }

    private static <T> T item(Value received, String label, long index, JsonCodec<T> codec) {
        var problems = new Problems();
        var value = decode(received, label, codec, problems);
        if (problems.count() > 0 || value == null) {
            throw new Malformed(label + ": item " + index + " does not fit: " + describe(problems));
        }
        return value;
    }

    private static <T> T decode(Value value, String label, JsonCodec<T> codec, Problems problems) {
        try {
            return value instanceof Value.Encoded message
                    ? EncodedMessage.of(message).readAnswer(codec, problems)
                    : JsonReader.readAnswer(value.json(), codec, problems);
        } catch (Malformed broken) {
            throw new Malformed(label + ": " + broken.getMessage(), broken);
        }
    }

    static String describe(Problems problems) {
        return problems.list().stream().map(Problem::sentence).collect(Collectors.joining("; "));
    }

    /** The file of a successful response. */
    static Download file(NodeResponse response) {
        requireContent(response);
        var name =
                response.header("Content-Disposition")
                        .map(ContentDisposition::fileName)
                        .orElse("file");
        var type = response.header("Content-Type").orElse(MediaType.OCTETS.text());
        return new Download(name, type, size(response), stream(response));
    }

    private static InputStream stream(NodeResponse response) {
        return switch (response.content()) {
            case NodeResponse.Flow flow -> flow.stream();
            case NodeResponse.Content _ -> new ByteArrayInputStream(bytes(response));
        };
    }

    private static OptionalLong size(NodeResponse response) {
        var isCompressed = response.header("Content-Encoding").isPresent();
        var length = response.header("Content-Length").orElse("");
        return isCompressed || length.isEmpty() || length.length() > 18
                ? OptionalLong.empty()
                : OptionalLong.of(Long.parseLong(length));
    }

    static byte[] bytes(NodeResponse response) {
        return switch (response.content()) {
            case NodeResponse.Whole whole -> whole.bytes();
            case NodeResponse.Encoded encoded -> encoded.message().bytes();
            case NodeResponse.Cut cut -> throw cut.failure();
            case NodeResponse.Refused refused -> throw refused.fault();
            case NodeResponse.Flow flow ->
                    throw new IllegalStateException("a file is not read as a value");
        };
    }

    /** The body in UTF-8, as JSON should be sent. */
    static byte[] json(NodeResponse response) {
        return charset(response).equals(StandardCharsets.UTF_8)
                ? bytes(response)
                : text(response).getBytes(StandardCharsets.UTF_8);
    }

    static String text(NodeResponse response) {
        return new String(bytes(response), charset(response));
    }

    private static Charset charset(NodeResponse response) {
        return ContentCharset.of(response.header("Content-Type"));
    }

    private static ServiceException failure(NodeResponse response) {
        var status = response.status();
        if (status < 400 || status > 599) {
            var message = response.node() + " answered " + status + " instead of a value";
            return new Malformed(
                    response.header("Location")
                            .map(to -> message + redirectHint(to))
                            .orElse(message));
        }
        return charged(
                        response.node() + " answered " + status,
                        () -> fault(response, json(response)))
                .withBody(text(response));
    }

    private static Fault fault(NodeResponse response, byte[] body) {
        var type = response.header("Content-Type").orElse("");
        if (type.startsWith("application/problem+json")) {
            return ProblemReader.fault(response.status(), body)
                    .orElseGet(() -> plainFault(response));
        }
        return ERRORS.isBound()
                ? ERRORS.get().read(response.status(), body).orElseGet(() -> plainFault(response))
                : plainFault(response);
    }

    private static String redirectHint(String to) {
        return ": it redirects to %s. Calls follow no redirects; set the address of the service to the"
                        .formatted(to)
                + " one that this leads to";
    }

    /** A fault without a problem document, as from go-doudou: the text is the detail. */
    private static Fault plainFault(NodeResponse response) {
        var detail = shortened(text(response).strip());
        return new Fault(response.status(), "http." + response.status(), detail);
    }

    private static String shortened(String text) {
        return text.length() > TEXT_LENGTH_MAX ? text.substring(0, TEXT_LENGTH_MAX) : text;
    }
}
