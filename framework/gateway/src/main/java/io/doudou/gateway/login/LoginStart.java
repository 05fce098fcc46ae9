package io.doudou.gateway.login;

import io.doudou.http.Access;
import io.doudou.http.MediaType;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.text.Percent;

import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * The address to which a static page sends the browser to log in. It only requires a login, which
 * starts the redirects to the issuer, and then leads to the path in the parameter {@code to}.
 */
public final class LoginStart {

    /** A path of this host. Browsers read a backslash as a slash, and drop tabs and line breaks. */
    private static final Pattern LOCAL = Pattern.compile("/(?!/)[^\\\\\\p{Cntrl}]*");

    private static final String PARAMETER = "to=";

    private LoginStart() {}

    public static Route route() {
        return Route.of("StartLogin", "GET", "/login/start", LoginStart::redirect)
                .producing(MediaType.ANY)
                .allowing(Access.LOGGED_IN);
    }

    private static Response redirect(Request request) {
        var target =
                Arrays.stream(request.query().split("&"))
                        .filter(pair -> pair.startsWith(PARAMETER))
                        .map(pair -> Percent.decodeForm(pair.substring(PARAMETER.length())))
                        .filter(LOCAL.asMatchPredicate())
                        .findFirst()
                        .orElse(request.link("/"));
        return Response.of(302).with("Location", target).with("Cache-Control", "no-store");
    }
}
