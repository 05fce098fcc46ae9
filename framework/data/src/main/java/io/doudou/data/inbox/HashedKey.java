package io.doudou.data.inbox;

import io.doudou.call.once.OnceKey;
import io.doudou.call.once.OnceScope;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;

/**
 * A key as the table stores it. Its hash has a fixed size, ignores the database's collation, and
 * does not reveal the caller. The hash is part of the stored format.
 */
final class HashedKey {

    static final int BYTES = 32;

    private final OnceKey key;
    private final byte[] hash;

    private HashedKey(OnceKey key, byte[] hash) {
        this.key = key;
        this.hash = hash;
    }

    /** The key of all releases, for a call or event without a tenant. */
    static HashedKey of(OnceKey key) {
        if (key.fingerprint().length > BYTES) {
            throw new IllegalArgumentException(
                    "a fingerprint has up to %s bytes, but that of %s has %s"
                            .formatted(BYTES, key.target(), key.fingerprint().length));
        }
        var digest = sha256();
        add(digest, key.kind().name());
        add(digest, key.target());
        add(digest, key.owner());
        add(digest, key.id());
        return new HashedKey(key, digest.digest());
    }

    /** The key of one tenant; this key if the tenant is empty. */
    HashedKey of(String tenant) {
        return tenant.isEmpty() ? this : derived(tenant);
    }

    /**
     * The key of the row which states that the row of this key is a copy. No tenant has that text.
     */
    HashedKey ofCopyNote() {
        return derived("copy");
    }

    private HashedKey derived(String part) {
        var digest = sha256();
        digest.update(hash);
        add(digest, part);
        return new HashedKey(key, digest.digest());
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-256", impossible);
        }
    }

    /** The length keeps the parts apart. UTF-8 would make all broken surrogates alike. */
    private static void add(MessageDigest digest, String part) {
        var bytes = ByteBuffer.allocate(Integer.BYTES + Character.BYTES * part.length());
        bytes.putInt(part.length()).asCharBuffer().put(part);
        digest.update(bytes.array());
    }

    OnceKey.Kind kind() {
        return key.kind();
    }

    /** Whether a receiver or a method that takes effect once has made it for one of its calls. */
    boolean isDerived() {
        return key.kind() == OnceKey.Kind.CALL && OnceScope.isDerived(key.id());
    }

    String target() {
        return key.target();
    }

    byte[] hash() {
        return hash;
    }

    /** The first 64 bits of the hash. */
    long number() {
        return ByteBuffer.wrap(hash).getLong();
    }

    byte[] fingerprint() {
        return key.fingerprint();
    }

    /** Whether a stored fingerprint stands for the same arguments; an empty one stands for all. */
    boolean matches(byte[] stored) {
        return stored.length == 0
                || fingerprint().length == 0
                || Arrays.equals(stored, fingerprint());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof HashedKey that && Arrays.equals(hash, that.hash);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(number());
    }
}
