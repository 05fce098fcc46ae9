package io.doudou.nsq.address;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Where an nsqd listens.
 *
 * @param host a name or an IP address; that of version 6 is in brackets
 */
public record Address(String host, int port, int httpPort) {

    private static final Pattern FORM =
            Pattern.compile("(\\[[0-9a-fA-F:.]+]|[A-Za-z0-9.-]+)(?::(\\d{1,5})(?:/(\\d{1,5}))?)?");
    private static final int DEFAULT_PORT = 4150;
    private static final int PORT_MAX = 65535;

    public static boolean isValid(String text) {
        return parse(text).isPresent();
    }

    public static Address of(String text) {
        return parse(text)
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "the address of nsqd is \"%s\", but must be like 10.0.0.5:4150"
                                        .formatted(text)));
    }

    private static Optional<Address> parse(String text) {
        var parts = FORM.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int port = parts.group(2) == null ? DEFAULT_PORT : Integer.parseInt(parts.group(2));
        int httpPort = parts.group(3) == null ? port + 1 : Integer.parseInt(parts.group(3));
        return Optional.of(new Address(parts.group(1), port, httpPort))
                .filter(_ -> Math.max(port, httpPort) <= PORT_MAX);
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
