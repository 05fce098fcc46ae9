package io.doudou.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.http.Request;
import io.doudou.time.Ticker;

import java.net.URI;
import java.net.URISyntaxException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Remembers the logins that a browser has begun, each in a cookie of its own, so that several tabs
 * can log in at once. Thread-safe.
 */
final class LoginAttempts {

    private static final Duration LOGIN_TIMEOUT = Duration.ofMinutes(10);
    private static final String ATTEMPT = ".a";
    private static final int SEED_BYTES = 32;
    private static final int STATE_CHARS_IN_NAME = 8;
    private static final int PAGE_CHARS_MAX = 2000;

    /** Older attempts are dropped beyond this size of all, so that requests stay small. */
    private static final int TOTAL_CHARS_MAX = 2000;

    private final LoginCookies cookies;
    private final Sealer sealer;
    private final SecureRandom random;
    private final Ticker ticker;

    LoginAttempts(LoginCookies cookies, SecureRandom random, Ticker ticker) {
        this.cookies = cookies;
        this.sealer = cookies.sealer("attempt 2", random);
        this.random = random;
        this.ticker = ticker;
    }

    /**
     * One login. Its three random values are derived from a seed, to keep the cookie small.
     *
     * @param returnTo the page that the user wanted to open
     */
    record Attempt(String seed, String returnTo) {

        String state() {
            return derived("state");
        }

        String nonce() {
            return derived("nonce");
        }

        String verifier() {
            return derived("verifier");
        }

        private String derived(String purpose) {
            return Sealer.base64(Secrets.hash(purpose + " " + seed));
        }

        @Override
        public String toString() {
            return "a login";
        }
    }

    /** A new attempt that leads back to the requested page. */
    Attempt begin(Request request) {
        var seed = new byte[SEED_BYTES];
        random.nextBytes(seed);
        var page = page(request);
        return new Attempt(
                Sealer.base64(seed), page.length() > PAGE_CHARS_MAX ? request.link("/") : page);
    }

    /** The {@code Set-Cookie} headers that store an attempt, and drop the oldest ones. */
    List<String> store(Request request, Attempt attempt) {
        var end = ticker.now().plus(LOGIN_TIMEOUT).getEpochSecond();
        var content = end + " " + attempt.seed() + " " + attempt.returnTo();
        var value = sealer.seal(content.getBytes(UTF_8), "");
        var headers = new ArrayList<String>();
        headers.add(cookies.set(request, suffix(attempt.state()), value, LOGIN_TIMEOUT));
        var total = value.length();
        for (var older : List.copyOf(cookies.of(request).entrySet()).reversed()) {
            if (older.getKey().startsWith(ATTEMPT)) {
                total += older.getValue().length();
                if (total > TOTAL_CHARS_MAX) {
                    headers.add(cookies.delete(request, older.getKey()));
                }
            }
        }
        return headers;
    }

    /** The attempt of this browser with this state; empty when it is unknown or too old. */
    Optional<Attempt> find(Request request, String state) {
        return sealer.open(cookies.of(request).getOrDefault(suffix(state), ""), "")
                .map(bytes -> new String(bytes, UTF_8).split(" ", 3))
                .filter(fields -> ticker.now().getEpochSecond() < Long.parseLong(fields[0]))
                .map(fields -> new Attempt(fields[1], fields[2]))
                .filter(it ->
                        MessageDigest.isEqual(it.state().getBytes(UTF_8), state.getBytes(UTF_8)));
    }

    /** The {@code Set-Cookie} header that deletes an attempt. */
    String delete(Request request, Attempt attempt) {
        return cookies.delete(request, suffix(attempt.state()));
    }

    private static String suffix(String state) {
        return ATTEMPT + state.substring(0, Math.min(state.length(), STATE_CHARS_IN_NAME));
    }

    /** The requested page. Leading slashes are collapsed, because {@code //} names another host. */
    private static String page(Request request) {
        try {
            var path = request.link(request.path()).replaceFirst("^[/\\\\]+", "/");
            var encoded = new URI(null, null, path, null).toASCIIString();
            return request.query().isEmpty() ? encoded : encoded + "?" + request.query();
        } catch (URISyntaxException broken) {
            return request.link("/");
        }
    }
}
