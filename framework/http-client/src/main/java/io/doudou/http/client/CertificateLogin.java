package io.doudou.http.client;

import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.http.AccessOptions;
import io.doudou.http.ClientOptions;
import io.doudou.http.Outgoing;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.text.CertificateMark;
import io.doudou.http.text.ServiceList;
import io.doudou.option.Settings;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Decides which calls log in with the program's client certificate. All calls share the connections
 * that present it, so each of the others says that it is not the caller. Thread-safe.
 */
final class CertificateLogin {

    private static final Logger LOG = System.getLogger(TypedClient.class.getName());

    private static final int UNAUTHORIZED = 401;

    private final boolean hasCertificate;
    private final ServiceList fallback;
    private final Set<String> explained = ConcurrentHashMap.newKeySet();
    private volatile BooleanSupplier isOwnThread = () -> true;

    CertificateLogin(Settings settings) {
        this.hasCertificate = !settings.get(ClientOptions.OWN_CERTIFICATE).isEmpty();
        this.fallback = ServiceList.of(settings.get(AccessOptions.PROGRAM_FALLBACK));
    }

    void limitTo(BooleanSupplier ownThreads) {
        isOwnThread = ownThreads;
    }

    /** Returns the function that sends an attempt of a typed client. */
    Function<Outgoing, NodeResponse> ofCall(String service, Function<Outgoing, NodeResponse> send) {
        return !hasCertificate || isOwnWork() || fallback.has(service)
                ? send
                : request -> explain(service, send.apply(withheld(request)));
    }

    /**
     * Returns the function that sends an attempt of a gateway, which is never its own work.
     *
     * @param service a fixed address is listed by its host and port, whatever its path is
     */
    Function<Outgoing, NodeResponse> ofRelay(
            String service, Function<Outgoing, NodeResponse> send) {
        if (!hasCertificate) {
            return send;
        }
        if (fallback.has(service.split("/", 2)[0])) {
            return request -> send.apply(lent(request));
        }
        // That an anonymous visitor is refused needs no explanation.
        return CallScope.current().caller().isKnown()
                ? request -> explain(service, send.apply(withheld(request)))
                : request -> send.apply(withheld(request));
    }

    private boolean isOwnWork() {
        var scope = CallScope.current();
        return scope.hasCaller()
                ? scope.caller().equals(Caller.PROGRAM)
                : isOwnThread.getAsBoolean();
    }

    private static Outgoing withheld(Outgoing request) {
        var headers = request.headers().copy();
        CertificateMark.withhold(headers);
        return request.withHeaders(headers);
    }

    private static Outgoing lent(Outgoing request) {
        var headers = request.headers().copy();
        CertificateMark.lend(headers);
        return request.withHeaders(headers);
    }

    /** Says once for each service why the certificate was not enough. */
    private NodeResponse explain(String service, NodeResponse response) {
        if (response.status() == UNAUTHORIZED && explained.add(service)) {
            LOG.log(
                    Level.WARNING,
                    "{0} requires a login, but this program''s client certificate logs in only for"
                            + " its own work, and this call is not; to call with its rights, use"
                            + " Caller.PROGRAM.run or list the service in {1}",
                    service,
                    AccessOptions.PROGRAM_FALLBACK.key());
        }
        return response;
    }
}
