package io.doudou.gateway.login;

import io.doudou.http.AccessOptions;
import io.doudou.http.CheckedFilter;
import io.doudou.http.Filter;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.warning.WarnOnce;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;

/**
 * Keeps a caller's cookies and {@code Authorization} from a service that may be a third party, and
 * says so once. With earlier defaults it only warns.
 */
final class ThirdPartyFilter implements Filter {

    private static final Logger LOG = System.getLogger(LoginRelay.class.getName());
    private static final String COOKIE = "Cookie";
    private static final List<String> SECRET_HEADERS = List.of(COOKIE, "Authorization");

    private final String service;
    private final boolean withholds;
    private final WarnOnce warning = new WarnOnce();

    ThirdPartyFilter(String service, boolean withholds) {
        this.service = service;
        this.withholds = withholds;
    }

    /** A header that a filter has set is meant for this service, and stays. */
    @Override
    public Response filter(Request request, Handler next) throws Exception {
        var passed = request;
        for (var name : SECRET_HEADERS) {
            if (request.headers().first(name).isPresent()
                    && !CheckedFilter.hasChanged(request, name)) {
                warn(name);
                passed = withholds ? passed.without(name) : passed;
            }
        }
        return next.handle(passed);
    }

    private void warn(String header) {
        if (warning.isDue()) {
            LOG.log(
                    Level.WARNING,
                    withholds
                            ? "{0} is taken for a third party, and gets no header {1}; if it is"
                                    + " yours, list it in {2}"
                            : "{0} may be a third party, but gets the header {1} of callers; from"
                                    + " doudou.defaults 0.6.0 on it does not, unless you list it in"
                                    + " {2}",
                    service,
                    header,
                    AccessOptions.FORWARD.key());
        }
    }
}
