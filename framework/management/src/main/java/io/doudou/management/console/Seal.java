package io.doudou.management.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;

import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts and authenticates the messages between nodes with AES-GCM and a key that they share.
 *
 * <p>Any address can stand in a registry, so a message must be worthless there. It holds no
 * credential, and a response to a relayed question cannot be read. A response is bound to the nonce
 * of its question, so an earlier one cannot take its place. Thread-safe.
 */
final class Seal {

    /** Slows the guessing of a password from a captured message. All nodes must agree on it. */
    private static final int ITERATIONS = 100_000;

    private static final byte[] SALT = "doudou console 1".getBytes(UTF_8);
    private static final int KEY_BITS = 256;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private final SecretKey key;
    private final SecureRandom random = new SecureRandom();

    private Seal(SecretKey key) {
        this.key = key;
    }

    /** The seal of the key, else of the user and password that are in force; else none. */
    static Optional<Seal> of(ConsoleSettings settings) {
        var key = settings.key();
        if (!key.isBlank()) {
            return Optional.of(derived(key, 1));
        }
        var password = settings.password();
        if (password.isBlank() || !settings.role().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(derived(settings.user() + ":" + password, ITERATIONS));
    }

    /** The seal of nodes whose password is this node's second one. */
    static Optional<Seal> ofOtherPassword(ConsoleSettings settings) {
        return settings.otherPassword().isBlank() || !settings.key().isBlank()
                ? Optional.empty()
                : Optional.of(
                        derived(settings.user() + ":" + settings.otherPassword(), ITERATIONS));
    }

    private static Seal derived(String secret, int iterations) {
        try {
            var spec = new PBEKeySpec(secret.toCharArray(), SALT, iterations, KEY_BITS);
            var key = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256").generateSecret(spec);
            return new Seal(new SecretKeySpec(key.getEncoded(), "AES"));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this Java runtime lacks PBKDF2", missing);
        }
    }

    /**
     * Seals a message.
     *
     * @param question the sealed question that it answers; empty if it is a question
     */
    String close(byte[] message, String question) {
        var nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        try {
            var cipher = cipher(Cipher.ENCRYPT_MODE, nonce, question);
            var sealed = Arrays.copyOf(nonce, NONCE_BYTES + cipher.getOutputSize(message.length));
            cipher.doFinal(message, 0, message.length, sealed, NONCE_BYTES);
            return Base64.getEncoder().encodeToString(sealed);
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this Java runtime lacks AES-GCM", missing);
        }
    }

    /** Opens a message; empty if it was changed, has another key, or answers another question. */
    Optional<byte[]> open(String sealed, String question) {
        try {
            var bytes = Base64.getDecoder().decode(sealed);
            if (bytes.length < NONCE_BYTES + TAG_BITS / Byte.SIZE) {
                return Optional.empty();
            }
            var cipher = cipher(Cipher.DECRYPT_MODE, Arrays.copyOf(bytes, NONCE_BYTES), question);
            return Optional.of(cipher.doFinal(bytes, NONCE_BYTES, bytes.length - NONCE_BYTES));
        } catch (GeneralSecurityException | IllegalArgumentException forged) {
            return Optional.empty();
        }
    }

    private Cipher cipher(int mode, byte[] nonce, String question) throws GeneralSecurityException {
        var cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD(question.getBytes(UTF_8));
        return cipher;
    }
}
