package io.doudou.gateway.routing;

import io.doudou.registry.canary.Canary;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A rule that sends some requests to one version of a service.
 *
 * @param share of the requests, in hundredths of a percent; 0 for a rule with a header
 * @param header empty for a rule with a share
 * @param value that the header must have
 */
record VersionRule(String service, String version, int share, String header, String value) {

    /** The share of all requests. */
    static final int ALL = Canary.ALL;

    private static final Pattern ENTRY =
            Pattern.compile(
                    "([^\\s=]+)\\s*=\\s*(\\S+)\\s+"
                            + "(?:(\\d{1,3}(?:\\.\\d{1,2})?)%|([A-Za-z0-9_-]+):\\s*(\\S.*))");

    /**
     * Reads the value of {@link RoutingOptions#VERSIONS}.
     *
     * @throws IllegalArgumentException naming the entry that is wrong
     */
    static List<VersionRule> parse(String setting) {
        var rules = new ArrayList<VersionRule>();
        var shares = new HashMap<String, Integer>();
        for (var entry : RoutingSettings.entries(setting)) {
            var parts = ENTRY.matcher(entry);
            if (!parts.matches()) {
                throw wrong(entry, "write orders=2.0 10% or orders=2.0 X-Canary:yes");
            }
            var service = parts.group(1);
            var percent = parts.group(3);
            if (percent == null) {
                rules.add(
                        new VersionRule(
                                service, parts.group(2), 0, parts.group(4), parts.group(5)));
                continue;
            }
            var share = new BigDecimal(percent).movePointRight(2).intValueExact();
            if (shares.merge(service, share, Integer::sum) > ALL) {
                throw wrong(entry, "the shares of " + service + " must add up to 100% or less");
            }
            rules.add(new VersionRule(service, parts.group(2), share, "", ""));
        }
        return List.copyOf(rules);
    }

    /** The rules that canaries announce, for the versions without one of the gateway's own. */
    static List<VersionRule> announced(List<Member> members, List<VersionRule> own) {
        var rules = new ArrayList<VersionRule>();
        var versions = new HashSet<>(own.stream().map(VersionRule::version).toList());
        for (var member : members) {
            var canary = Canary.of(member.node());
            if (canary.isPresent() && versions.add(member.version())) {
                rules.add(new VersionRule("", member.version(), canary.get().share(), "", ""));
                if (!canary.get().tag().isEmpty()) {
                    rules.add(
                            new VersionRule(
                                    "", member.version(), 0, Canary.HEADER, canary.get().tag()));
                }
            }
        }
        return rules;
    }

    /** A random share would move the clients of a sticky prefix between versions. */
    VersionRule withoutRandomShare() {
        return new VersionRule(service, version, share == ALL ? ALL : 0, header, value);
    }

    private static IllegalArgumentException wrong(String entry, String advice) {
        return RoutingSettings.invalidEntry(RoutingOptions.VERSIONS, entry, advice);
    }
}
