package io.doudou.mcp;

import io.doudou.http.Access;
import io.doudou.http.tool.OfferedTool;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the OAuth scopes that grant the roles of tools.
 *
 * @param roleClaims the claims that roles are read from; empty for the usual ones
 */
record Scopes(List<String> roleClaims) {

    private static final Set<String> CLAIMS = Set.of("scope", "scp");

    /** Of the roles that {@code GDD_LOGIN_SCHEME_ROLES} grants for scopes. */
    private static final String PREFIX = "scope:";

    /** RFC 6749, 3.3. */
    private static final Pattern VALID = Pattern.compile("[!#-\\[\\]-~]+");

    /** Only roles that must be scopes, because issuers may refuse a login with an unknown one. */
    List<String> forLogin(Collection<OfferedTool> tools) {
        return of(tools, !roleClaims.isEmpty() && CLAIMS.containsAll(roleClaims));
    }

    /** All roles that may be scopes, for a caller that was refused anyway. */
    List<String> afterRefusal(Collection<OfferedTool> tools) {
        return of(tools, roleClaims.stream().anyMatch(CLAIMS::contains));
    }

    private static List<String> of(Collection<OfferedTool> tools, boolean areRolesScopes) {
        return tools.stream()
                .flatMap(tool -> tool.rules().stream())
                .flatMap(rule ->
                        rule instanceof Access.Roles(var names) ? names.stream() : Stream.empty())
                .flatMap(name -> Stream.of(name.split(" && ")))
                .filter(role -> areRolesScopes || role.startsWith(PREFIX))
                .map(role -> role.startsWith(PREFIX) ? role.substring(PREFIX.length()) : role)
                .filter(VALID.asMatchPredicate())
                .distinct()
                .sorted()
                .toList();
    }
}
