package io.doudou.http.client;

import io.doudou.call.CallScope;
import io.doudou.http.AccessOptions;
import io.doudou.http.ClientOptions;
import io.doudou.http.text.ServiceList;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;
import io.doudou.warning.WarnOnce;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/**
 * Keeps the metadata of a call, such as its tenant, from third parties: the {@code @Remote}
 * services at configured addresses that no setting lists. With earlier defaults it only warns.
 * Thread-safe.
 */
final class ThirdPartyMetadata {

    private static final Logger LOG = System.getLogger(TypedClient.class.getName());

    private final String service;
    private final Settings settings;
    private final ServiceList listed;
    private final boolean withholds;
    private final WarnOnce warning = new WarnOnce();

    ThirdPartyMetadata(String service, Settings settings) {
        this.service = service;
        this.settings = settings;
        this.listed = ServiceList.of(settings.get(ClientOptions.METADATA_FORWARD));
        this.withholds = !listed.isUnset() || StricterRule.THIRD_PARTY_METADATA.binds(settings);
    }

    String service() {
        return service;
    }

    /**
     * Whether a remote call leaves out the metadata of this scope.
     *
     * @param server empty for the usual one
     */
    boolean isWithheld(CallScope scope, String server) {
        if (scope.metadata().isEmpty() || !isThirdParty(server)) {
            return false;
        }
        if (warning.isDue()) {
            LOG.log(
                    Level.WARNING,
                    withholds
                            ? "{0} is taken for a third party, and gets no metadata in baggage; if"
                                    + " it is yours, list it in {1}"
                            : "{0} may be a third party, but gets metadata in baggage: list your"
                                  + " own services in {1}, or set it to none, as with the defaults"
                                  + " of 0.3.0",
                    nameOf(server),
                    ClientOptions.METADATA_FORWARD.key());
        }
        return withholds;
    }

    /** Whether a {@code @Remote} interface for this server belongs to a third party. */
    boolean isThirdParty(String server) {
        var name = nameOf(server);
        return Clients.fixedAddresses(name, settings).isPresent()
                && !listed.has(name)
                && !AccessOptions.forwardsTo(name, settings);
    }

    private String nameOf(String server) {
        return server.isEmpty() ? service : service + "-" + server;
    }
}
