package io.doudou.http.client;

import io.doudou.call.CallScope;
import io.doudou.http.AccessOptions;
import io.doudou.option.Settings;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Keeps the metadata of a call, such as its tenant, from third parties: the {@code @Remote}
 * services that would not get the caller's token either. Thread-safe.
 */
final class ThirdPartyMetadata {

    private static final Logger LOG = System.getLogger(TypedClient.class.getName());

    private final String service;
    private final Settings settings;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    ThirdPartyMetadata(String service, Settings settings) {
        this.service = service;
        this.settings = settings;
    }

    /**
     * Whether a remote call leaves out the metadata of this scope.
     *
     * @param server empty for the usual one
     */
    boolean isWithheld(CallScope scope, String server) {
        var name = server.isEmpty() ? service : service + "-" + server;
        if (scope.metadata().isEmpty()
                || Clients.fixedAddresses(name, settings).isEmpty()
                || AccessOptions.forwardsTo(name, settings)) {
            return false;
        }
        if (!hasWarned.getAndSet(true)) {
            LOG.log(
                    Level.WARNING,
                    "{0} is taken for a third party, and gets no metadata in baggage; if it is"
                            + " yours, list it in {1}",
                    name,
                    AccessOptions.FORWARD.key());
        }
        return true;
    }
}
