package io.doudou.protobuf;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonToken;

import io.doudou.codec.JsonWriter;
import io.doudou.fault.Fault;
import io.doudou.fault.Problem;
import io.doudou.protocol.ProblemReader;
import io.doudou.protocol.StatusPhrase;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;

/**
 * An error as go-micro writes it: JSON with the members id, code, detail and status in this order.
 *
 * @param id the name of the service that reports it
 * @param code usually an HTTP status; 0 when the text was not in this format
 * @param detail a human-readable sentence
 */
public record MicroError(String id, int code, String detail) {

    private static final JsonFactory FACTORY = new JsonFactory();
    private static final int REQUEST_TIMEOUT = 408;
    private static final int GATEWAY_TIMEOUT = 504;

    /** Converts the fault of a service. */
    public static MicroError of(String service, Fault fault) {
        var detail =
                fault.problems().isEmpty()
                        ? fault.detail()
                        : fault.problems().stream()
                                .map(MicroError::text)
                                .collect(Collectors.joining("; ", fault.detail() + " ", ""));
        return new MicroError(service, code(fault), detail);
    }

    /** go-micro recognizes only one code as a timeout. */
    private static int code(Fault fault) {
        return fault.status() == GATEWAY_TIMEOUT ? REQUEST_TIMEOUT : fault.status();
    }

    private static String text(Problem problem) {
        return problem.name() + " " + problem.detail();
    }

    /** Parses an error; text in another format becomes the detail of an error with code 0. */
    public static MicroError parse(String text) {
        try (var in = FACTORY.createParser(text)) {
            return in.nextToken() == JsonToken.START_OBJECT
                    ? members(in)
                    : new MicroError("", 0, text);
        } catch (IOException noJson) {
            return new MicroError("", 0, text);
        }
    }

    private static MicroError members(com.fasterxml.jackson.core.JsonParser in) throws IOException {
        var id = "";
        var code = 0;
        var detail = "";
        while (in.nextToken() == JsonToken.FIELD_NAME) {
            var name = in.currentName();
            in.nextToken();
            switch (name.toLowerCase(java.util.Locale.ROOT)) {
                case "id" -> id = in.getValueAsString("");
                case "code" -> code = in.getValueAsInt();
                case "detail" -> detail = in.getValueAsString("");
                default -> {}
            }
            in.skipChildren();
        }
        return new MicroError(id, code, detail);
    }

    /** Converts this to a fault; a code that is not an HTTP error status becomes 500. */
    public Fault fault() {
        var status = code >= 400 && code <= 599 ? code : 500;
        var fault = new Fault(status, "http." + status, detail);
        return id.isEmpty() ? fault : fault.with("id", id);
    }

    /**
     * Converts this to a fault, preferring the complete one that nodes of this framework also send.
     *
     * @param problem the body of the response
     */
    public Fault fault(byte[] problem) {
        return problem.length == 0 ? fault() : ProblemReader.fault(problem, fault());
    }

    /** The JSON, as Go's encoder escapes it. */
    public String json() {
        var json = new String(JsonWriter.write(MicroError::write, this), StandardCharsets.UTF_8);
        return json.replace("<", "\\u003c")
                .replace(">", "\\u003e")
                .replace("&", "\\u0026")
                .replace("\u2028", "\\u2028")
                .replace("\u2029", "\\u2029");
    }

    private static void write(JsonWriter out, MicroError error) {
        out.beginObject();
        out.name("id");
        out.value(error.id);
        out.name("code");
        out.value((long) error.code);
        out.name("detail");
        out.value(error.detail);
        out.name("status");
        out.value(error.reason());
        out.endObject();
    }

    /** The reason phrase for its code; empty if unknown. */
    public String reason() {
        return StatusPhrase.of(code);
    }
}
