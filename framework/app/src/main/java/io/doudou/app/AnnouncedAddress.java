package io.doudou.app;

import io.doudou.http.client.CallProtocols;

import java.util.HashMap;
import java.util.Map;

/**
 * The address and protocol under which this node registers.
 *
 * @param metadata announces the protocol, the transport and the management port
 */
record AnnouncedAddress(String address, Map<String, String> metadata) {

    /**
     * A node on the HTTP port.
     *
     * @param protocol the protocol name
     */
    static AnnouncedAddress http(String protocol, String address) {
        return protocol.equals(CallProtocols.HTTP)
                ? new AnnouncedAddress(address, Map.of(CallProtocols.PROTOCOL, CallProtocols.HTTP))
                : overTransport(protocol, protocol, address);
    }

    /** Returns a copy with more metadata. */
    AnnouncedAddress with(Map<String, String> more) {
        var all = new HashMap<>(metadata);
        all.putAll(more);
        return new AnnouncedAddress(address, all);
    }

    /** A node that is called over a transport. */
    static AnnouncedAddress overTransport(String protocol, String transport, String address) {
        return new AnnouncedAddress(
                address,
                Map.of(CallProtocols.PROTOCOL, protocol, CallProtocols.TRANSPORT, transport));
    }
}
