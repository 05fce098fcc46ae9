package io.doudou.security;

import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;
import org.bouncycastle.crypto.params.Argon2Parameters;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.regex.Pattern;

/** A password hash function with its costs. The only user of Bouncy Castle. */
sealed interface HashFunction {

    /** The first of the choices in OWASP's Password Storage Cheat Sheet. */
    Argon2id CURRENT = new Argon2id(19 * 1024, 2, 1);

    int SALT_BYTES = 16;

    /**
     * The function that made a hash.
     *
     * @throws IllegalArgumentException when the format is unknown, or the costs are excessive
     */
    static HashFunction of(String hash) {
        var argon2 = Argon2id.FORMAT.matcher(hash);
        if (argon2.matches()) {
            return new Argon2id(
                    Integer.parseInt(argon2.group(1)),
                    Integer.parseInt(argon2.group(2)),
                    Integer.parseInt(argon2.group(3)));
        }
        var bcrypt = Bcrypt.FORMAT.matcher(hash);
        if (bcrypt.matches()) {
            return new Bcrypt(Integer.parseInt(bcrypt.group(2)));
        }
        throw new IllegalArgumentException(
                "the stored password hash is neither Argon2id ($argon2id$v=19$...) nor bcrypt"
                        + " ($2a$...); check that its column does not cut or pad it");
    }

    /** Hashes a password; the result names the function, its costs and the salt. */
    String hash(String password, byte[] salt);

    /** Whether {@code hash}, which this function made, is that of the password. */
    boolean matches(String password, String hash);

    /** The memory that one run needs. */
    int kibibytes();

    /** Argon2id (RFC 9106), in the PHC string format, with or without Spring Security's prefix. */
    record Argon2id(int kibibytes, int passes, int lanes) implements HashFunction {

        private static final Pattern FORMAT =
                Pattern.compile(
                        "(?:\\{argon2[\\w@]*})?\\$argon2id\\$v=19"
                                + "\\$m=([1-9]\\d{0,8}),t=([1-9]\\d{0,3}),p=([1-9]\\d?)"
                                + "\\$([A-Za-z0-9+/]{11,128})\\$([A-Za-z0-9+/]{22,128})");

        private static final int KIBIBYTES_MAX = 256 * 1024;
        private static final int PASSES_MAX = 32;
        private static final int HASH_BYTES = 32;

        public Argon2id {
            if (kibibytes > KIBIBYTES_MAX || passes > PASSES_MAX) {
                throw new IllegalArgumentException(
                        "the stored password hash has m=%s,t=%s, but at most m=%s,t=%s is supported"
                                .formatted(kibibytes, passes, KIBIBYTES_MAX, PASSES_MAX));
            }
        }

        @Override
        public String hash(String password, byte[] salt) {
            var base64 = Base64.getEncoder().withoutPadding();
            var costs = "m=" + kibibytes + ",t=" + passes + ",p=" + lanes;
            var hash = base64.encodeToString(derive(password, salt, HASH_BYTES));
            return "$argon2id$v=19$" + costs + "$" + base64.encodeToString(salt) + "$" + hash;
        }

        @Override
        public boolean matches(String password, String hash) {
            var parts = FORMAT.matcher(hash);
            if (!parts.matches()) {
                return false;
            }
            var salt = Base64.getDecoder().decode(parts.group(4));
            var expected = Base64.getDecoder().decode(parts.group(5));
            return MessageDigest.isEqual(expected, derive(password, salt, expected.length));
        }

        private byte[] derive(String password, byte[] salt, int length) {
            var generator = new Argon2BytesGenerator();
            generator.init(
                    new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                            .withVersion(Argon2Parameters.ARGON2_VERSION_13)
                            .withMemoryAsKB(kibibytes)
                            .withIterations(passes)
                            .withParallelism(lanes)
                            .withSalt(salt)
                            .build());
            var hash = new byte[length];
            generator.generateBytes(password.getBytes(StandardCharsets.UTF_8), hash);
            return hash;
        }
    }

    /** bcrypt, with or without Spring Security's prefix. Reads the first 72 bytes of a password. */
    record Bcrypt(int cost) implements HashFunction {

        private static final Pattern FORMAT =
                Pattern.compile("(?:\\{bcrypt})?(\\$2[aby]\\$(\\d\\d)\\$[./A-Za-z0-9]{53})");

        private static final int COST_MIN = 4;
        private static final int COST_MAX = 16;

        public Bcrypt {
            if (cost < COST_MIN || cost > COST_MAX) {
                throw new IllegalArgumentException(
                        "the stored password hash has the cost %s, but only %s to %s is supported"
                                .formatted(cost, COST_MIN, COST_MAX));
            }
        }

        @Override
        public String hash(String password, byte[] salt) {
            return OpenBSDBCrypt.generate(password.getBytes(StandardCharsets.UTF_8), salt, cost);
        }

        @Override
        public boolean matches(String password, String hash) {
            var parts = FORMAT.matcher(hash);
            return parts.matches()
                    && OpenBSDBCrypt.checkPassword(
                            parts.group(1), password.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public int kibibytes() {
            return 4;
        }
    }
}
