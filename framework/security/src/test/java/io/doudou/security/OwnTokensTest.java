package io.doudou.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;

import io.doudou.app.Application;
import io.doudou.call.Caller;
import io.doudou.call.Tenant;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.option.Settings;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/** A service issues tokens that it, its other nodes and other services accept. */
@Tag("thorough")
class OwnTokensTest {

    private static final String OLD = key("RSA", 2048);
    private static final String NEW = key("RSA", 2048);

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Caller ADA =
            Caller.named("ada").withRoles("reader").withClaims(Map.of("email", "ada@example.org"));

    @AutoClose private final Services services = new Services();

    /** A server with other keys: an issuer must not fetch its own. */
    private final String ownUrl = services.issuer().url();

    private static String key(String algorithm, int bits) {
        try {
            var generator = KeyPairGenerator.getInstance(algorithm);
            generator.initialize(bits);
            var key = generator.generateKeyPair().getPrivate();
            return Base64.getEncoder().encodeToString(key.getEncoded());
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException(missing);
        }
    }

    private Application node(String url, String keys) {
        return services.application(Map.of("GDD_LOGIN_ISSUER", url, "GDD_LOGIN_SIGNING_KEYS", keys))
                .serve(Who.routes())
                .start();
    }

    private static String token(Application node) {
        return TokenSigner.of(node.settings()).sign(ADA, HOUR);
    }

    private String who(Application service, String token) throws Exception {
        return services.get(service, "/who", "Authorization", "Bearer " + token).body();
    }

    @Test
    void aChangeOfTenantKeepsNeitherTheOldClaimNorTheOldRoles() {
        var node =
                services.application(
                        Map.of(
                                "GDD_LOGIN_ISSUER",
                                ownUrl,
                                "GDD_LOGIN_SIGNING_KEYS",
                                OLD,
                                "GDD_LOGIN_TENANT_CLAIM",
                                "org",
                                "GDD_DEFAULTS",
                                "0.6.0"));
        var tokens = TokenSigner.of(node.settings());
        var login = ADA.withClaims(Map.of("org", "acme")).withTenant(Tenant.of("acme"));

        login.run(() -> {
            assertThatThrownBy(() -> tokens.sign(login.withClaims(Map.of("org", "bolt")), HOUR))
                    .hasMessageContaining("choose the tenant with withTenant");
            var moved = login.withTenant(Tenant.of("bolt"));
            assertThatThrownBy(() -> tokens.sign(moved, HOUR))
                    .hasMessageContaining("roles in its present tenant");
            assertThatThrownBy(() ->
                            moved.withClaims(Map.of())
                                    .run(() -> tokens.sign(Caller.current(), HOUR)))
                    .hasMessageContaining("roles in its present tenant");
            assertThat(tokens.sign(login, HOUR)).isNotEmpty();
            var token = tokens.sign(moved.withRoles("reader"), HOUR);
            assertThat(Base64.getUrlDecoder().decode(token.split("\\.")[1]))
                    .asString(UTF_8)
                    .contains("\"org\":\"bolt\"");
        });
    }

    @Test
    void theIssuerAcceptsItsOwnTokensUntilTheyExpire() throws Exception {
        var node = node(ownUrl, OLD);
        var longAgo = TokenSigner.of(node.settings(), new ManualTicker());

        assertThat(who(node, token(node))).isEqualTo("ada [reader]");
        assertThat(services.get(node, "/email", "Authorization", "Bearer " + token(node)).body())
                .isEqualTo("ada@example.org");
        assertThat(who(node, longAgo.sign(ADA, HOUR))).contains("token.expired");
    }

    @Test
    void anotherServiceFindsTheKeysByDiscoveryAndFollowsARotation() throws Exception {
        var current = new AtomicReference<Application>();
        var balancer =
                Route.of(
                        "Forward",
                        "GET",
                        "/.well-known/{file}",
                        it ->
                                Response.content(
                                        "application/json",
                                        services.get(requireNonNull(current.get()), it.path())
                                                .body()));
        var url =
                services.plain(Map.of())
                        .serve(Routes.of("balancer", Who.class).route(balancer))
                        .start()
                        .address();
        var before = node(url, OLD);
        current.set(before);
        var other = node(url, "");
        assertThat(who(other, token(before))).isEqualTo("ada [reader]");

        var announcing = node(url, OLD + "," + NEW);
        var switched = node(url, NEW + "," + OLD);
        current.set(announcing);

        for (var service : List.of(other, announcing, switched)) {
            assertThat(who(service, token(switched))).isEqualTo("ada [reader]");
            assertThat(who(service, token(before))).isEqualTo("ada [reader]");
        }
        assertThat(who(node(url, NEW), token(before))).contains("token.invalid");
    }

    @Test
    void keysMayBePemAndOnlyTheirPublicPartsAreServed() throws Exception {
        var lines = OLD.replaceAll(".{64}", "$0\n");
        var pem = "-----BEGIN PRIVATE KEY-----\n" + lines + "\n-----END PRIVATE KEY-----\n";

        var served = services.get(node(ownUrl, pem + NEW), "/.well-known/jwks.json").body();

        assertThat(JWKSet.parse(served).getKeys()).hasSize(2).noneMatch(JWK::isPrivate);
    }

    @Test
    void aMissingOrUnusableKeyStopsTheStart() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TokenSigner.of(Settings.none()))
                .withMessageContainingAll("GDD_LOGIN_SIGNING_KEYS", "openssl");
        for (var key : List.of("change-me", OLD.substring(40), key("RSA", 1024), key("EC", 256))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> node(ownUrl, NEW + "," + key))
                    .withMessageStartingWith("key 2 of GDD_LOGIN_SIGNING_KEYS")
                    .withMessageNotContaining(key)
                    .withNoCause();
        }
    }

    @Test
    void keysNeedAnIssuerAndExcludeTheFlowsOfAnIdentityProvider() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> node("", OLD))
                .withMessageContaining("needs GDD_LOGIN_ISSUER");
        var withClient = Map.of("GDD_LOGIN_SIGNING_KEYS", OLD, "GDD_LOGIN_CLIENT_ID", "library");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> services.application(withClient))
                .withMessageContaining("no token endpoint");
    }

    @Test
    void claimsGiveATokenNoMoreThanItsCallerHas() throws Exception {
        var node = node(ownUrl, OLD);
        var signer = TokenSigner.of(node.settings());
        var earlier =
                ADA.withClaims(
                        Map.of("iss", ownUrl, "sub", "root", "roles", List.of("admin"), "exp", 1));
        var grouped = ADA.withClaims(Map.of("groups", List.of("admin")));

        assertThat(who(node, signer.sign(earlier, HOUR))).isEqualTo("ada [reader]");
        assertThatIllegalArgumentException().isThrownBy(() -> signer.sign(grouped, HOUR));
        assertThatIllegalArgumentException().isThrownBy(() -> signer.sign(Caller.UNKNOWN, HOUR));
        assertThatIllegalArgumentException().isThrownBy(() -> signer.sign(ADA, Duration.ZERO));
    }

    @Test
    void aClaimThatWouldBeReplacedIgnoredOrGarbledIsRefused() {
        var signer = TokenSigner.of(node(ownUrl, OLD).settings());
        var claims =
                Map.of(
                        "aud",
                        "password-reset",
                        "typ",
                        "refresh",
                        "token_use",
                        "refresh",
                        "nbf",
                        4_000_000_000L,
                        "exp",
                        1,
                        "jti",
                        "mine",
                        "since",
                        Instant.EPOCH,
                        "visits",
                        List.of(Map.of("at", Instant.EPOCH)));

        claims.forEach((name, value) ->
                assertThatIllegalArgumentException()
                        .isThrownBy(() -> signer.sign(ADA.withClaims(Map.of(name, value)), HOUR))
                        .withMessageContaining("claim " + name));
        var earlier = ADA.withClaims(Map.of("iss", ownUrl, "exp", 1, "aud", "password-reset"));
        assertThatIllegalArgumentException().isThrownBy(() -> signer.sign(earlier, HOUR));
    }

    @Test
    void arraysAndRecordsOfJsonValuesAreClaims() throws Exception {
        var signer = TokenSigner.of(node(ownUrl, OLD).settings());
        var member = ADA.withClaims(Map.of("plan", new Plan("team", new int[] {1, 2})));
        var dated = ADA.withClaims(Map.of("plan", new Plan("team", Instant.EPOCH)));

        assertThat(JWSObject.parse(signer.sign(member, HOUR)).getPayload().toJSONObject())
                .containsEntry("plan", Map.of("name", "team", "detail", List.of(1L, 2L)));
        assertThatIllegalArgumentException().isThrownBy(() -> signer.sign(dated, HOUR));
    }

    record Plan(String name, Object detail) {}

    @Test
    void anOwnTokenIsNeverTakenForAnIdToken() throws Exception {
        var node = node(ownUrl, OLD);
        var signer = TokenSigner.of(node.settings());

        for (var claims :
                List.<Map<String, Object>>of(
                        Map.of("tid", "a", "ver", 1), Map.of("nonce", "n", "aud", "library"))) {
            assertThat(who(node, signer.sign(ADA.withClaims(claims), HOUR)))
                    .isEqualTo("ada [reader]");
        }
    }
}
