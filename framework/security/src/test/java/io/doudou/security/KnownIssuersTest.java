package io.doudou.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The table of issuers in the manual, with tokens shaped as those issuers document them. The key
 * set is local, so no request goes to an issuer.
 */
class KnownIssuersTest {

    private static final String REFUSED = "token.invalid";

    private static final String KEYCLOAK = "ISSUER=https://login.example/realms/city";
    private static final String ENTRA =
            "ISSUER=https://login.microsoftonline.com/t-1/v2.0 AUDIENCE=library,api://library"
                    + " NAME=oid ROLES=roles,groups,scp";
    private static final String TENANTS =
            "ISSUER=https://login.microsoftonline.com/organizations/v2.0 TENANTS=t-1,t-2";
    private static final String AUTH0 =
            "ISSUER=https://city.auth0.com/ ROLES=permissions,https://city.example/roles";
    private static final String OKTA =
            "ISSUER=https://city.okta.com/oauth2/default NAME=uid,sub ROLES=groups,scp";
    private static final String COGNITO =
            "ISSUER=https://cognito-idp.eu-west-1.amazonaws.com/pool ROLES=cognito:groups,scope";
    private static final String GOOGLE =
            "ISSUER=https://accounts.google.com ID_TOKENS=shop@city.example,108";
    private static final String ANY = "ISSUER=https://login.example";

    @AutoClose private static final ScriptedIssuer SIGNER = new ScriptedIssuer();

    @AutoClose private final Services services = new Services();

    /** Claims name the configured issuer and the audience {@code library}, unless they say more. */
    static List<Arguments> tokens() {
        var v1 = "'iss':'https://sts.windows.net/t-1/','ver':'1.0','tid':'t-1',";
        var v2 = "'ver':'2.0','tid':'t-1',";
        return List.of(
                row(
                        "Keycloak",
                        KEYCLOAK,
                        "'typ':'Bearer','realm_access':{'roles':['r']}",
                        "ada [r]"),
                row("Keycloak before 25", KEYCLOAK, "'typ':'Bearer','nonce':'n'", "ada []"),
                row(
                        "Keycloak, client roles",
                        KEYCLOAK + " ROLES=resource_access.library.roles",
                        "'typ':'Bearer','resource_access':{'library':{'roles':['r']}}",
                        "ada [r]"),
                row(
                        "Keycloak, a client with dots",
                        KEYCLOAK + " ROLES=resource_access.shop.example.com.roles",
                        "'typ':'Bearer','resource_access':{'shop':{},'shop.example.com':{'roles':['r']}}",
                        "ada [r]"),
                row("Keycloak, ID token", KEYCLOAK, "'typ':'ID','azp':'library'", REFUSED),
                row("Keycloak, logout token", KEYCLOAK, "'typ':'Logout'", REFUSED),
                row("Entra, user", ENTRA, v2 + "'oid':'o','azp':'c','scp':'a b'", "o [a, b]"),
                row("Entra, program", ENTRA, v2 + "'oid':'o','azp':'c','roles':['r']", "o [r]"),
                row("Entra 1.0", ENTRA, v1 + "'aud':'api://library','oid':'o','appid':'c'", "o []"),
                row(
                        "Entra 1.0, other tenant",
                        ENTRA,
                        v1.replace("t-1", "t-2") + "'oid':'o','appid':'c'",
                        REFUSED),
                row("Entra, ID token", ENTRA, v2 + "'oid':'o','roles':['r']", REFUSED),
                row("Entra, listed tenant", TENANTS, tenant("t-2", "t-2"), "t-2:ada []"),
                row("Entra 1.0, listed tenant", TENANTS, v1 + "'appid':'c'", "t-1:ada []"),
                row("Entra, other tenant", TENANTS, tenant("t-3", "t-3"), REFUSED),
                row("Entra, tenant of another issuer", TENANTS, tenant("t-3", "t-1"), REFUSED),
                row("Entra, any tenant", TENANTS + ",*", tenant("t-3", "t-3"), "t-3:ada []"),
                row(
                        "Auth0",
                        AUTH0,
                        "'aud':['library','https://city.auth0.com/userinfo'],'scope':'openid',"
                                + "'permissions':['p'],'https://city.example/roles':['r']",
                        "ada [p, r]"),
                row("Auth0, program", AUTH0, "'gty':'client-credentials','azp':'c'", "ada []"),
                row("Auth0, ID token", AUTH0, "'nonce':'n'", REFUSED),
                row("Auth0, refreshed ID token", AUTH0, "'sid':'s'", REFUSED),
                row("Okta", OKTA, "'uid':'00u','cid':'c','scp':['s'],'auth_time':1", "00u [s]"),
                row("Okta, program", OKTA, "'sub':'c','cid':'c','scp':['s']", "c [s]"),
                row("Okta, ID token", OKTA, "'at_hash':'h','groups':['g']", REFUSED),
                row(
                        "Cognito",
                        COGNITO,
                        cognito("library") + ",'aud':null,'cognito:groups':['g'],'scope':'s'",
                        "ada [g, s]"),
                row("Cognito, other client", COGNITO, cognito("shop") + ",'aud':null", REFUSED),
                row("Cognito, other API", COGNITO, cognito("library") + ",'aud':'x'", REFUSED),
                row("Cognito, ID token", COGNITO, "'token_use':'id'", REFUSED),
                row("Google, by address", GOOGLE, google(true), "ada []"),
                row("Google, unverified address", GOOGLE, google(false), REFUSED),
                row(
                        "Google, no scheme",
                        GOOGLE,
                        "'iss':'accounts.google.com','sub':'108'",
                        "108 []"),
                row("Google, other account", GOOGLE, "'azp':'1'", REFUSED),
                row("Google, unasked", "ISSUER=https://accounts.google.com", google(true), REFUSED),
                row("no audience", ANY, "'aud':null,'client_id':'library'", REFUSED),
                row("no expiry", ANY, "'exp':null", REFUSED),
                row("other issuer", ANY, "'iss':'login.example'", REFUSED),
                row("ID tokens of all", ANY + " ID_TOKENS=*", "'nonce':'n'", "ada []"),
                row("logout token", ANY + " ID_TOKENS=*", "'events':{'logout':{}}", REFUSED),
                typed("", "ada []"),
                typed("at+jwt", "ada []"),
                typed("application/at+JWT", "ada []"),
                typed("logout+jwt", REFUSED));
    }

    @ParameterizedTest
    @MethodSource("tokens")
    void aTokenIdentifiesItsCallerOrIsRefused(
            String settings, String type, String claims, String expected) throws Exception {
        var all = new HashMap<>(Map.of("GDD_LOGIN_KEY_SET", SIGNER.url() + "/keys"));
        all.put("GDD_LOGIN_CLIENT_ID", "library");
        all.put("GDD_LOGIN_CLIENT_SECRET", "secret");
        for (var setting : settings.split(" ", -1)) {
            var pair = setting.split("=", 2);
            all.put("GDD_LOGIN_" + pair[0], pair[1]);
        }
        var service = services.application(all).serve(Who.routes()).start();
        var complete = new StringBuilder(claims);
        Map.of("iss", all.getOrDefault("GDD_LOGIN_ISSUER", ""), "aud", "library", "sub", "ada")
                .forEach((name, value) -> addIfAbsent(complete, name, value));

        var token = SIGNER.token(type, "{" + complete + "}");

        assertThat(services.get(service, "/who", "Authorization", "Bearer " + token).body())
                .matches(
                        body ->
                                expected.equals(REFUSED)
                                        ? body.contains(REFUSED)
                                        : body.equals(expected),
                        expected);
    }

    private static void addIfAbsent(StringBuilder claims, String name, String value) {
        if (claims.indexOf("'" + name + "':") < 0) {
            claims.append(",'%s':'%s'".formatted(name, value));
        }
    }

    private static Arguments row(String name, String settings, String claims, String expected) {
        return argumentSet(name, settings, "JWT", claims, expected);
    }

    private static Arguments typed(String type, String expected) {
        return argumentSet("type \"" + type + "\"", ANY, type, "'jti':'1'", expected);
    }

    private static String tenant(String inIssuer, String inClaim) {
        return "'iss':'https://login.microsoftonline.com/%s/v2.0','tid':'%s','ver':'2.0','azp':'c'"
                .formatted(inIssuer, inClaim);
    }

    private static String cognito(String client) {
        return "'token_use':'access','auth_time':1,'client_id':'" + client + "'";
    }

    private static String google(boolean isVerified) {
        return "'email':'shop@city.example','email_verified':" + isVerified;
    }
}
