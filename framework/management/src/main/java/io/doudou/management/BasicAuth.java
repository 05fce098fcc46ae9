package io.doudou.management;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.call.limit.GuessLimit;
import io.doudou.http.Filter;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.option.Settings;
import io.doudou.time.Ticker;

import java.security.MessageDigest;
import java.util.Base64;

/**
 * Requires a user and a password (RFC 7617), unless both are empty. Compares in constant time, so
 * that response times do not reveal how much of a guess was right, and slows guessing. Thread-safe.
 */
final class BasicAuth implements Filter {

    private static final String BASIC = "Basic ";

    private final byte[] expected;
    private final byte[] other;
    private final GuessLimit guesses;

    private BasicAuth(String user, String password, String other, Ticker ticker) {
        this.guesses = new GuessLimit(ticker);
        this.expected = header(user, password);
        this.other = other.isBlank() ? expected : header(user, other);
    }

    private static byte[] header(String user, String password) {
        var pair = (user + ":" + password).getBytes(UTF_8);
        return (BASIC + Base64.getEncoder().encodeToString(pair)).getBytes(UTF_8);
    }

    static Filter of(Settings settings, Ticker ticker) {
        var user = settings.get(ManagementOptions.USER);
        var password = settings.get(ManagementOptions.PASS);
        if (password.isBlank() && !(user + password).isEmpty()) {
            throw new IllegalArgumentException(
                    "%s or %s is set, but the password is blank, so the management pages would be open; set both"
                            .formatted(ManagementOptions.USER.key(), ManagementOptions.PASS.key()));
        }
        var other = settings.get(ManagementOptions.OTHER_PASS);
        if (password.isBlank() && !other.isBlank()) {
            throw new IllegalArgumentException(
                    "%s is set without %s, so the management pages would be open"
                            .formatted(
                                    ManagementOptions.OTHER_PASS.key(),
                                    ManagementOptions.PASS.key()));
        }
        return user.isBlank() && password.isBlank()
                ? (request, next) -> next.handle(request)
                : new BasicAuth(user, password, other, ticker);
    }

    @Override
    public Response filter(Request request, Handler next) throws Exception {
        var given = request.headers().first("Authorization").orElse("");
        if (!given.startsWith(BASIC)) {
            return refused();
        }
        var bytes = given.getBytes(UTF_8);
        var isRight = MessageDigest.isEqual(expected, bytes) || MessageDigest.isEqual(other, bytes);
        // There is only one user, so every guess is one at that user.
        guesses.count(request.remoteAddress(), "", isRight);
        return isRight ? next.handle(request) : refused();
    }

    private static Response refused() {
        return Response.of(401, "text/plain; charset=utf-8", "Unauthorised.\n".getBytes(UTF_8))
                .with("WWW-Authenticate", "Basic realm=\"Provide user name and password\"");
    }
}
