package io.doudou.gateway.login;

import io.doudou.call.Caller;
import io.doudou.fault.Fault;
import io.doudou.http.CheckedFilter;
import io.doudou.http.FieldList;
import io.doudou.http.Filter;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.text.ParameterName;
import io.doudou.http.text.Percent;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which credentials a service gets from a gateway that has a login. The caller is never
 * named in a header that a service would have to believe: a service gets only credentials that it
 * can verify itself.
 *
 * @param isTrusted whether the service may see the credentials of callers
 * @param keyHeaders the headers in which callers send keys
 * @param keyParameters the same for the query
 * @param keyCookies the same for cookies
 */
record CredentialFilter(
        boolean isTrusted,
        Set<String> keyHeaders,
        Set<String> keyParameters,
        Set<String> keyCookies)
        implements Filter {

    private static final String AUTHORIZATION = "Authorization";
    private static final String SUBPROTOCOLS = "Sec-WebSocket-Protocol";
    private static final String BEARER = "bearer";
    private static final String REFERER = "Referer";

    @Override
    public Response filter(Request request, Handler next) throws Exception {
        var headers = FieldList.of(request.headers()).copy();
        SessionHeaders.removeFrom(headers, isTrusted ? Set.of() : keyCookies, isTrusted);
        return SessionHeaders.without(
                isTrusted
                        ? withToken(request, headers, next)
                        : withoutCredentials(request, headers, next),
                isTrusted);
    }

    private static Response withToken(Request request, FieldList headers, Handler next)
            throws Exception {
        if (!CheckedFilter.hasChanged(request, AUTHORIZATION)) {
            Caller.current().authorization().ifPresent(token -> headers.set(AUTHORIZATION, token));
        }
        return next.handle(with(request, request.query(), headers));
    }

    /** A header that a filter has set is meant for this service, and stays. */
    private Response withoutCredentials(Request request, FieldList headers, Handler next)
            throws Exception {
        Stream.concat(Stream.of(AUTHORIZATION), keyHeaders.stream())
                .filter(name -> !CheckedFilter.hasChanged(request, name))
                .forEach(headers::remove);
        cleanReferer(headers);
        var hadBearer = removeBearer(headers);
        var response = next.handle(with(request, withoutKeys(request.query()), headers));
        // A browser gives up unless one of its subprotocols is chosen.
        return hadBearer && response.headers().first(SUBPROTOCOLS).isEmpty()
                ? response.with(SUBPROTOCOLS, BEARER)
                : response;
    }

    /** A page that was opened with a key repeats it in all its requests. */
    private void cleanReferer(FieldList headers) {
        var page = keyParameters.isEmpty() ? null : headers.get(REFERER);
        if (page != null && page.contains("?")) {
            var query = page.indexOf('?') + 1;
            headers.set(REFERER, page.substring(0, query) + withoutKeys(page.substring(query)));
        }
    }

    /** Removes a token from the subprotocols of a WebSocket; false if there is none. */
    private static boolean removeBearer(FieldList headers) {
        if (headers.get(SUBPROTOCOLS) == null) {
            return false;
        }
        var offered =
                new ArrayList<>(
                        List.of(String.join(",", headers.all(SUBPROTOCOLS)).split(",", -1)));
        offered.replaceAll(String::strip);
        var at = offered.indexOf(BEARER);
        if (at < 0 || at + 1 == offered.size()) {
            return false;
        }
        offered.subList(at, at + 2).clear();
        headers.remove(SUBPROTOCOLS);
        if (!offered.isEmpty()) {
            headers.add(SUBPROTOCOLS, String.join(", ", offered));
        }
        return true;
    }

    private String withoutKeys(String query) {
        return keyParameters.isEmpty()
                ? query
                : Stream.of(query.split("&", -1))
                        .filter(pair -> !isKey(pair.split("=", 2)[0]))
                        .collect(Collectors.joining("&"));
    }

    /** In every spelling that the login accepts. */
    private boolean isKey(String encodedName) {
        try {
            var name = Percent.decodeForm(encodedName);
            return keyParameters.stream().anyMatch(key -> ParameterName.isSame(name, key));
        } catch (Fault notUtf8) {
            return false;
        }
    }

    private static Request with(Request request, String query, FieldList headers) {
        return new Request(
                request.method(),
                request.path(),
                query,
                request.pathVariables(),
                headers,
                request.body(),
                request.remoteAddress(),
                request.scheme(),
                request.protocol(),
                request.arguments(),
                request.answerEncoding(),
                request.prefix(),
                request.root());
    }
}
