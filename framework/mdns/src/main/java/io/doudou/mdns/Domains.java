package io.doudou.mdns;

import io.doudou.mdns.wire.DnsNames;
import io.doudou.plugin.PluginOptions;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The domains of {@code GDD_MDNS_DOMAINS}; each ends with a dot. */
record Domains(List<String> names) {

    private static final int DOMAINS_MAX = 8;

    Domains {
        names = List.copyOf(names);
    }

    /** Parses a list; the trailing dot of a domain is optional. */
    static Domains of(String list) {
        return new Domains(
                PluginOptions.list(list).stream()
                        .filter(name -> !name.isEmpty())
                        .map(name -> name.endsWith(".") ? name : name + ".")
                        .distinct()
                        .toList());
    }

    static boolean isList(String list) {
        var names = of(list).names;
        return !names.isEmpty()
                && names.size() <= DOMAINS_MAX
                && names.stream().allMatch(DnsNames::isName);
    }

    /** The part before the domain: {@code a.greeter} in {@code a.greeter.micro.}. */
    Optional<String> within(String name) {
        return names.stream()
                .filter(domain -> name.endsWith("." + domain))
                .map(domain -> name.substring(0, name.length() - domain.length() - 1))
                .findFirst();
    }

    /** Names are compared without regard to the case of ASCII letters (RFC 6762, 16). */
    static String key(String name) {
        return name.toLowerCase(Locale.ROOT);
    }
}
