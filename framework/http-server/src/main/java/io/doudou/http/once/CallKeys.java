package io.doudou.http.once;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.call.Caller;
import io.doudou.call.once.OnceKey;
import io.doudou.codec.tree.Json;
import io.doudou.http.OnceCall;
import io.doudou.http.text.IdempotencyKey;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Optional;

/**
 * Makes the stored key of a call from its method, caller, {@code Idempotency-Key} and arguments.
 *
 * <p>The owner holds only what stays the same across attempts, because another owner runs the
 * method again. What merely hints at another caller is part of the fingerprint, where a difference
 * is refused.
 */
final class CallKeys {

    /** Anonymous callers share their keys, so these must not be equal by accident. */
    private static final int ANONYMOUS_CHARS_MIN = 16;

    /**
     * The tenant of a user, and the program that acts for them. The name of a caller with a token
     * already tells issuers and their tenants apart.
     */
    private static final List<String> OWNER_CLAIMS =
            List.of("azp", "client_id", "org_id", "tenant", "tenant_id", "tid");

    /** The login of a caller whom only a filter of the program knows. */
    private static final List<String> CREDENTIALS = List.of("Authorization", "X-API-Key");

    private CallKeys() {}

    /**
     * The key of a call; empty if the caller has sent none.
     *
     * @throws io.doudou.fault.Fault 400 if it is invalid
     */
    static Optional<OnceKey> of(OnceCall call) {
        return call.declaredKey()
                .or(() -> ArrivedKey.effective(call.request()))
                .map(sent -> key(call, IdempotencyKey.parse(sent), Caller.current()));
    }

    private static OnceKey key(OnceCall call, String id, Caller caller) {
        if (!caller.isKnown() && id.length() < ANONYMOUS_CHARS_MIN) {
            throw IdempotencyKey.invalid(
                    "of a caller without a login needs at least %s characters"
                            .formatted(ANONYMOUS_CHARS_MIN));
        }
        var target = call.method().target();
        return new OnceKey(OnceKey.Kind.CALL, target, owner(caller), id, fingerprint(call, caller));
    }

    private static String owner(Caller caller) {
        if (!caller.isKnown()) {
            return "";
        }
        var owner = Json.object().put("name", caller.name());
        for (var claim : OWNER_CLAIMS) {
            if (caller.claims().containsKey(claim)) {
                owner.put(claim, String.valueOf(caller.claims().get(claim)));
            }
        }
        return owner.compact();
    }

    private static byte[] fingerprint(OnceCall call, Caller caller) {
        var digest = sha256();
        digest.update(call.canonicalArguments().getBytes(UTF_8));
        if (!caller.isKnown()) {
            for (var name : CREDENTIALS) {
                var value = call.request().headers().first(name).orElse("");
                digest.update(("\n" + value).getBytes(UTF_8));
            }
        }
        return digest.digest();
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-256", impossible);
        }
    }
}
