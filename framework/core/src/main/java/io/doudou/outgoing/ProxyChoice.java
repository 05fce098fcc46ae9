package io.doudou.outgoing;

import io.doudou.option.Settings;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** A configured forward proxy, with the hosts that are reached without it. Immutable. */
public final class ProxyChoice {

    private final String configured;
    private final List<Pattern> noProxyHosts;

    public ProxyChoice(Settings settings) {
        this.configured = settings.get(OutgoingOptions.PROXY);
        this.noProxyHosts =
                Arrays.stream(settings.get(OutgoingOptions.PROXY_EXCEPT).split(","))
                        .map(String::strip)
                        .map(ProxyChoice::pattern)
                        .toList();
    }

    /** Whether nothing is configured, so that Java's system properties apply. */
    public boolean isLeftToSystem() {
        return configured.isEmpty();
    }

    /** The configured proxy for a host; empty when the host is reached directly. */
    public Optional<ForwardProxy> of(String host) {
        var name = host.toLowerCase(Locale.ROOT);
        return configured.equals(ForwardProxy.NONE)
                        || noProxyHosts.stream().anyMatch(each -> each.matcher(name).matches())
                ? Optional.empty()
                : ForwardProxy.parse(configured);
    }

    private static Pattern pattern(String host) {
        var parts = host.toLowerCase(Locale.ROOT).split("\\*", -1);
        return Pattern.compile(
                String.join(".*", Arrays.stream(parts).map(Pattern::quote).toList()));
    }
}
