package io.doudou.call;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.api.Internal;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;

import org.jspecify.annotations.Nullable;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * For which tenant the work of a {@link CallScope} is done, and who has caused it. Unlike metadata,
 * no client can set these.
 *
 * @param cause the name of the user behind work that runs as the program; empty if there is none
 * @param isActorSent whether events name the actor, as the application that has admitted the
 *     request says; null if the defaults of the process decide
 */
@Internal
public record Attribution(@Nullable Tenant tenant, String cause, @Nullable Boolean isActorSent) {
    /** The header of calls and events. Its ending marks a credential, so it is never metadata. */
    public static final String TENANT_HEADER = "Doudou-Tenant-Authorization";

    /** The header of events with the name of the actor, encoded as in a URL. */
    public static final String ACTOR_HEADER = "Doudou-Actor-Authorization";

    /** Longer names are not sent; OpenID Connect allows 255 characters. */
    private static final int ACTOR_CHARS_MAX = 1000;

    static final Attribution NONE = new Attribution(null, "", null);

    public static Attribution of(CallScope scope) {
        return CallState.of(scope).attribution();
    }

    /** That of work for a caller who has just logged in. */
    public static Attribution of(Caller caller) {
        return NONE.withTenant(caller.tenant().orElse(null));
    }

    /** Whether a caller has changed to another tenant, and has kept the roles of the first. */
    public static boolean hasMovedRoles(Caller caller) {
        return caller.hasMovedRoles;
    }

    /** That of the work which has published a message. Invalid headers count as absent. */
    public static Attribution ofHeaders(Map<String, String> headers) {
        var tenant = tenantIn(headers.getOrDefault(TENANT_HEADER, "")).orElse(null);
        try {
            return new Attribution(
                    tenant, URLDecoder.decode(headers.getOrDefault(ACTOR_HEADER, ""), UTF_8), null);
        } catch (IllegalArgumentException malformed) {
            return NONE.withTenant(tenant);
        }
    }

    /** The tenant that a header or claim names; empty if the text is no id. */
    public static Optional<Tenant> tenantIn(String text) {
        return Tenant.isId(text) ? Optional.of(Tenant.of(text)) : Optional.empty();
    }

    /** The headers of a message that is published in this scope. */
    public static Map<String, String> headers(CallScope scope) {
        var own = of(scope);
        var actor = scope.actor().filter(it -> it.length() <= ACTOR_CHARS_MAX && own.sendsActor());
        if (own.tenant == null && actor.isEmpty()) {
            return Map.of();
        }
        var headers = new HashMap<String, String>();
        own.sentTenant().ifPresent(it -> headers.put(TENANT_HEADER, it.id()));
        actor.ifPresent(it -> headers.put(ACTOR_HEADER, URLEncoder.encode(it, UTF_8)));
        return Collections.unmodifiableMap(headers);
    }

    /** The tenant that calls and events get. */
    public Optional<Tenant> sentTenant() {
        return Optional.ofNullable(tenant).filter(it -> !it.equals(Tenant.ALL));
    }

    public Attribution withTenant(@Nullable Tenant other) {
        return Objects.equals(tenant, other) ? this : new Attribution(other, cause, isActorSent);
    }

    public Attribution withActorSent(boolean isSent) {
        return Objects.equals(isSent, isActorSent) ? this : new Attribution(tenant, cause, isSent);
    }

    /** The program goes on with the work of the caller before it; any other caller begins anew. */
    Attribution afterChange(Caller before, Caller after) {
        if (after.equals(Caller.PROGRAM)) {
            return before.isKnown() ? new Attribution(tenant, before.name(), isActorSent) : this;
        }
        return isActorSent == null ? of(after) : of(after).withActorSent(isActorSent);
    }

    /**
     * Returns an action that has the tenant of the current work, in whichever work it runs later.
     */
    public static Runnable keepingTenant(Runnable action) {
        var tenant = of(CallScope.current()).tenant;
        return () -> {
            var scope = CallScope.current();
            of(scope)
                    .withTenant(tenant)
                    .in(scope)
                    .call(() -> {
                        action.run();
                        return true;
                    });
        };
    }

    /** Returns the scope with this attribution. */
    public CallScope in(CallScope scope) {
        return equals(of(scope)) ? scope : CallState.of(scope).with(this).in(scope);
    }

    private boolean sendsActor() {
        return isActorSent != null ? isActorSent : OfProcess.SENDS_ACTOR;
    }

    /** Searches the defaults when they are first needed. */
    private static final class OfProcess {
        static final boolean SENDS_ACTOR = StricterRule.ACTORS_IN_EVENTS.binds(Settings.none());
    }
}
