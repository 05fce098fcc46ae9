package io.doudou.cli.finding;

import io.doudou.cli.kube.ShippedSettings;
import io.doudou.wiring.SystemProgram.Trait;

import java.util.Optional;
import java.util.Set;

/** A program, and what is known of the place where it will run. */
record Shipment(ShippedCode code, ShippedSettings settings, Set<Fact> facts) {

    /** What follows from the project, and not from its classes or settings. */
    enum Fact {
        /** Its image or start script chooses the protocols, unless a setting does. */
        PRESET_PROTOCOLS,
        /** It has the libraries of gRPC or go-micro. */
        RPC_LIBRARIES,
        /** Its start script or image refuses to start without authentication. */
        PACKED_WITH_LOGIN,
        /** Users reach only its public methods, through the gateway of its system. */
        IN_SYSTEM,
        /** Its system has the generated accounts, whose registration is open. */
        OPEN_REGISTRATION
    }

    private static final String ISSUER = "GDD_LOGIN_ISSUER";

    /** With any of these, the program authenticates, is open on purpose, or refuses to start. */
    private static final String[] LOGINS = {
        ISSUER,
        "GDD_LOGIN_AUDIENCE",
        "GDD_LOGIN_API_KEYS",
        "GDD_LOGIN_PASSWORDS",
        "GDD_LOGIN_CERTIFICATES",
        "GDD_LOGIN_DEFAULT",
        "GDD_HTTP_TLS_CLIENT_TRUST"
    };

    private static final String LOGIN_MARK = "META-INF/doudou/needs-login";

    /** A program that builds its own settings, as one in Spring Boot does, may have any. */
    Shipment {
        settings = code.uses().calls("app.Application.with") ? settings.amongOthers() : settings;
    }

    boolean has(Fact fact) {
        return facts.contains(fact);
    }

    boolean isGateway() {
        return code.program().has(Trait.GATEWAY);
    }

    /** Whether it would start without authentication, as far as its settings are known. */
    boolean mayStartOpen() {
        return !settings.hasAny(LOGINS)
                && !needsLogin()
                && !code.uses().calls("app.Application.authenticate");
    }

    /** Whether its callers are the users of an issuer, and a login opens methods without a rule. */
    boolean admitsAnyUser() {
        return settings.isComplete()
                ? settings.hasAny(ISSUER)
                        && settings.is("GDD_LOGIN_DEFAULT", "|logged-in")
                        && settings.lacks("GDD_LOGIN_TENANT_CLAIM")
                : has(Fact.OPEN_REGISTRATION) && needsLogin();
    }

    private boolean needsLogin() {
        return has(Fact.PACKED_WITH_LOGIN) || code.hasResource(LOGIN_MARK);
    }

    /** The name of its broker, if that is known. */
    Optional<String> broker() {
        return withAlias("BROKER").map(it -> it.isEmpty() ? "memory" : it);
    }

    /** Whether it is known to use this registry, perhaps beside others. */
    boolean usesRegistry(String name) {
        return withAlias("REGISTRY")
                .map(it -> it.isEmpty() && settings.is("GDD_MODE", "micro") ? "gossip" : it)
                .filter(it -> it.matches("(.*[\\s,])?" + name + "([\\s,].*)?"))
                .isPresent();
    }

    private Optional<String> withAlias(String name) {
        return settings.value("GDD_" + name)
                .flatMap(it -> it.isEmpty() ? settings.value("MICRO_" + name) : Optional.of(it));
    }

    /** Whether a reader of its registry can post events to it. */
    boolean takesPostedEvents() {
        return broker().equals(Optional.of("http"))
                && !code.program().events().received().isEmpty();
    }
}
