package io.doudou.http.filter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.http.FieldList;
import io.doudou.http.Filter;
import io.doudou.http.Handler;
import io.doudou.http.Headers;
import io.doudou.http.HttpOptions;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.text.AddressRanges;
import io.doudou.http.text.HeaderNames;
import io.doudou.option.Settings;
import io.doudou.system.SystemOptions;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Restores the client's address ({@code X-Forwarded-For}, else {@code X-Real-IP}), scheme ({@code
 * X-Forwarded-Proto}), host ({@code X-Forwarded-Host}) and stripped path prefix ({@code
 * X-Forwarded-Prefix}). Applies only when the peer is a trusted proxy, because any other client
 * could forge these headers.
 *
 * @param trusted see {@code HttpOptions.TRUSTED_PROXIES}
 * @param gatewayKey the secret by which the system's gateway is known at any address; may be empty
 */
public record ProxyHeaders(AddressRanges trusted, String gatewayKey) implements Filter {

    /**
     * Allows no two slashes at the beginning, which would name another host. Possessive, because
     * backtracking takes stack for each segment.
     */
    private static final Pattern PATH = Pattern.compile("(?:/[\\w.~%-]+)*+/?");

    public static ProxyHeaders of(Settings settings) {
        return new ProxyHeaders(
                AddressRanges.of(settings.get(HttpOptions.TRUSTED_PROXIES)),
                SystemOptions.gatewayKey(settings));
    }

    /** Whether no peer is trusted. */
    public boolean isOff() {
        return trusted.isEmpty() && gatewayKey.isEmpty();
    }

    @Override
    public Response filter(Request request, Handler next) throws Exception {
        return next.handle(restored(request));
    }

    /** The request as the client sent it; unchanged unless it came from a trusted proxy. */
    public Request restored(Request request) {
        return isFromGateway(request)
                        || (!trusted.isEmpty() && trusted.contains(request.remoteAddress()))
                ? originalRequest(request)
                : request;
    }

    private boolean isFromGateway(Request request) {
        var sent = FieldList.of(request.headers()).get(SystemOptions.GATEWAY_HEADER);
        return sent != null
                && !gatewayKey.isEmpty()
                && MessageDigest.isEqual(sent.getBytes(UTF_8), gatewayKey.getBytes(UTF_8));
    }

    /** The request as the client sent it to the first of our proxies. */
    private Request originalRequest(Request request) {
        var addresses =
                list(request, "X-Forwarded-For").stream().map(ProxyHeaders::withoutPort).toList();
        int proxies = proxies(addresses);
        var client = addresses.isEmpty() ? realAddress(request) : nth(addresses, proxies);
        return new Request(
                request.method(),
                request.path(),
                request.query(),
                request.pathVariables(),
                headers(request, proxies),
                request.body(),
                client,
                scheme(request, proxies),
                request.protocol(),
                request.arguments(),
                request.answerEncoding(),
                prefix(request),
                request.root());
    }

    /**
     * How many trusted proxies the request has passed, including the peer. Each appends the address
     * of its own peer, so the client is the last listed address that is none of them.
     */
    private int proxies(List<String> addresses) {
        int count = 1;
        while (count < addresses.size() && trusted.contains(nth(addresses, count))) {
            count++;
        }
        return count;
    }

    private static String realAddress(Request request) {
        return withoutPort(
                request.headers().first("X-Real-IP").orElse(request.remoteAddress()).strip());
    }

    /** Azure's balancers write {@code 203.0.113.7:50123} and {@code [2001:db8::7]:50123}. */
    private static String withoutPort(String address) {
        if (address.startsWith("[") && address.indexOf(']') > 0) {
            return address.substring(1, address.indexOf(']'));
        }
        var colon = address.indexOf(':');
        var isOnly = colon >= 0 && colon == address.lastIndexOf(':');
        return isOnly ? address.substring(0, colon) : address;
    }

    private static String scheme(Request request, int proxies) {
        var values = list(request, "X-Forwarded-Proto");
        var scheme = values.isEmpty() ? "" : nth(values, proxies).toLowerCase(Locale.ROOT);
        return scheme.equals("http") || scheme.equals("https") ? scheme : request.scheme();
    }

    /** Joins the prefixes that the proxies have stripped, the outermost first. */
    private static String prefix(Request request) {
        var prefix = String.join("", list(request, "X-Forwarded-Prefix"));
        if (!PATH.matcher(prefix).matches()) {
            return "";
        }
        return prefix.endsWith("/") ? prefix.substring(0, prefix.length() - 1) : prefix;
    }

    private static Headers headers(Request request, int proxies) {
        var forwarded = list(request, "X-Forwarded-Host");
        // Azure's name for it.
        var values = forwarded.isEmpty() ? list(request, "X-Original-Host") : forwarded;
        var headers = FieldList.of(request.headers()).copy();
        // A handler may show its headers to the client.
        headers.remove(SystemOptions.GATEWAY_HEADER);
        if (!values.isEmpty() && isHost(nth(values, proxies))) {
            headers.set(HeaderNames.HOST, nth(values, proxies));
        }
        return headers;
    }

    /** Whether the text has only characters of a host and port (RFC 3986, 3.2.2). */
    private static boolean isHost(String text) {
        for (int i = 0; i < text.length(); i++) {
            var c = text.charAt(i);
            if (c >= 128 || (!Character.isLetterOrDigit(c) && ".-_:[]".indexOf(c) < 0)) {
                return false;
            }
        }
        return !text.isEmpty();
    }

    /** The value from the outermost trusted proxy; the first one if the list is shorter. */
    private static String nth(List<String> list, int fromEnd) {
        return list.get(Math.max(0, list.size() - fromEnd));
    }

    private static List<String> list(Request request, String name) {
        var values = new ArrayList<String>();
        for (var header : request.headers().all(name)) {
            for (var value : header.split(",")) {
                values.add(value.strip());
            }
        }
        return values;
    }
}
