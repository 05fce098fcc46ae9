package io.doudou.gateway.login;

import io.doudou.call.Caller;
import io.doudou.http.FieldList;
import io.doudou.http.Filter;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.Response;

import java.util.Set;

/**
 * Decides which credentials a service gets from a gateway that has a login. The caller is never
 * named in a header that a service would have to believe: a service gets only credentials that it
 * can verify itself.
 *
 * @param isTrusted whether the service may see the credentials of callers
 * @param keyHeaders the headers in which callers send keys
 */
record CredentialFilter(boolean isTrusted, Set<String> keyHeaders) implements Filter {

    private static final String AUTHORIZATION = "Authorization";

    @Override
    public Response filter(Request request, Handler next) throws Exception {
        var headers = FieldList.of(request.headers()).copy();
        SessionHeaders.removeFrom(headers);
        if (isTrusted) {
            Caller.current().authorization().ifPresent(token -> headers.set(AUTHORIZATION, token));
        } else {
            headers.remove(AUTHORIZATION);
            keyHeaders.forEach(headers::remove);
        }
        return SessionHeaders.without(next.handle(with(request, headers)));
    }

    private static Request with(Request request, FieldList headers) {
        return new Request(
                request.method(),
                request.path(),
                request.query(),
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
