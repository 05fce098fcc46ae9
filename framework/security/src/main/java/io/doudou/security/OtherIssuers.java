package io.doudou.security;

import io.doudou.http.ClientOptions;
import io.doudou.option.Option;
import io.doudou.option.Settings;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Reads {@link LoginOptions#OTHER_ISSUERS} into the settings of each issuer. */
final class OtherIssuers {

    private static final Map<String, Option<String>> PARAMETERS =
            Map.of(
                    "audience", LoginOptions.AUDIENCE,
                    "roles", LoginOptions.ROLES,
                    "name", LoginOptions.NAME,
                    "key-set", LoginOptions.KEY_SET,
                    "trust", LoginOptions.TRUST,
                    "tenants", LoginOptions.TENANTS,
                    "id-tokens", LoginOptions.ID_TOKENS,
                    "token-file", LoginOptions.TOKEN_FILE);

    private static final List<Option<?>> INHERITED =
            List.of(
                    LoginOptions.AUDIENCE,
                    LoginOptions.CLOCK_SKEW,
                    LoginOptions.TIMEOUT,
                    ClientOptions.TRUST,
                    ClientOptions.PROXY,
                    ClientOptions.PROXY_EXCEPT);

    private OtherIssuers() {}

    /**
     * For each label, settings in which that issuer takes the place of the main one.
     *
     * @throws IllegalArgumentException when an entry is malformed, or repeats a label or an issuer
     */
    static Map<String, Settings> of(Settings settings) {
        var issuers = new LinkedHashMap<String, Settings>();
        var urls = new HashSet<>(Set.of(settings.get(LoginOptions.ISSUER)));
        for (var entry : LoginOptions.parts(settings.get(LoginOptions.OTHER_ISSUERS))) {
            var words = List.of(entry.split("\\s+"));
            if (!words.getFirst().matches("[a-z][a-z0-9-]*=https?://[^?#]+")) {
                throw mistake(entry, "must begin like partner=https://login.partner.example");
            }
            var head = words.getFirst().split("=", 2);
            if (issuers.containsKey(head[0]) || !urls.add(head[1])) {
                throw mistake(entry, "repeats a label or an issuer; name each once");
            }
            var own = withDefaults(settings).with(LoginOptions.ISSUER, head[1]);
            for (var given : parameters(entry, words.subList(1, words.size())).entrySet()) {
                own = own.with(given.getKey(), given.getValue());
            }
            issuers.put(head[0], own);
        }
        return issuers;
    }

    /** Grants no roles by default, because their names belong to the main issuer. */
    private static Settings withDefaults(Settings settings) {
        var own = Settings.none().with(LoginOptions.ROLES, "");
        for (var option : INHERITED) {
            own = copy(option, settings, own);
        }
        return own;
    }

    private static <T> Settings copy(Option<T> option, Settings from, Settings to) {
        return to.with(option, from.get(option));
    }

    private static Map<Option<String>, String> parameters(String entry, List<String> words) {
        var given = new HashMap<Option<String>, String>();
        for (var word : words) {
            var pair = word.split("=", 2);
            var option = PARAMETERS.get(pair[0]);
            if (option == null || pair.length < 2 || pair[1].isEmpty()) {
                var known = new TreeSet<>(PARAMETERS.keySet());
                throw mistake(
                        entry,
                        "has \"%s\"; write NAME=VALUE with one of %s".formatted(word, known));
            }
            given.merge(option, pair[1], (earlier, later) -> earlier + "," + later);
        }
        return given;
    }

    private static IllegalArgumentException mistake(String entry, String problem) {
        return new IllegalArgumentException(
                "the entry \"%s\" of %s %s"
                        .formatted(entry, LoginOptions.OTHER_ISSUERS.key(), problem));
    }
}
