package io.doudou.http.once;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.call.Caller;
import io.doudou.http.FieldList;
import io.doudou.http.OnceCall;
import io.doudou.http.OnceMethod;
import io.doudou.http.Request;
import io.doudou.http.Response;

import org.junit.jupiter.api.Test;

import java.util.Map;

/** Who shares the key of a call with {@code @Once}. */
class CallOwnersTest {

    private static final Caller ADA = Caller.named("ada");

    @Test
    void twoUsersNeverShareAKey() {
        assertThat(owner(ADA))
                .isNotEqualTo(owner(Caller.named("bob")))
                .isNotEqualTo(owner(Caller.UNKNOWN));
    }

    @Test
    void namesakesOfTwoTenantsNeverShareAKey() {
        assertThat(owner(ADA.withClaims(Map.of("tenant", "a"))))
                .isNotEqualTo(owner(ADA.withClaims(Map.of("tenant", "b"))));
    }

    @Test
    void aNewTokenOfTheSameUserKeepsTheKey() {
        assertThat(owner(ADA.withRoles("admin").withClaims(Map.of("jti", "2"))))
                .isEqualTo(owner(ADA));
    }

    private static String owner(Caller caller) {
        var request =
                new Request(
                        "POST",
                        "/pay",
                        "",
                        Map.of(),
                        FieldList.of(),
                        Response.NO_BODY,
                        "127.0.0.1",
                        "http");
        var call = OnceCall.of(request, OnceMethod.of("bank POST /pay")).key("monthly-fee-2026-12");
        return caller.call(() -> CallKeys.of(call)).orElseThrow().owner();
    }
}
