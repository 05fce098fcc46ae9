package io.doudou.call;

import java.util.List;
import java.util.Set;

/**
 * The names under which clients and gateways send credentials. Names are compared by their letters
 * and digits only, so {@code X-API-Key}, {@code api_key} and {@code apiKey} all end in {@code
 * apikey}. Other tokens and keys, such as {@code page-token} and {@code idempotency-key}, are no
 * credentials.
 *
 * <p>This is the one list of secret names. Checks of settings, columns and URLs add only words that
 * are suspect in their place, but harmless in metadata.
 */
final class CredentialNames {

    private static final Set<String> WHOLE =
            Set.of("auth", "xauth", "token", "xtoken", "xamznoidcdata", "secwebsocketprotocol");

    private static final List<String> ENDINGS =
            List.of(
                    "accesskey",
                    "accesstoken",
                    "apikey",
                    "apitoken",
                    "authentication",
                    "authkey",
                    "authorization",
                    "authtoken",
                    "bearertoken",
                    "cookie",
                    "credential",
                    "credentials",
                    "csrftoken",
                    "idtoken",
                    "jwt",
                    "jwtassertion",
                    "jwttoken",
                    "passphrase",
                    "passwd",
                    "password",
                    "privatekey",
                    "privatetoken",
                    "pwd",
                    "refreshtoken",
                    "secret",
                    "secretkey",
                    "securitytoken",
                    "sessiontoken",
                    "signingkey",
                    "subscriptionkey",
                    "usertoken",
                    "vaulttoken",
                    "xsrftoken");

    /** The suffix of binary metadata in gRPC. */
    private static final String BINARY = "bin";

    private CredentialNames() {}

    static boolean matches(String name) {
        var letters = letters(name);
        var end = letters.length() - (letters.endsWith(BINARY) ? BINARY.length() : 0);
        for (var ending : ENDINGS) {
            if (letters.startsWith(ending, end - ending.length())) {
                return true;
            }
        }
        return WHOLE.contains(letters);
    }

    private static String letters(String name) {
        var letters = new StringBuilder(name.length());
        for (int i = 0; i < name.length(); i++) {
            if (Character.isLetterOrDigit(name.charAt(i))) {
                letters.append(Character.toLowerCase(name.charAt(i)));
            }
        }
        return letters.toString();
    }
}
