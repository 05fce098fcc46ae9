package io.doudou.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.doudou.fault.Fault;
import io.doudou.http.Access;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

@Tag("thorough")
class PasswordsTest {

    private static final String PASSWORD = "p\u00e4ssword";

    /** Made by Spring Security 7.0. */
    private static final String BCRYPT =
            "$2a$04$Ell.i2UmvgWuH/fUph36o.IM4PT/lZ5q5CUg/0epotSoucLEHmipC";

    private static final String BCRYPT_OF_72_X =
            "$2b$04$ZkgqJ3QjP9t.LukgB.64t.zJzTqv5Ou5Z79ym1jAqXEKNesFxj.Se";

    /** Made by the reference implementation of Argon2. */
    private static final String ARGON2 =
            "$argon2id$v=19$m=64,t=3,p=2$YzCd6EF3mx6FPoASe7qr5A$2IzYTsOj6a1gt5Usz55dx2cBERwq3CIu+5Z4rcaG5nY";

    private static final long GIBIBYTE = 1L << 30;
    private static final int RUN = HashFunction.CURRENT.kibibytes();

    private final ManualTicker ticker = new ManualTicker();
    private final HashBudget budget = new HashBudget(2, GIBIBYTE, Duration.ZERO);
    private final Passwords passwords = new Passwords(ticker, budget, new SecureRandom());

    private String check(String password, Optional<String> hash) {
        return outcome(() -> passwords.check("ada", password, hash));
    }

    private static String outcome(Runnable work) {
        try {
            work.run();
            return "ok";
        } catch (Fault refused) {
            return refused.code();
        }
    }

    @Test
    void aHashHasItsCostsAndASaltAndMatchesOnlyItsPassword() {
        var hash = passwords.hash(PASSWORD);

        assertThat(hash)
                .startsWith("$argon2id$v=19$m=19456,t=2,p=1$")
                .isNotEqualTo(passwords.hash(PASSWORD));
        assertThat(check(PASSWORD, Optional.of(hash))).isEqualTo("ok");
        assertThat(check("password", Optional.of(hash))).isEqualTo("login.wrong");
        assertThat(check(PASSWORD, Optional.empty())).isEqualTo("login.wrong");
        assertThat(passwords.isOutdated(hash)).isFalse();
    }

    @Test
    void hashesOfOtherProgramsAreReadAndCheapOnesAreOutdated() {
        var ofSpring = "{argon2@SpringSecurity_v5_8}" + ARGON2;
        for (var hash : List.of(BCRYPT, "{bcrypt}" + BCRYPT, ARGON2, ofSpring)) {
            assertThat(check(PASSWORD, Optional.of(hash))).as(hash).isEqualTo("ok");
            assertThat(HashFunction.of(hash).matches("", hash)).as(hash).isFalse();
            assertThat(passwords.isOutdated(hash)).as(hash).isTrue();
        }
        assertThat(check("x".repeat(100), Optional.of(BCRYPT_OF_72_X))).isEqualTo("ok");
    }

    @Test
    void unknownAndExcessiveHashesAreRefusedWithoutBeingQuoted() {
        for (var hash :
                List.of(
                        "",
                        "{noop}" + PASSWORD,
                        BCRYPT.substring(0, 50),
                        BCRYPT.replace("$04$", "$31$"),
                        ARGON2.replace("m=64", "m=99999999"),
                        ARGON2.replace("t=3", "t=9999"))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> check(PASSWORD, Optional.of(hash)))
                    .withMessageStartingWith("the stored password hash")
                    .withMessageNotContainingAny(PASSWORD, "Ell.", "YzCd");
        }
    }

    @Test
    void anUnknownUserCostsTheSameHashesAsEachWrongPassword() {
        var decoys = new Decoys();
        var bcrypt = HashFunction.of(BCRYPT);

        assertThat(decoys.beside(Optional.empty())).containsExactly(HashFunction.CURRENT);
        assertThat(decoys.beside(Optional.of(bcrypt))).containsExactly(HashFunction.CURRENT);
        assertThat(decoys.beside(Optional.of(HashFunction.CURRENT))).containsExactly(bcrypt);
        assertThat(decoys.beside(Optional.empty())).containsExactly(HashFunction.CURRENT, bcrypt);
    }

    @Test
    void aGuesserWaitsWithoutCostingAHash() {
        for (int i = 0; i < 10; i++) {
            assertThat(check("guess", Optional.of(BCRYPT))).isEqualTo("login.wrong");
        }

        assertThat(budget.run(RUN, () -> check(PASSWORD, Optional.of(BCRYPT))))
                .isEqualTo("login.throttled");
        ticker.advance(Duration.ofMinutes(1));
        assertThat(check(PASSWORD, Optional.of(BCRYPT))).isEqualTo("ok");
    }

    @Test
    void hashingStaysWithinItsShareOfHeapAndProcessors() {
        assertThat(runsAtOnce(new HashBudget(64, 160L << 20, Duration.ZERO), RUN, 10)).isEqualTo(2);
        assertThat(runsAtOnce(new HashBudget(8, GIBIBYTE, Duration.ZERO), 4, 10)).isEqualTo(4);
        assertThat(runsAtOnce(new HashBudget(8, GIBIBYTE, Duration.ZERO), 9 * RUN, 10)).isOne();
        assertThat(budget.run(RUN, () -> check(PASSWORD, Optional.empty())))
                .isEqualTo("server.busy");
        assertThat(budget.run(RUN, () -> outcome(() -> passwords.hash(PASSWORD))))
                .isEqualTo("server.busy");
    }

    private static int runsAtOnce(HashBudget budget, int kibibytes, int max) {
        try {
            return max == 0
                    ? 0
                    : budget.run(kibibytes, () -> 1 + runsAtOnce(budget, kibibytes, max - 1));
        } catch (Fault busy) {
            return 0;
        }
    }

    @Test
    void aHandlerCountsGuessesByTheAddressOfItsClient() throws Exception {
        try (var services = new Services()) {
            var app = services.plain(Map.of("GDD_HTTP_TRUSTED_PROXIES", "127.0.0.1"));
            var served = Passwords.of(app);
            var login =
                    Route.of(
                            "Login",
                            "GET",
                            "/login",
                            request -> {
                                served.check("ada", request.query(), Optional.of(BCRYPT_OF_72_X));
                                return Response.noContent();
                            });
            app.serve(Routes.of("users", Who.class).route(login.allowing(Access.ANYONE))).start();
            for (int i = 0; i < 16; i++) {
                services.get(app, "/login?guess", "X-Forwarded-For", "192.0.2.1");
            }

            var right = "/login?" + "x".repeat(72);
            var guesser = services.get(app, right, "X-Forwarded-For", "192.0.2.1");
            var user = services.get(app, right, "X-Forwarded-For", "192.0.2.2");

            assertThat(guesser.statusCode()).isEqualTo(429);
            assertThat(guesser.headers().firstValue("Retry-After")).isPresent();
            assertThat(user.statusCode()).isEqualTo(204);
        }
    }
}
