package io.doudou.gossip;

import io.doudou.api.Internal;
import io.doudou.gossip.wire.Key;
import io.doudou.gossip.wire.KeyRing;
import io.doudou.plugin.PluginOptions;

import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/** Parses {@code GDD_MEM_KEY}: keys in Base64 or hexadecimal, separated by commas. */
@Internal
public final class Keys {

    /** A hexadecimal key. Base64 of 24 bytes has 32 characters too, but hardly ever only these. */
    private static final Pattern HEX =
            Pattern.compile("[0-9a-fA-F]{32}|[0-9a-fA-F]{48}|[0-9a-fA-F]{64}");

    private static final int KEYS_MAX = 16;

    private Keys() {}

    /**
     * The key ring of a list, primary key first.
     *
     * @throws IllegalArgumentException when one of them is not a key
     */
    public static KeyRing ring(String list) {
        return KeyRing.of(parts(list).stream().map(Keys::key).toArray(Key[]::new));
    }

    static boolean isList(String list) {
        try {
            return ring(list).keys().size() <= KEYS_MAX;
        } catch (IllegalArgumentException wrong) {
            return false;
        }
    }

    private static Key key(String text) {
        return HEX.matcher(text).matches() ? Key.of(HexFormat.of().parseHex(text)) : Key.of(text);
    }

    private static List<String> parts(String list) {
        return PluginOptions.list(list).stream().filter(part -> !part.isEmpty()).toList();
    }
}
