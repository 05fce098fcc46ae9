package io.doudou.protobuf;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.fault.Fault;
import io.doudou.fault.Problem;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/** Errors are the same bytes as those of go-micro. */
class MicroErrorTest {

    @ParameterizedTest
    @CsvSource({
        "400, Bad Request",
        "401, Unauthorized",
        "403, Forbidden",
        "404, Not Found",
        "408, Request Timeout",
        "500, Internal Server Error",
        "799, ''"
    })
    void theTextHasFourKeysInTheirOrder(int code, String status) {
        assertThat(new MicroError("go.micro.client", code, "no").json())
                .isEqualTo(
                        "{\"id\":\"go.micro.client\",\"code\":%d,\"detail\":\"no\",\"status\":\"%s\"}"
                                .formatted(code, status));
    }

    @Test
    void charactersAreEscapedAsInGo() {
        assertThat(new MicroError("a", 400, "<b> & \u2028\u2029 \" ü").json())
                .contains("\"\\u003cb\\u003e \\u0026 \\u2028\\u2029 \\\" ü\"");
    }

    @Test
    void theProblemsOfAFaultFollowItsDetail() {
        var fault =
                Fault.invalid(
                        List.of(
                                new Problem("name", "is required"),
                                new Problem("age", "must be at least 1")));
        assertThat(MicroError.of("greeter", fault).detail())
                .isEqualTo("The request is not valid. name is required; age must be at least 1");
    }

    @Test
    void aMemberOfAnotherTypeDoesNotHideTheOthers() {
        assertThat(MicroError.parse("{\"id\":{\"code\":401},\"code\":404,\"detail\":\"gone\"}"))
                .isEqualTo(new MicroError("", 404, "gone"));
    }

    @Test
    void errorsRoundTripAndZeroFieldsMayBeOmitted() {
        var error = new MicroError("greeter", 409, "taken <ü>");
        assertThat(MicroError.parse(error.json())).isEqualTo(error);
        assertThat(
                        MicroError.parse(
                                "{\"code\":403,\"detail\":\"x\",\"status\":\"Forbidden\",\"more\":[{}]}"))
                .isEqualTo(new MicroError("", 403, "x"));
    }

    @ParameterizedTest
    @CsvSource({"rpc: can't find service X", "''", "[1]", "{\"code\":", "null", "{\"code\":4}x"})
    void textThatIsNotJsonBecomesTheDetail(String text) {
        var parsed = MicroError.parse(text);
        assertThat(parsed.code()).isIn(0, 4);
        assertThat(parsed.fault().status()).isEqualTo(500);
        if (!text.contains("4")) {
            assertThat(parsed.detail()).isEqualTo(text);
        }
    }

    @Test
    void aCodeThatIsNotAnErrorStatusBecomes500() {
        assertThat(new MicroError("a", 200, "odd").fault())
                .isEqualTo(new Fault(500, "http.500", "odd").with("id", "a"));
        assertThat(new MicroError("", 404, "gone").fault())
                .isEqualTo(new Fault(404, "http.404", "gone"));
    }
}
