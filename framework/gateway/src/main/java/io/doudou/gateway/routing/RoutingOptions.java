package io.doudou.gateway.routing;

import io.doudou.option.Option;

import java.util.List;

/** The settings of the gateway's routes. */
public final class RoutingOptions {

    /**
     * The services whose public methods are routed, separated by commas; empty for all that the
     * registry lists. Needed with DNS and with fixed addresses, which cannot be listed.
     */
    public static final Option<String> SERVICES = Option.text("GDD_GATEWAY_SERVICES", "");

    /**
     * Publishes whole services that announce no routes, separated by commas: {@code /pay=payments}
     * for a name in the registry, or {@code /pay=http://10.0.0.5:8080}. The prefix is removed from
     * the path unless {@code keep} follows: {@code /pay=payments keep}. Further words are {@code
     * all} for Doudou methods that are not public, {@code sticky} for affinity, and {@code
     * verbatim} to leave redirects and cookies alone.
     */
    public static final Option<String> PREFIXES = Option.text("GDD_GATEWAY_PREFIXES", "");

    /**
     * Sends some requests to one version of a service, separated by commas: {@code orders=2.0 10%}
     * for a share, or {@code orders=2.0 X-Canary:yes} for those with a header. All other requests
     * go to the other versions. It holds only at the gateway; {@code GDD_CANARY} holds for all
     * callers.
     */
    public static final Option<String> VERSIONS = Option.text("GDD_GATEWAY_VERSIONS", "").live();

    /**
     * The time in which single routes must begin their response, in place of {@code
     * GDD_HTTP_REQUEST_TIMEOUT}, separated by commas: {@code POST /reports=5m}. Routes are named as
     * in the log.
     */
    public static final Option<String> TIMEOUTS = Option.text("GDD_GATEWAY_TIMEOUTS", "");

    public static final List<Option<?>> ALL = List.of(SERVICES, PREFIXES, VERSIONS, TIMEOUTS);

    private RoutingOptions() {}
}
