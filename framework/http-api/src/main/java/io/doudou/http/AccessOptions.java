package io.doudou.http;

import io.doudou.api.Api;
import io.doudou.http.text.Rate;
import io.doudou.http.text.ServiceList;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.registry.Registry;

import java.util.List;

/** The settings for access control and rate limits. */
@Api
public final class AccessOptions {

    /**
     * The default access rule once a login is configured: {@code logged-in}, {@code anyone} or
     * {@code nobody}. It applies to methods that have no {@code @PermitAll},
     * {@code @Authenticated}, {@code @RolesAllowed} or {@code @DenyAll}.
     */
    public static final Option<Otherwise> DEFAULT =
            Option.choice("GDD_LOGIN_DEFAULT", Otherwise.LOGGED_IN);

    /**
     * The services to which typed clients forward the caller's token, separated by commas; {@code
     * *}: all, {@code none}: none. By default, those found in a registry, but not those with a
     * configured address, which may belong to a third party.
     */
    public static final Option<String> FORWARD = Option.text("GDD_LOGIN_FORWARD", "");

    /**
     * The services, separated by commas, that get this program's own credentials with every call
     * whose caller has no token, and its keys beside a token; {@code *}: all. Anonymous callers
     * then have the program's rights there, so prefer {@code Caller.PROGRAM} in the code that needs
     * them.
     */
    public static final Option<String> PROGRAM_FALLBACK =
            Option.text("GDD_LOGIN_PROGRAM_FALLBACK", "");

    /**
     * The rate limit per client address, counted on each node: {@code 600/m} or {@code 5/10s}.
     * Applied to services before authentication, so it slows password guessing. Set it at the
     * gateway: all calls of another service have that node's address. Empty: no limit.
     */
    public static final Option<String> RATE_ADDRESS = rate("GDD_RATE_ADDRESS");

    /** The rate limit per authenticated caller, or per address for anonymous callers. */
    public static final Option<String> RATE_CALLER = rate("GDD_RATE_CALLER");

    /** Rate limits per caller for single routes: {@code POST /loan=10/m,GET /books=5/s}. */
    public static final Option<String> RATE_ROUTES = Option.text("GDD_RATE_ROUTES", "").live();

    /**
     * The claim of a login that has the id of the caller's tenant, such as {@code org_id}. Only the
     * issuer may be able to set it. Empty: callers have no tenant, unless an authenticator of your
     * own gives them one.
     */
    public static final Option<String> TENANT_CLAIM = Option.text("GDD_LOGIN_TENANT_CLAIM", "");

    /**
     * The role of the programs that may name any tenant for a call, if they log in with a key or a
     * token. The services of a system need none. Empty: no role.
     */
    public static final Option<String> TENANT_ROLE = Option.text("GDD_LOGIN_TENANT_ROLE", "");

    /** All of these options, for the configuration page and unknown-name warnings. */
    public static final List<Option<?>> ALL =
            List.of(
                    DEFAULT,
                    FORWARD,
                    PROGRAM_FALLBACK,
                    TENANT_CLAIM,
                    TENANT_ROLE,
                    RATE_ADDRESS,
                    RATE_CALLER,
                    RATE_ROUTES);

    private AccessOptions() {}

    private static Option<String> rate(String key) {
        return Option.text(key, "").where(Rate::isRate, "a rate such as 600/m or 5/10s").live();
    }

    /** Whether typed clients may send credentials of callers, and of the program, to a service. */
    public static boolean forwardsTo(String service, Settings settings) {
        var list = ServiceList.of(settings.get(FORWARD));
        // A service with a configured address may belong to a third party.
        return list.isUnset()
                ? settings.text(Registry.addressKey(service)).orElse("").isBlank()
                : list.has(service);
    }

    /** The access rule for methods without an access annotation. */
    public enum Otherwise {
        LOGGED_IN,
        ANYONE,
        NOBODY;

        public Access access() {
            return switch (this) {
                case LOGGED_IN -> Access.LOGGED_IN;
                case ANYONE -> Access.ANYONE;
                case NOBODY -> Access.NOBODY;
            };
        }
    }
}
