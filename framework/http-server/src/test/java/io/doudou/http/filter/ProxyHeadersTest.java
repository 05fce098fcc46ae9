package io.doudou.http.filter;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.http.FieldList;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.text.AddressRanges;
import io.doudou.system.SystemOptions;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;
import java.util.Optional;

class ProxyHeadersTest {

    @ParameterizedTest
    @CsvSource({"key, key, 192.0.2.7", "key, other, 10.0.0.1", "'', '', 10.0.0.1"})
    void theGatewayIsKnownByItsKey(String own, String sent, String client) {
        var headers =
                FieldList.of("X-Forwarded-For", "192.0.2.7", SystemOptions.GATEWAY_HEADER, sent);
        var request =
                new Request(
                        "GET", "/", "", Map.of(), headers, Response.NO_BODY, "10.0.0.1", "http");

        var restored = new ProxyHeaders(AddressRanges.of(""), own).restored(request);

        assertThat(restored.remoteAddress()).isEqualTo(client);
        assertThat(restored.headers().first(SystemOptions.GATEWAY_HEADER))
                .isNotEqualTo(Optional.of("key"));
    }

    @Test
    void aPrefixMayHaveThousandsOfSegments() throws Exception {
        var prefix = "/a".repeat(30_000);
        var headers = FieldList.of("X-Forwarded-Prefix", prefix);
        var request =
                new Request(
                        "GET", "/", "", Map.of(), headers, Response.NO_BODY, "127.0.0.1", "http");

        var response =
                new ProxyHeaders(AddressRanges.of("127.0.0.1"), "")
                        .filter(request, sent -> Response.of(301).with("Location", sent.prefix()));

        assertThat(response.headers().first("Location")).contains(prefix);
    }
}
