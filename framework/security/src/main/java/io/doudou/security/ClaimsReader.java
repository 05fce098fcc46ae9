package io.doudou.security;

import io.doudou.fault.Fault;
import io.doudou.option.Settings;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the name and the roles of a caller from the claims of a token.
 *
 * @param nameClaims the claims with the name; the first that a token has counts
 * @param roleClaims the claims with roles; a dot separates the names of nested claims
 */
record ClaimsReader(List<String> nameClaims, List<String> roleClaims) {

    static ClaimsReader of(Settings settings) {
        return new ClaimsReader(
                LoginOptions.parts(settings.get(LoginOptions.NAME)),
                LoginOptions.parts(settings.get(LoginOptions.ROLES)));
    }

    /**
     * @throws Fault 401 when the token has no name, or only one that the issuer calls unverified
     */
    String name(Map<String, Object> claims) {
        for (var claim : nameClaims) {
            if (claims.get(claim) instanceof String name
                    && !name.isEmpty()
                    && !isUnverified(claims, claim)) {
                return name;
            }
        }
        throw new Fault(401, "token.invalid", "The token does not name its caller.");
    }

    /** Users can enter any address or phone number. Some issuers write the flag as a string. */
    private static boolean isUnverified(Map<String, Object> claims, String claim) {
        return String.valueOf(claims.get(claim + "_verified")).equalsIgnoreCase("false");
    }

    /** The roles, each once, in the order of the token. */
    List<String> roles(Map<String, Object> claims) {
        var roles = new LinkedHashSet<String>();
        roleClaims.forEach(claim -> addRoles(find(claims, claim), roles));
        return List.copyOf(roles);
    }

    /** A name at any level may have dots itself, as an address has. The longest is preferred. */
    private static Optional<Object> find(Map<?, ?> claims, String path) {
        Optional<Object> found = Optional.ofNullable(claims.get(path));
        int dot = path.lastIndexOf('.');
        while (found.isEmpty() && dot >= 0) {
            if (claims.get(path.substring(0, dot)) instanceof Map<?, ?> inner) {
                found = find(inner, path.substring(dot + 1));
            }
            dot = path.lastIndexOf('.', dot - 1);
        }
        return found;
    }

    private static void addRoles(Optional<Object> claim, Set<String> roles) {
        switch (claim.orElse("")) {
            case List<?> list -> list.forEach(each -> roles.add(String.valueOf(each)));
            case String text -> roles.addAll(List.of(text.strip().split("\\s+")));
            default -> {}
        }
        roles.remove("");
    }
}
