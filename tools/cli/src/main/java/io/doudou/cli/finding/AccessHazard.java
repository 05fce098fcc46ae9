package io.doudou.cli.finding;

import io.doudou.cli.finding.Shipment.Fact;
import io.doudou.cli.finding.ShippedCode.Method;
import io.doudou.contract.Attribute;
import io.doudou.wiring.SystemProgram.Trait;

import java.util.List;
import java.util.stream.Stream;

/** The ways in which a method admits more callers than its author expects. */
enum AccessHazard implements Hazard {
    OPEN_METHODS {
        @Override
        public List<Finding> find(Shipment shipment) {
            var code = shipment.code();
            var open = names(code.methodsWithoutRule());
            var isUnlisted =
                    code.program().has(Trait.UNKNOWN_ROUTES)
                            && !code.uses().calls("http.Routes.allowing");
            return when(
                    shipment.mayStartOpen()
                            && !shipment.isGateway()
                            && (isUnlisted || !open.isEmpty()),
                    "%s anyone who reaches the port may call %s%s."
                            .formatted(
                                    cause(shipment),
                                    open.isEmpty()
                                            ? "the methods without an access rule"
                                            : Finding.few(open),
                                    unlessFiltered(shipment)),
                    "Run \"doudou add login\", or mark what is for everyone with @PermitAll.");
        }
    },

    OPEN_GATEWAY {
        @Override
        public List<Finding> find(Shipment shipment) {
            return when(
                    shipment.mayStartOpen() && shipment.isGateway(),
                    "%s the gateway lets every caller through to the services%s."
                            .formatted(cause(shipment), unlessFiltered(shipment)),
                    "Run \"doudou add login\", and give the gateway the issuer of the services.");
        }
    },

    GATEWAY_METHODS {
        @Override
        public List<Finding> find(Shipment shipment) {
            var unmarked =
                    names(
                            shipment.code()
                                    .methods()
                                    .filter(it -> !it.isPublic())
                                    .filter(it -> !it.access().matches("roles:.*|nobody")));
            return when(
                    shipment.isGateway() && !unmarked.isEmpty(),
                    "The gateway serves %s itself, so outside callers reach it without @Public."
                            .formatted(Finding.few(unmarked)),
                    "Mark it with @Public or @RolesAllowed, or move it to a service.");
        }
    },

    FOREIGN_ROUTES {
        @Override
        public List<Finding> find(Shipment shipment) {
            return when(
                    shipment.isGateway()
                            && SHARED_REGISTRIES.stream().anyMatch(shipment::usesRegistry)
                            && shipment.settings().lacks("GDD_GATEWAY_SERVICES"),
                    "The gateway routes the public methods of every service in the registry, also"
                            + " those of other teams.",
                    "List yours in GDD_GATEWAY_SERVICES.");
        }
    },

    OPEN_REGISTRATION {
        @Override
        public List<Finding> find(Shipment shipment) {
            var methods = names(forAnyUser(shipment));
            return when(
                    shipment.has(Fact.OPEN_REGISTRATION) && !methods.isEmpty(),
                    "Anyone can register at accounts and then call %s, which never asks who calls."
                            .formatted(Finding.few(methods)),
                    "Add @RolesAllowed, or @Authenticated if it is for all users; or give"
                            + " Accounts.register a role.");
        }
    },

    ANY_USER_WRITES {
        @Override
        public List<Finding> find(Shipment shipment) {
            var writes = names(forAnyUser(shipment).filter(AccessHazard::changesRows));
            return when(
                    !shipment.has(Fact.OPEN_REGISTRATION) && !writes.isEmpty(),
                    "Every user who logs in may call %s, which never asks who calls."
                            .formatted(Finding.few(writes)),
                    "Add @RolesAllowed, check Caller.current(), or add @Authenticated if it is for"
                            + " all users.");
        }
    },

    MOCK_EXAMPLES {
        @Override
        public List<Finding> find(Shipment shipment) {
            return when(
                    shipment.code().uses().calls("http.Routes.withExamplesOnPrefer"),
                    "A request with the header Prefer gets an example, and its method does not"
                            + " run.",
                    "Remove withExamplesOnPrefer() from the main class.");
        }
    };

    /** Servers that several teams use. A gossip key or a namespace belongs to one system. */
    private static final List<String> SHARED_REGISTRIES =
            List.of("consul", "etcd", "eureka", "nats", "redis", "zookeeper");

    private static String cause(Shipment shipment) {
        return shipment.settings().isComplete()
                ? "The settings have no authentication, so"
                : "It also starts without authentication, and then";
    }

    private static String unlessFiltered(Shipment shipment) {
        return shipment.code().hasFilters() ? ", unless a filter of yours refuses them" : "";
    }

    /** The methods that any user reaches, and that treat all users alike. */
    private static Stream<Method> forAnyUser(Shipment shipment) {
        return shipment.code()
                .methodsWithoutRule()
                .filter(_ -> shipment.admitsAnyUser())
                .filter(it -> it.isPublic() || !shipment.has(Fact.IN_SYSTEM))
                .filter(shipment.code()::ignoresCaller);
    }

    /** A POST may well be a search, or add a row that belongs to no user. */
    private static boolean changesRows(Method method) {
        return method.block().get(Attribute.ROUTE).matches("(PUT|PATCH|DELETE) .*");
    }

    private static List<String> names(Stream<Method> methods) {
        return methods.map(Method::name).distinct().toList();
    }
}
