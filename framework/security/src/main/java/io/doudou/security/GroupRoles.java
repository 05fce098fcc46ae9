package io.doudou.security;

import io.doudou.option.Settings;
import io.doudou.release.StricterRule;
import io.doudou.warning.WarnOnce;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;

/**
 * Reads the roles of a token, and keeps its groups from counting as roles unless a setting names
 * them. With earlier defaults they count, with a warning. Thread-safe.
 *
 * <p>Other people than those who grant roles may create groups, and an issuer may send only the
 * last part of a group's path: {@code /chess-club/admin} is then {@code admin}.
 */
final class GroupRoles {

    private static final Logger LOG = System.getLogger(TokenAuthenticator.class.getName());

    private static final String GROUPS = "groups";

    private final ClaimsReader all;
    private final ClaimsReader withoutGroups;
    private final boolean isChosen;
    private final boolean binds;
    private final WarnOnce warning = new WarnOnce();

    GroupRoles(Settings settings) {
        this.all = ClaimsReader.of(settings);
        var others = all.roleClaims().stream().filter(claim -> !claim.equals(GROUPS)).toList();
        this.withoutGroups = new ClaimsReader(all.nameClaims(), others);
        this.isChosen = settings.has(LoginOptions.ROLES);
        this.binds = !isChosen && StricterRule.GROUPS_AS_ROLES.binds(settings);
    }

    /** The roles, each once, in the order of the token. */
    List<String> roles(Map<String, Object> claims) {
        var roles = all.roles(claims);
        if (isChosen) {
            return roles;
        }
        var granted = withoutGroups.roles(claims);
        if (granted.size() < roles.size() && warning.isDue()) {
            report();
        }
        return binds ? granted : roles;
    }

    private void report() {
        var key = LoginOptions.ROLES.key();
        if (binds) {
            LOG.log(
                    Level.INFO,
                    "the groups of a token are not roles; to make them roles, set {0}={1}",
                    key,
                    LoginOptions.ROLES.fallback());
        } else {
            LOG.log(
                    Level.WARNING,
                    "the groups of a token count as roles, so a member of any group named admin has"
                            + " the role admin; set {0}={1} as with the defaults of {2}, or {0}={3}"
                            + " if that is intended",
                    key,
                    String.join(",", withoutGroups.roleClaims()),
                    StricterRule.GROUPS_AS_ROLES.since(),
                    LoginOptions.ROLES.fallback());
        }
    }
}
