package io.doudou.wiring;

import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The secrets of one system. Each is created when it is first asked for. Thread-safe. */
public final class SystemKeys {

    private static final int SECRET_BYTES = 32;

    // Guarded by this.
    private final Map<String, String> values;

    /**
     * @param earlier a result of {@link #all}, or nothing
     */
    public SystemKeys(Map<String, String> earlier) {
        this.values = new TreeMap<>(earlier);
    }

    /** Random hexadecimal digits. */
    public synchronized String secret(String purpose) {
        return values.computeIfAbsent(purpose, _ -> randomDigits());
    }

    private static String randomDigits() {
        var bytes = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** In PKCS #8 and Base64. */
    public String privateKey(String program) {
        return pair(program).getFirst();
    }

    /** In X.509 and Base64. */
    public String publicKey(String program) {
        return pair(program).getLast();
    }

    /** The name of a program's pair of keys in {@link #all}. */
    public static String entryOf(String program) {
        return "identity." + program;
    }

    private synchronized List<String> pair(String program) {
        return List.of(values.computeIfAbsent(entryOf(program), _ -> newPair()).split(","));
    }

    private static String newPair() {
        try {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            var pair = generator.generateKeyPair();
            var base64 = Base64.getEncoder();
            return base64.encodeToString(pair.getPrivate().getEncoded())
                    + ","
                    + base64.encodeToString(pair.getPublic().getEncoded());
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this JDK has no keys of the curve P-256", missing);
        }
    }

    /** All secrets so far, by names that a Secret of Kubernetes accepts. */
    public synchronized Map<String, String> all() {
        return Map.copyOf(values);
    }
}
