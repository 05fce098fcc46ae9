package io.doudou.gossip;

import io.doudou.plugin.PluginOptions;

import java.util.List;
import java.util.regex.Pattern;

/** Parses {@code GDD_MEM_SEED}. Host names stay text; {@link SeedRounds} resolves them. */
record Seeds(List<Seed> list) {

    private static final int SEEDS_MAX = 100;
    private static final Pattern SEED =
            Pattern.compile("(?:\\[([0-9a-fA-F:.]+)]|([^:\\s\\[\\]]+))(?::([0-9]{1,5}))?");
    private static final Pattern IP6 =
            Pattern.compile("[0-9a-fA-F:.]*:[0-9a-fA-F:.]*:[0-9a-fA-F:.]*");

    /** A member to join: a host name or an address, and a port. */
    record Seed(String host, int port) {
        @Override
        public String toString() {
            return host.contains(":") ? "[" + host + "]:" + port : host + ":" + port;
        }
    }

    Seeds {
        list = List.copyOf(list);
    }

    /**
     * Parses a list: {@code seed, 10.0.0.5:7946, [::1]:7946}.
     *
     * @throws IllegalArgumentException when an entry is not {@code host} or {@code host:port}
     */
    static Seeds of(String list) {
        return new Seeds(
                PluginOptions.list(list).stream()
                        .filter(part -> !part.isEmpty())
                        .map(Seeds::seed)
                        .distinct()
                        .toList());
    }

    static boolean isList(String list) {
        try {
            return of(list).list.size() <= SEEDS_MAX;
        } catch (IllegalArgumentException wrong) {
            return false;
        }
    }

    boolean isEmpty() {
        return list.isEmpty();
    }

    private static Seed seed(String text) {
        if (IP6.matcher(text).matches()) {
            return new Seed(text, GossipOptions.SEED_PORT);
        }
        var match = SEED.matcher(text);
        if (!match.matches()) {
            throw new IllegalArgumentException(text + " is not host:port");
        }
        var host = match.group(1) == null ? match.group(2) : match.group(1);
        var port = match.group(3) == null ? GossipOptions.SEED_PORT : number(match.group(3));
        return new Seed(host, port);
    }

    private static int number(String port) {
        var number = Integer.parseInt(port);
        if (number < 1 || number > 65535) {
            throw new IllegalArgumentException("no port: " + port);
        }
        return number;
    }
}
