package io.doudou.security;

import io.doudou.call.Caller;
import io.doudou.option.Option;
import io.doudou.option.Settings;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds callers by their secrets, as a setting lists them: {@code shop:3f9c...:reader librarian}.
 * Stores hashes, and compares with all of them each time, so that the duration reveals nothing.
 * Immutable.
 */
final class Secrets {

    private static final String HASHED = "sha256=";

    private final List<Entry> entries;

    private Secrets(List<Entry> entries) {
        this.entries = List.copyOf(entries);
    }

    /**
     * @throws IllegalArgumentException naming the option, and no secret, when an entry has no name
     *     or no secret
     */
    static Secrets of(Settings settings, Option<String> option) {
        var entries = new ArrayList<Entry>();
        for (var text : CallerEntries.of(settings, option, ':')) {
            var parts = text.split(":", 3);
            if (parts.length < 2 || parts[0].isBlank() || parts[1].isBlank()) {
                throw new IllegalArgumentException(
                        "entry %s of %s must be NAME:SECRET:ROLES, such as shop:secret:reader"
                                .formatted(entries.size() + 1, option.key()));
            }
            var roles = parts.length < 3 ? Set.<String>of() : roles(parts[2]);
            entries.add(new Entry(hash(parts[1], option), Caller.named(parts[0]).withRoles(roles)));
            refuseRepeated(entries, option);
        }
        return new Secrets(entries);
    }

    /** Only the last of two entries that fit the same credentials would count. */
    private static void refuseRepeated(List<Entry> entries, Option<String> option) {
        var last = entries.getLast();
        for (int i = 0; i < entries.size() - 1; i++) {
            var other = entries.get(i).caller();
            boolean conflicts =
                    other.name().equals(last.caller().name())
                            ? !other.roles().equals(last.caller().roles())
                            : option.equals(LoginOptions.API_KEYS);
            if (conflicts && MessageDigest.isEqual(entries.get(i).hash(), last.hash())) {
                throw new IllegalArgumentException(
                        "entries %s and %s of %s have the same secret, so the first would get the rights of the second; change or remove one"
                                .formatted(i + 1, entries.size(), option.key()));
            }
        }
    }

    private static Set<String> roles(String text) {
        return text.isBlank() ? Set.of() : Set.copyOf(List.of(text.strip().split("\\s+")));
    }

    private static byte[] hash(String secret, Option<String> option) {
        if (!secret.startsWith(HASHED)) {
            return hash(secret);
        }
        try {
            return HexFormat.of().parseHex(secret.substring(HASHED.length()));
        } catch (IllegalArgumentException noHex) {
            throw new IllegalArgumentException(
                    option.key() + " has a secret after sha256= that is not a hexadecimal hash",
                    noHex);
        }
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /** The caller with this secret. */
    Optional<Caller> find(String secret) {
        return find(secret, Optional.empty());
    }

    /** The caller with this name, if the secret is right. */
    Optional<Caller> find(String name, String secret) {
        return find(secret, Optional.of(name));
    }

    private Optional<Caller> find(String secret, Optional<String> name) {
        var given = hash(secret);
        Optional<Caller> found = Optional.empty();
        for (var entry : entries) {
            boolean isSame = MessageDigest.isEqual(entry.hash(), given);
            if (isSame && name.map(entry.caller().name()::equals).orElse(true)) {
                found = Optional.of(entry.caller());
            }
        }
        return found;
    }

    /** The SHA-256 of a text. */
    static byte[] hash(String secret) {
        try {
            return MessageDigest.getInstance("SHA-256")
                    .digest(secret.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("every JDK has SHA-256", missing);
        }
    }

    private record Entry(byte[] hash, Caller caller) {}
}
