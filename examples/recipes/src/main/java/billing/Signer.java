package billing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.fault.Fault;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.InstantSource;
import java.util.Base64;
import java.util.stream.Stream;

import javax.crypto.Mac;
import javax.crypto.SecretKey;

// region: signer
/** Signs and checks webhooks with a secret that both sides know. */
record Signer(SecretKey secret, InstantSource clock) {

    private static final long AGE_SECONDS_MAX = 300;

    String sign(String id, long timestamp, byte[] body) {
        try {
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(secret);
            mac.update((id + "." + timestamp + ".").getBytes(UTF_8));
            return "v1," + Base64.getEncoder().encodeToString(mac.doFinal(body));
        } catch (GeneralSecurityException unusable) {
            throw new IllegalStateException(unusable);
        }
    }

    /** A sender that is changing its secret sends several signatures. */
    void check(String id, long timestamp, String signatures, byte[] body) {
        var expected = sign(id, timestamp, body).getBytes(UTF_8);
        long now = clock.instant().getEpochSecond();
        if (timestamp < now - AGE_SECONDS_MAX
                || timestamp > now + AGE_SECONDS_MAX
                || Stream.of(signatures.split(" "))
                        .noneMatch(it -> MessageDigest.isEqual(expected, it.getBytes(UTF_8)))) {
            throw new Fault(403, "webhook.unsigned", "The signature is wrong or too old.");
        }
    }
}
// endregion
