package io.doudou.data.inbox;

import io.doudou.call.Attribution;
import io.doudou.call.CallScope;

import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the tenant of a call or event, also in its metadata. Other metadata may change between
 * attempts. Thread-safe.
 */
final class Tenants {

    private static final Pattern USUAL =
            Pattern.compile(".*tenant.*|(x-)?org(ani[sz]ation)?([-_.]?id)?");

    private final Set<String> names = ConcurrentHashMap.newKeySet();

    void add(String name) {
        names.add(name.toLowerCase(Locale.ROOT));
    }

    /**
     * A text that differs between tenants, and is part of the stored format; empty without a
     * tenant.
     */
    String current() {
        var found = new TreeMap<String, String>();
        CallScope.current()
                .metadata()
                .forEach(
                        (key, value) -> {
                            var name = key.toLowerCase(Locale.ROOT);
                            if (names.contains(name) || USUAL.matcher(name).matches()) {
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
}
