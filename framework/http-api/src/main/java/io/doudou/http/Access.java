package io.doudou.http;

import io.doudou.api.Api;
import io.doudou.call.Caller;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The access rule of a route: which callers may use it. */
@Api
public sealed interface Access {

    /** All callers, whether they have logged in or not: {@code @PermitAll}. */
    Access ANYONE = Rule.ANYONE;

    /** All callers that have logged in. */
    Access LOGGED_IN = Rule.LOGGED_IN;

    /** No caller: {@code @DenyAll}. */
    Access NOBODY = Rule.NOBODY;

    /** Callers that have one of these roles: {@code @RolesAllowed}. */
    static Access roles(String... names) {
        return new Roles(Set.of(names));
    }

    /** Whether a caller may use the route. */
    boolean allows(Caller caller);

    /** Rules that need no roles. */
    enum Rule implements Access {
        ANYONE,
        LOGGED_IN,
        NOBODY;

        @Override
        public boolean allows(Caller caller) {
            return this == ANYONE || (this == LOGGED_IN && caller.isKnown());
        }

        @Override
        public String toString() {
            return switch (this) {
                case ANYONE -> "anyone";
                case LOGGED_IN -> "callers that have logged in";
                case NOBODY -> "nobody";
            };
        }
    }

    /**
     * One of several roles.
     *
     * @param names of the roles; {@code "a && b"} stands for both roles together
     */
    record Roles(Set<String> names) implements Access {

        private static final String AND = " && ";

        public Roles {
            names = Set.copyOf(names);
        }

        @Override
        public boolean allows(Caller caller) {
            for (var role : names) {
                if (role.contains(AND)
                        ? Stream.of(role.split(AND, -1)).allMatch(caller::hasRole)
                        : caller.hasRole(role)) {
                    return true;
                }
            }
            return false;
        }

        @Override
        public String toString() {
            return names.stream().sorted().collect(Collectors.joining(" or ", "the role ", ""));
        }
    }
}
