package io.doudou.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.tree.Json;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.filter.ProxyHeaders;
import io.doudou.http.tool.OfferedTool;
import io.doudou.option.Settings;

import java.util.Collection;
import java.util.List;
import java.util.function.Function;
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
    private final List<String> audiences;
    private final Scopes scopes;
    private final Function<Request, Collection<OfferedTool>> tools;
    private final ProxyHeaders proxies;

    /**
     * @param path of the endpoint, with the root path
     * @param tools those that a request is about
     */
    ProtectedResource(
            Settings settings, String path, Function<Request, Collection<OfferedTool>> tools) {
        this.tools = tools;
        this.scopes = new Scopes(list(settings, "GDD_LOGIN_ROLES").toList());
        this.path = path;
        var others =
                list(settings, "GDD_LOGIN_OTHER_ISSUERS")
                        .map(entry -> entry.substring(entry.indexOf('=') + 1).split("\\s", -1)[0]);
        var main = settings.text("GDD_LOGIN_ISSUER").filter(issuer -> !issuer.isEmpty());
        this.issuers = Stream.concat(main.stream(), others).toList();
        this.audiences =
                list(settings, "GDD_LOGIN_AUDIENCE")
                        .filter(name -> name.matches(ORIGIN + "[\\w/.~%-]*") && name.endsWith(path))
                        .toList();
        this.proxies = ProxyHeaders.of(settings);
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
        var supported = scopes.forLogin(tools.apply(request));
        if (!supported.isEmpty()) {
            document.put("scopes_supported", Json.texts(supported));
        }
        return Response.of(200, "application/json", document.compact().getBytes(UTF_8));
    }

    /**
     * The URL that the client used. A proxy may hide it, so an audience that is such a URL is
     * preferred: the same, else one of that host, else the first.
     */
    private String url(Request request) {
        var origin = request.origin().filter(ORIGIN.asMatchPredicate()).orElse("http://localhost");
        var used = origin + request.prefix() + path;
        var host = origin.substring(origin.indexOf("://")) + "/";
        return audiences.contains(used)
                ? used
                : Stream.concat(
                                audiences.stream().filter(each -> each.contains(host)),
                                audiences.stream())
                        .findFirst()
                        .orElse(used);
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
            var needed = scopes.afterRefusal(tools.apply(request));
            var scope = needed.isEmpty() ? "" : ", scope=\"" + String.join(" ", needed) + "\"";
            return refusal.with(
                    CHALLENGE, "Bearer error=\"insufficient_scope\"," + parameter + scope);
        }
        var challenge = BEARER.matcher(refusal.headers().first(CHALLENGE).orElse("Bearer"));
        return refusal.with(
                CHALLENGE,
                challenge.replaceFirst(
                        found -> found.group() + (found.group(1) == null ? "" : ",") + parameter));
    }
}
