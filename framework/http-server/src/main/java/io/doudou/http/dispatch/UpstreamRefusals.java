package io.doudou.http.dispatch;

import io.doudou.fault.Fault;
import io.doudou.http.text.ThirdPartyMark;
import io.doudou.warning.WarnOnce;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Set;

/**
 * Recognizes another service's complaint about a request of this program. It names parameters and
 * paths that the program's own caller has never seen. Any refusal of a third party is such a
 * complaint, and may quote this program's key. Thread-safe.
 */
public final class UpstreamRefusals {

    private static final Logger LOG = System.getLogger(FaultResponses.class.getName());

    private static final Set<String> CODES =
            Set.of("request.invalid", "route.unknown", "method.not-allowed", "procedure.unknown");

    private final boolean isBinding;
    private final boolean hidesThirdParties;
    private final WarnOnce warning = new WarnOnce();
    private final WarnOnce thirdPartyWarning = new WarnOnce();

    /**
     * @param isBinding false for a program with earlier defaults, which passes them on
     * @param hidesThirdParties the same for the refusals of third parties
     */
    public UpstreamRefusals(boolean isBinding, boolean hidesThirdParties) {
        this.hidesThirdParties = hidesThirdParties;
        this.isBinding = isBinding;
    }

    /** Whether the caller gets a 502 in place of this fault. */
    boolean replaces(Fault fault) {
        return isComplaint(fault) || isOfThirdParty(fault);
    }

    private boolean isOfThirdParty(Fault fault) {
        if (!ThirdPartyMark.isOn(fault)) {
            return false;
        }
        if (!hidesThirdParties && thirdPartyWarning.isDue()) {
            LOG.log(
                    Level.WARNING,
                    "the refusal of the third party {0} is passed on to the caller, with its text;"
                            + " with doudou.defaults 0.6.0 it becomes a 502, so catch the fault",
                    fault.service());
        }
        return hidesThirdParties;
    }

    private boolean isComplaint(Fault fault) {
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
