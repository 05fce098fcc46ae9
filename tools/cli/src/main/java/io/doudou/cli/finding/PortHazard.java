package io.doudou.cli.finding;

import io.doudou.cli.finding.Shipment.Fact;
import io.doudou.system.SystemOptions;

import java.util.List;

/** The ways in which the ports of a program expose it, whatever its methods allow. */
enum PortHazard implements Hazard {
    OPEN_MANAGEMENT {
        @Override
        public List<Finding> find(Shipment shipment) {
            var settings = shipment.settings();
            // A proxy on the same machine passes on the pages of the main port.
            var isHidden =
                    settings.is("GDD_HOST", LOOPBACK)
                            && (shipment.isGateway() || settings.hasAny("GDD_MANAGE_PORT"));
            return when(
                    settings.is("GDD_MANAGE_ENABLE", "true|on")
                            && settings.lacks("GDD_MANAGE_PASS", "GDD_MANAGE_ROLE")
                            && !isHidden,
                    "The management pages have no password, so anyone who reaches them reads the"
                            + " settings, metrics and nodes"
                            + (shipment.takesPostedEvents() ? ", and can post events." : "."),
                    "Set GDD_MANAGE_USER and GDD_MANAGE_PASS.");
        }
    },

    OPEN_REGISTRY {
        @Override
        public List<Finding> find(Shipment shipment) {
            var settings = shipment.settings();
            var harm =
                    "so anyone on the network can pose as a node"
                            + (shipment.takesPostedEvents() ? ", and post events." : ".");
            if (shipment.usesRegistry("mdns")) {
                return when(
                        true, "mDNS has no key, " + harm, "Set GDD_REGISTRY=gossip, with a key.");
            }
            var isReachable =
                    shipment.usesRegistry("gossip") && !settings.is("GDD_MEM_BIND", LOOPBACK);
            return settings.lacks("GDD_MEM_KEY")
                    ? when(
                            isReachable,
                            "Gossip has no key, " + harm,
                            "Set GDD_MEM_KEY to the output of \"openssl rand -base64 32\".")
                    : when(
                            isReachable && settings.is("GDD_MEM_ENCRYPTION", "understood|sent"),
                            "Gossip still reads plain messages, " + harm,
                            "Once all nodes have the key, set GDD_MEM_ENCRYPTION=demanded.");
        }
    },

    ALL_PROTOCOLS {
        @Override
        public List<Finding> find(Shipment shipment) {
            return when(
                    shipment.has(Fact.RPC_LIBRARIES)
                            && !shipment.has(Fact.PRESET_PROTOCOLS)
                            && !shipment.isGateway()
                            && !shipment.settings().hasAny("GDD_PROTOCOLS"),
                    "Without GDD_PROTOCOLS, gRPC and go-micro reach every method past a proxy's"
                            + " rules for paths.",
                    "Set GDD_PROTOCOLS=http where it runs, or in .env.example with doudou.defaults"
                            + " 0.6.0.");
        }
    },

    SHARED_LIMIT {
        @Override
        public List<Finding> find(Shipment shipment) {
            var settings = shipment.settings();
            return when(
                    countsAddresses(shipment)
                            && settings.lacks("GDD_HTTP_TRUSTED_PROXIES")
                            && (shipment.isGateway()
                                    || settings.lacks(SystemOptions.GATEWAY_KEY.key())),
                    "It counts requests or wrong passwords by address and trusts no proxy, so"
                            + " behind one all clients share one limit.",
                    "List the balancer or ingress in GDD_HTTP_TRUSTED_PROXIES.");
        }
    };

    private static final String LOOPBACK = "localhost|127\\.[\\d.]+|\\[?::1]?";

    /** The limits for callers count those that have not logged in by their address. */
    private static boolean countsAddresses(Shipment shipment) {
        var settings = shipment.settings();
        var hasAnonymous =
                shipment.mayStartOpen()
                        || shipment.isGateway()
                        || shipment.code().methods().anyMatch(it -> it.access().equals("anyone"));
        return settings.hasAny("GDD_RATE_ADDRESS", "GDD_LOGIN_PASSWORDS")
                || (hasAnonymous && settings.hasAny("GDD_RATE_CALLER", "GDD_RATE_ROUTES"))
                || shipment.code().uses().calls("security.Passwords.check");
    }
}
