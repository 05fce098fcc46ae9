package io.doudou.management.console;

import io.doudou.api.Internal;
import io.doudou.fault.Fault;
import io.doudou.http.Request;

import java.net.InetAddress;
import java.util.regex.Pattern;

/**
 * Decides which requests get users' data and may change something: with a login, all that have
 * passed it; without one, only those from this machine. Never those that a page of another site has
 * sent, because a browser adds a remembered login to them. Immutable.
 */
@Internal
public final class ConsoleAccess {

    /** The refusal of a request that has no login and is not from this machine. */
    static final String LOGIN_NEEDED =
            "Without a login, traces, logs, error texts and dead letters are shown, and changes are"
                    + " made, only on this machine: at localhost, and not through a proxy. Set"
                    + " GDD_MANAGE_USER and GDD_MANAGE_PASS, or GDD_MANAGE_ROLE.";

    /** Headers that show a proxy, which may be on this machine while its client is not. */
    private static final Pattern FORWARDING =
            Pattern.compile(
                    "forwarded|via|x-(forwarded|original|envoy)-.*|x-forwarded|.*-(client|real|connecting)-ip",
                    Pattern.CASE_INSENSITIVE);

    private static final Pattern PORT = Pattern.compile(":[0-9]{1,5}$");

    private final boolean hasLogin;

    public ConsoleAccess(ConsoleSettings settings) {
        this.hasLogin = settings.hasLogin();
    }

    /** Whether a request, which has passed the login if there is one, gets users' data. */
    public boolean isTrusted(Request request) {
        return hasLogin ? !isCrossSite(request) : isLocal(request);
    }

    /**
     * Refuses a request that is not {@link #isTrusted trusted}.
     *
     * @throws Fault 403
     */
    public void requireTrusted(Request request) {
        requireSameOrigin(request);
        if (!isTrusted(request)) {
            throw new Fault(403, "console.no-login", LOGIN_NEEDED);
        }
    }

    /**
     * Refuses a request from a page of another origin.
     *
     * @throws Fault 403
     */
    public static void requireSameOrigin(Request request) {
        if (isCrossSite(request)) {
            throw new Fault(
                    403,
                    "console.cross-site",
                    "A page of another origin has sent this request. No setting allows that; open"
                            + " the console at the address of this node.");
        }
    }

    /**
     * Whether a program or a page of this machine has sent the request. A loopback connection does
     * not prove it: a proxy may have opened it, or a browser for a page of another site, whose name
     * may even resolve to this machine (DNS rebinding).
     */
    public static boolean isLocal(Request request) {
        var headers = request.headers();
        return isLoopbackAddress(request.remoteAddress())
                && headers.names().stream().noneMatch(FORWARDING.asMatchPredicate())
                && headers.first("Host").filter(ConsoleAccess::isLoopbackHost).isPresent()
                && headers.all("Origin").stream().allMatch(origin -> isOwn(origin, request))
                && !isCrossSite(request);
    }

    /** {@code Sec-Fetch-Site} decides, because a proxy may have changed {@code Host}. */
    private static boolean isCrossSite(Request request) {
        var site = request.headers().first("Sec-Fetch-Site");
        if (site.isPresent()) {
            return !site.get().equals("same-origin") && !site.get().equals("none");
        }
        return !request.headers().all("Origin").stream().allMatch(each -> isOwn(each, request));
    }

    private static boolean isOwn(String origin, Request request) {
        var host = request.headers().first("Host").orElse("");
        return origin.equalsIgnoreCase("http://" + host)
                || origin.equalsIgnoreCase("https://" + host);
    }

    private static boolean isLoopbackHost(String authority) {
        var host = PORT.matcher(authority).replaceFirst("");
        return host.equalsIgnoreCase("localhost") || isLoopbackAddress(host);
    }

    private static boolean isLoopbackAddress(String literal) {
        try {
            return InetAddress.ofLiteral(literal).isLoopbackAddress();
        } catch (IllegalArgumentException noAddress) {
            return false;
        }
    }
}
