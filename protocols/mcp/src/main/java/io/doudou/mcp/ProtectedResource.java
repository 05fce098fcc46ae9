package io.doudou.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.tree.Json;
import io.doudou.http.HttpOptions;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.filter.ProxyHeaders;
import io.doudou.http.text.AddressRanges;
import io.doudou.option.Settings;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells clients where to get a token for the endpoint (RFC 9728). The module {@code security}
 * checks the tokens, and declares the settings that are read here.
 */
final class ProtectedResource {

    static final String WELL_KNOWN = "/.well-known/oauth-protected-resource";

    private static final String CHALLENGE = "WWW-Authenticate";
    private static final Pattern BEARER = Pattern.compile("\\bBearer\\b( error=\"\\w+\")?");
    private static final Pattern ORIGIN = Pattern.compile("https?://[\\w.:\\[\\]-]+");

    private final String path;
    private final List<String> issuers;
    private final Optional<String> audience;
    private final ProxyHeaders proxies;

    /**
     * @param path of the endpoint, with the root path
     */
    ProtectedResource(Settings settings, String path) {
        this.path = path;
        var others =
                list(settings, "GDD_LOGIN_OTHER_ISSUERS")
                        .map(entry -> entry.substring(entry.indexOf('=') + 1).split("\\s", -1)[0]);
        var main = settings.text("GDD_LOGIN_ISSUER").filter(issuer -> !issuer.isEmpty());
        this.issuers = Stream.concat(main.stream(), others).toList();
        this.audience =
                list(settings, "GDD_LOGIN_AUDIENCE")
                        .filter(name -> name.matches(ORIGIN + "[\\w/.~%-]*") && name.endsWith(path))
                        .findFirst();
        this.proxies =
                new ProxyHeaders(AddressRanges.of(settings.get(HttpOptions.TRUSTED_PROXIES)));
    }

    private static Stream<String> list(Settings settings, String key) {
        return Stream.of(settings.text(key).orElse("").split(",", -1))
                .map(String::strip)
                .filter(part -> !part.isEmpty());
    }

    /** Whether the endpoint accepts tokens. */
    boolean exists() {
        return !issuers.isEmpty();
    }

    /** The metadata, for a request that has passed the filters. */
    Response metadata(Request request) {
        var document =
                Json.object()
                        .put("resource", url(request))
                        .put("authorization_servers", Json.texts(issuers))
                        .put("bearer_methods_supported", Json.texts(List.of("header")));
        return Response.of(200, "application/json", document.compact().getBytes(UTF_8));
    }

    /** The audience if that is the URL of the endpoint; otherwise the URL that the client used. */
    private String url(Request request) {
        var origin = request.origin().filter(ORIGIN.asMatchPredicate()).orElse("http://localhost");
        return audience.orElse(origin + request.prefix() + path);
    }

    /** Adds the address of the metadata to a 401 or 403. */
    Response challenged(Response refusal, Request request) {
        if (!exists()) {
            return refusal;
        }
        var url = url(proxies.restored(request));
        int slash = url.indexOf('/', "https://".length());
        var parameter =
                " resource_metadata=\""
                        + url.substring(0, slash)
                        + WELL_KNOWN
                        + url.substring(slash)
                        + "\"";
        if (refusal.status() == 403) {
            return refusal.with(CHALLENGE, "Bearer error=\"insufficient_scope\"," + parameter);
        }
        var challenge = BEARER.matcher(refusal.headers().first(CHALLENGE).orElse("Bearer"));
        return refusal.with(
                CHALLENGE,
                challenge.replaceFirst(
                        found -> found.group() + (found.group(1) == null ? "" : ",") + parameter));
    }
}
