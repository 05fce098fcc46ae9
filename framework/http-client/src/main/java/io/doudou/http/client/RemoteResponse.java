package io.doudou.http.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.fault.Malformed;
import io.doudou.fault.Problems;
import io.doudou.http.Expected;
import io.doudou.http.Outgoing;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.text.MediaParameters;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the result of a third-party service. Frameworks describe a string or bytes as JSON and then
 * send them raw, under any media type. So a body has up to two readings, each of which is JSON for
 * the result's codec: the body itself, and the body as a JSON string. The first that fits is used.
 */
final class RemoteResponse {

    private static final byte[] NULL = "null".getBytes(UTF_8);
    private static final Pattern JSON = Pattern.compile(".*[/+]json");
    private static final Pattern TEXT =
            Pattern.compile("text/.*|.*(xml|yaml|csv|javascript|json.*)");
    private static final Pattern VENDOR_JSON = Pattern.compile("application/vnd\\..*\\+json");

    private final Outgoing request;
    private final Expected expected;
    private final NodeResponse response;

    /** The media type without parameters; empty if the response names none. */
    private final String type;

    RemoteResponse(Outgoing request, Expected expected, NodeResponse response) {
        this.request = request;
        this.expected = expected;
        this.response = response;
        this.type = MediaParameters.type(response.header("Content-Type").orElse(""));
    }

    /** Whether the call has asked for the media type of the response by name. */
    boolean isOfAcceptedType() {
        return acceptedTypes().anyMatch(type::equals);
    }

    private Stream<String> acceptedTypes() {
        return Arrays.stream(expected.accepted().split(","))
                .map(MediaParameters::type)
                .filter(each -> !each.isEmpty());
    }

    /**
     * The result.
     *
     * @throws Malformed if no reading fits
     */
    <T extends @Nullable Object> T value(JsonCodec<T> codec) {
        if (expected.kind() == Expected.Kind.LOCATION) {
            boolean isRedirect = Redirects.isRedirect(response);
            return read(isRedirect ? quoted(Redirects.location(request, response)) : NULL, codec);
        }
        checkVersion();
        var readings = expected.statuses().isEmpty() ? readings(expected.kind()) : byStatus();
        try {
            return read(readings.getFirst().get(), codec);
        } catch (Malformed failure) {
            if (expected.kind() == Expected.Kind.ANY && !isJson() && !isText()) {
                return bytesAsResult();
            }
            try {
                if (readings.size() > 1) {
                    return read(readings.getLast().get(), codec);
                }
            } catch (Malformed second) {
                failure.addSuppressed(second);
            }
            throw failure;
        }
    }

    /** Another version would be read without an error, but with its members missing. */
    private void checkVersion() {
        boolean isOtherVersion =
                VENDOR_JSON.matcher(type).matches()
                        && acceptedTypes().anyMatch(VENDOR_JSON.asMatchPredicate())
                        && !isOfAcceptedType();
        if (isOtherVersion) {
            throw new Malformed(
                    "%s: the response is %s instead of %s; if both have the same members, add it to"
                                    .formatted(label(), type, expected.accepted())
                            + " the method's @Accept");
        }
    }

    private List<Supplier<byte[]>> readings(Expected.Kind kind) {
        Supplier<byte[]> json = () -> isEmpty() ? NULL : ResponseReader.json(response);
        Supplier<byte[]> text = () -> quoted(ResponseReader.text(response));
        Supplier<byte[]> bytes = () -> quoted(Base64.getEncoder().encodeToString(body()));
        boolean isRaw =
                !isEmpty()
                        && !isJson()
                        && (expected.accepted().equals("*/*") || type.equals("text/csv"));
        return switch (kind) {
            case VALUE, LOCATION -> List.of(json);
            case TEXT ->
                    isRaw ? List.of(text) : hasNoContent() ? List.of(json) : List.of(json, text);
            case BYTES -> isRaw ? List.of(bytes) : List.of(json, bytes);
            case ANY ->
                    isJson() || !isText()
                            ? List.of(json)
                            : isRaw ? List.of(text) : List.of(json, text);
        };
    }

    /** The readings as objects with the status, and with the body in the member for that status. */
    private List<Supplier<byte[]>> byStatus() {
        var status = String.valueOf(response.status());
        var member = expected.statuses().containsKey(status) ? status : "2XX";
        var kind = expected.statuses().get(member);
        if (isEmpty()) {
            return List.of(() -> withStatus(status, NULL));
        }
        if (kind == null) {
            throw new Malformed(
                    "%s: the result has no component for the body of a %s; add one with @JsonName(\"%2$s\")"
                            .formatted(label(), status));
        }
        return readings(kind).stream()
                .<Supplier<byte[]>>map(each -> () -> withStatus(member, each.get()))
                .toList();
    }

    private byte[] withStatus(String member, byte[] json) {
        var begin = "{\"status\":%s,\"%s\":".formatted(response.status(), member).getBytes(UTF_8);
        var whole = Arrays.copyOf(begin, begin.length + json.length + 1);
        System.arraycopy(json, 0, whole, begin.length, json.length);
        whole[whole.length - 1] = '}';
        return whole;
    }

    private <T extends @Nullable Object> T read(byte[] json, JsonCodec<T> codec) {
        var problems = new Problems();
        T value;
        try {
            value = JsonReader.readAnswer(json, codec, problems);
        } catch (Malformed broken) {
            throw new Malformed(label() + ": " + broken.getMessage() + advice(), broken);
        }
        if (problems.count() > 0) {
            var what = ResponseReader.describe(problems);
            throw new Malformed(
                    label()
                            + ": the response does not match the expected type: "
                            + what
                            + advice());
        }
        return value;
    }

    private String advice() {
        if (expected.kind() == Expected.Kind.LOCATION) {
            return ". It is a " + response.status() + " instead of a redirect";
        }
        if (isEmpty()) {
            return ". It is a %s without a body: declare the result @Nullable to get null"
                    .formatted(response.status());
        }
        if (ResponseReader.isStream(type)) {
            return ". It is a stream (%s): call a method that returns a Source".formatted(type);
        }
        return isJson()
                ? ""
                : (". It is %s: to get it as it is, declare the result as String or byte[] with"
                                + " @Content(\"%1$s\")")
                        .formatted(type);
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // The result is an Object.
    private <T extends @Nullable Object> T bytesAsResult() {
        return (T) body();
    }

    private static byte[] quoted(String text) {
        return JsonWriter.write((JsonWriter out, String value) -> out.value(value), text);
    }

    private boolean isJson() {
        return type.isEmpty() || JSON.matcher(type).matches();
    }

    private boolean isText() {
        return TEXT.matcher(type).matches();
    }

    private boolean hasNoContent() {
        return response.status() == 204 || response.status() == ResponseReader.NOT_MODIFIED;
    }

    private boolean isEmpty() {
        return body().length == 0;
    }

    private byte[] body() {
        return ResponseReader.bytes(response);
    }

    private String label() {
        return request.name() + " of " + response.node();
    }
}
