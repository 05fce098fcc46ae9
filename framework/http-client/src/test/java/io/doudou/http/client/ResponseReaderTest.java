package io.doudou.http.client;

import static io.doudou.http.Codecs.INT;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.fault.Fault;
import io.doudou.fault.Malformed;
import io.doudou.fault.Problem;
import io.doudou.fault.Unknown;
import io.doudou.http.Body;
import io.doudou.http.Digits;
import io.doudou.http.EncodedMessage;
import io.doudou.http.FieldList;
import io.doudou.http.dispatch.FaultResponses;
import io.doudou.http.retry.RetryAfter;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.text.ContentDisposition;
import io.doudou.memory.Decoding;
import io.doudou.memory.DecodingBudget;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

class ResponseReaderTest {

    private static NodeResponse response(int status, String type, String body) {
        return new NodeResponse(
                "usersvc at test",
                status,
                FieldList.of("Content-Type", type),
                new NodeResponse.Whole(body.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void theFaultThatWasThrownThereIsThrownHere() {
        var thrown =
                new Fault(409, "user.taken", "The name is taken.")
                        .with("name", "ann")
                        .withProblems(List.of(new Problem("name", "must be another")));
        var sent = new FaultResponses(504).response(thrown, "/sign/up", "id-1");
        var content = new NodeResponse.Whole(((Body.Bytes) sent.body()).content());
        var received =
                new NodeResponse("usersvc", sent.status(), FieldList.of(sent.headers()), content);
        assertThatThrownBy(() -> ResponseReader.requireSuccess(received)).isEqualTo(thrown);
    }

    @Test
    void theTextOfANodeWithoutProblemDocumentsIsTheDetail() {
        var text = response(500, "text/plain", "no such book\n");
        assertThatThrownBy(() -> ResponseReader.requireSuccess(text))
                .isEqualTo(new Fault(500, "http.500", "no such book"));
        var html = response(502, "application/problem+json", "<html>");
        assertThatThrownBy(() -> ResponseReader.requireSuccess(html))
                .isEqualTo(new Fault(502, "http.502", "<html>"));
    }

    @Test
    void aTextIsReadInTheCharsetThatItsTypeNames() {
        var type = "application/json; charset=\"ISO-8859-1\"";
        var body = "{\"town\":\"Zürich\"}";
        var content = new NodeResponse.Whole(body.getBytes(StandardCharsets.ISO_8859_1));
        var refused = new NodeResponse("shop", 409, FieldList.of("Content-Type", type), content);
        assertThatThrownBy(() -> ResponseReader.requireSuccess(refused))
                .isInstanceOfSatisfying(Fault.class, it -> assertThat(it.body()).isEqualTo(body));

        var found = new NodeResponse("shop", 200, FieldList.of("Content-Type", type), content);
        var any = JsonCodec.of(JsonReader::any, JsonWriter::any);
        assertThat(ResponseReader.value(found, "Town", any)).hasToString("{town=Zürich}");
    }

    @Test
    void aRedirectIsNotFollowedAndTheMessageSaysWhatToSet() {
        var headers = FieldList.of("Location", "https://users.example/user");
        var moved =
                new NodeResponse(
                        "usersvc at test", 301, headers, new NodeResponse.Whole(new byte[0]));
        assertThatThrownBy(() -> ResponseReader.requireSuccess(moved))
                .isInstanceOf(Malformed.class)
                .hasMessage(
                        "usersvc at test answered 301 instead of a value: it redirects to"
                                + " https://users.example/user. Calls follow no redirects; set the"
                                + " address of the service to the one that this leads to");
    }

    @Test
    void jsonThatDoesNotFitIsMalformed() {
        for (var wrong : List.of("", "null", "\"7\"", "7 8", "99999999999", "{", "<html>")) {
            var response = response(200, "text/html", wrong);
            assertThatThrownBy(() -> ResponseReader.value(response, "Get", INT))
                    .as(wrong)
                    .isInstanceOf(Malformed.class)
                    .hasMessageContaining("Get of usersvc at test");
        }
        assertThat(ResponseReader.value(response(200, "application/json", "7"), "Get", INT))
                .isEqualTo(7);
    }

    @Test
    void anItemWithTooManyValuesForTheMemoryIsMalformed() {
        var budget = new DecodingBudget(1 << 20, Duration.ZERO);
        var response = response(200, "application/x-ndjson", "[" + "{},".repeat(50_000) + "{}]");
        var any = JsonCodec.<Object>of(in -> in.any(), (out, value) -> out.any(value));
        try (var items = ResponseReader.items(response, "Watch", any, 1 << 20)) {
            assertThatThrownBy(() -> Decoding.within(budget, items::next))
                    .isInstanceOf(Malformed.class)
                    .hasMessageContainingAll("Watch of usersvc at test", "too many values");
        }
    }

    @Test
    void aCallerWithoutFreeMemoryDoesNotReportItsNodeAsBusy() {
        assertThatThrownBy(() ->
                        ResponseReader.charged(
                                "Get",
                                () -> {
                                    throw DecodingBudget.busy();
                                }))
                .isInstanceOf(Unknown.class);
    }

    /** Reads a response with this message. */
    private static double number(Digits digits, String message) {
        var bytes = message.getBytes(StandardCharsets.US_ASCII);
        var content = new NodeResponse.Encoded(new EncodedMessage(digits.encoding(), bytes));
        var response = response(200, "application/protobuf", "").with(content);
        return ResponseReader.value(response, "Get", Digits.NUMBER);
    }

    @Test
    void aResponseInAnotherEncodingIsReadAsItIs() {
        var digits = new Digits();
        assertThat(number(digits, "#2.5")).isEqualTo(2.5);
        assertThat(digits.jsonConversions()).isEmpty();
    }

    @Test
    void aMessageThatMakesNoSenseOrDoesNotFitIsMalformed() {
        assertThatThrownBy(() -> number(new Digits(), "7"))
                .isInstanceOf(Malformed.class)
                .hasMessage("Get of usersvc at test: the message is no number");
        assertThatThrownBy(() -> number(new Digits(), "#true"))
                .isInstanceOf(Malformed.class)
                .hasMessageStartingWith(
                        "Get of usersvc at test: the response does not match the expected type:"
                                + " answer ");
    }

    @Test
    void aFileNameIsReducedToItsLastSegment() {
        assertThat(ContentDisposition.fileName("attachment; filename=\"../../etc/passwd\""))
                .isEqualTo("passwd");
        assertThat(ContentDisposition.fileName("attachment; filename=\"a\\\"b.txt\""))
                .isEqualTo("a\"b.txt");
        assertThat(ContentDisposition.fileName("attachment; filename=plain.txt; size=3"))
                .isEqualTo("plain.txt");
        assertThat(
                        ContentDisposition.fileName(
                                "attachment; filename=\"_\"; filename*=UTF-8''%C3%BC%2F%2E%2E"))
                .isEqualTo("file");
        assertThat(ContentDisposition.fileName("attachment; filename*=UTF-8''%C3%BC.txt"))
                .isEqualTo("ü.txt");
        assertThat(ContentDisposition.fileName("inline")).isEqualTo("file");
    }

    @Test
    void retryAfterIsSecondsOrADate() {
        var now = Instant.parse("2026-11-22T09:30:00Z");
        assertThat(RetryAfter.of(FieldList.of("Retry-After", "120"), now))
                .contains(Duration.ofMinutes(2));
        assertThat(RetryAfter.of(FieldList.of("Retry-After", "Sun, 22 Nov 2026 09:30:05 GMT"), now))
                .contains(Duration.ofSeconds(5));
        assertThat(RetryAfter.of(FieldList.of("Retry-After", "soon"), now)).isEmpty();
        assertThat(RetryAfter.of(FieldList.of(), now)).isEmpty();
    }
}
