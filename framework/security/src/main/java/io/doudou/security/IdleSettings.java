package io.doudou.security;

import io.doudou.http.HttpOptions;
import io.doudou.option.Option;
import io.doudou.option.Settings;

import java.util.ArrayList;
import java.util.List;

/** Finds the login settings that have no effect, because the login that reads them is off. */
final class IdleSettings {

    private static final List<Option<?>> OF_TOKENS =
            List.of(
                    LoginOptions.AUDIENCE,
                    LoginOptions.KEY_SET,
                    LoginOptions.INTERNAL_URL,
                    LoginOptions.ROLES,
                    LoginOptions.NAME,
                    LoginOptions.TENANTS,
                    LoginOptions.ID_TOKENS,
                    LoginOptions.TOKEN_FILE,
                    LoginOptions.CLIENT_ID,
                    LoginOptions.BROWSER);

    private final Settings settings;
    private final List<String> warnings = new ArrayList<>();

    private IdleSettings(Settings settings) {
        this.settings = settings;
    }

    /** A sentence for each. They are not refused, because programs may share a file of settings. */
    static List<String> warnings(Settings settings) {
        var idle = new IdleSettings(settings);
        idle.need(LoginOptions.ISSUER, OF_TOKENS);
        idle.need(
                LoginOptions.CLIENT_ID,
                List.of(LoginOptions.CLIENT_SECRET, LoginOptions.CLIENT_FIELDS));
        idle.need(
                LoginOptions.BROWSER,
                List.of(
                        LoginOptions.BROWSER_SESSION,
                        LoginOptions.BROWSER_SCOPE,
                        LoginOptions.BROWSER_AFTER_LOGOUT));
        idle.need(LoginOptions.API_KEYS, List.of(LoginOptions.API_KEY_IN));
        idle.need(HttpOptions.TLS_CLIENT_TRUST, List.of(LoginOptions.CERTIFICATES));
        idle.needsClaim(LoginOptions.NAME, "sub");
        idle.needsClaim(LoginOptions.ROLES, "roles");
        return idle.warnings;
    }

    private void need(Option<?> needed, List<Option<?>> dependents) {
        for (var each : dependents) {
            if (isChosen(each) && !isChosen(needed)) {
                warnings.add(
                        "%s has no effect without %s; set both or neither"
                                .formatted(each.key(), needed.key()));
            }
        }
    }

    private void needsClaim(Option<String> claims, String signed) {
        if (isChosen(LoginOptions.SIGNING_KEYS)
                && !LoginOptions.parts(settings.get(claims)).contains(signed)) {
            warnings.add(
                    "%s lacks %s, so that claim of this service's own tokens is not read; add it"
                            .formatted(claims.key(), signed));
        }
    }

    private boolean isChosen(Option<?> option) {
        return !settings.get(option).equals(option.fallback());
    }
}
