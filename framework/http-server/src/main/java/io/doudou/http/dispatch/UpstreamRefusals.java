package io.doudou.http.dispatch;

import io.doudou.fault.Fault;
import io.doudou.warning.WarnOnce;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Set;

/**
 * Recognizes another service's complaint about a request of this program. It names parameters and
 * paths that the program's own caller has never seen. Thread-safe.
 */
public final class UpstreamRefusals {

    private static final Logger LOG = System.getLogger(FaultResponses.class.getName());

    private static final Set<String> CODES =
            Set.of("request.invalid", "route.unknown", "method.not-allowed", "procedure.unknown");

    private final boolean isBinding;
    private final WarnOnce warning = new WarnOnce();

    /**
     * @param isBinding false for a program with earlier defaults, which passes them on
     */
    public UpstreamRefusals(boolean isBinding) {
        this.isBinding = isBinding;
    }

    /** Whether the caller gets a 502 in place of this fault. */
    boolean replaces(Fault fault) {
        if (fault.service().isEmpty() || !CODES.contains(fault.code())) {
            return false;
        }
        if (!isBinding && warning.isDue()) {
            LOG.log(
                    Level.WARNING,
                    "{0} refused a request of this program with {1}, which is passed on to the"
                            + " caller; with doudou.defaults 0.4.0 it becomes a 502, so check the"
                            + " values first, or catch the fault",
                    fault.service(),
                    fault.code());
        }
        return isBinding;
    }
}
