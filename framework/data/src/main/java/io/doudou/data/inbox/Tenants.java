package io.doudou.data.inbox;

import io.doudou.call.Attribution;
import io.doudou.call.CallScope;
import io.doudou.call.once.OnceKey;
import io.doudou.release.StricterRule;
import io.doudou.warning.WarnOnce;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the tenant of a call or event, also in its metadata. Other metadata may change between
 * attempts. Thread-safe.
 */
final class Tenants {

    private static final Pattern USUAL =
            Pattern.compile(".*tenant.*|(x-)?org(ani[sz]ation)?([-_.]?id)?");

    /** What the manual of earlier releases calls a tenant. */
    private static final Pattern CERTAIN = Pattern.compile("(x-)?tenant([-_.]?id)?");

    private static final Logger LOG = System.getLogger(Inbox.class.getName());

    private final boolean guesses;
    private final String first;
    private final WarnOnce uncounted = new WarnOnce();
    private final Set<String> names = ConcurrentHashMap.newKeySet();

    /**
     * @param guesses false for a project with earlier defaults, whose repeats may differ in such
     *     metadata
     * @param first the id of the tenant that has the events from before tenants; may be empty
     */
    Tenants(boolean guesses, String first) {
        this.first = first;
        this.guesses = guesses;
    }

    void add(String name) {
        names.add(name.toLowerCase(Locale.ROOT));
    }

    /**
     * A text that differs between tenants, and is part of the stored format; empty without a
     * tenant.
     */
    String current() {
        return text(this::isTenant);
    }

    /** The rows that a key has in the current call or event. */
    KeyRows rowsOf(HashedKey plain, InboxTable table) {
        var exact = plain.of(text(name -> isCertain(name) || USUAL.matcher(name).matches()));
        var keys = Stream.of(exact, plain.of(text(this::isCertain)), plain).distinct().toList();
        return new KeyRows(table, keys, plain.of(current()), guesses, owner(plain));
    }

    private KeyRows.Owner owner(HashedKey plain) {
        var tenant = Attribution.of(CallScope.current()).sentTenant();
        if (first.isEmpty() || tenant.isEmpty() || plain.kind() != OnceKey.Kind.EVENT) {
            return KeyRows.Owner.UNKNOWN;
        }
        return tenant.get().id().equals(first) ? KeyRows.Owner.THIS : KeyRows.Owner.OTHER;
    }

    private static String text(Predicate<String> isTenant) {
        var found = new TreeMap<String, String>();
        CallScope.current()
                .metadata()
                .forEach((key, value) -> {
                    var name = key.toLowerCase(Locale.ROOT);
                    if (isTenant.test(name)) {
                        found.put(name, value);
                    }
                });
        // No metadata has this name.
        Attribution.of(CallScope.current())
                .sentTenant()
                .ifPresent(it -> found.put(Attribution.TENANT_HEADER, it.id()));
        return found.entrySet().stream()
                .map(it -> it.getKey() + "=" + it.getValue().length() + ":" + it.getValue())
                .collect(Collectors.joining());
    }

    private boolean isTenant(String name) {
        if (isCertain(name)) {
            return true;
        }
        boolean isUsual = USUAL.matcher(name).matches();
        if (isUsual && !guesses && uncounted.isDue(name)) {
            LOG.log(
                    Level.WARNING,
                    "calls and events with one key are repeats, whatever their metadata {0} is; if"
                        + " it tells tenants apart, call Inbox.tenantIn (it counts by itself from"
                        + " {1} {2} on)",
                    name,
                    StricterRule.PROPERTY,
                    StricterRule.ONCE_CHAINS.since());
        }
        return isUsual && guesses;
    }

    private boolean isCertain(String name) {
        return names.contains(name) || CERTAIN.matcher(name).matches();
    }
}
