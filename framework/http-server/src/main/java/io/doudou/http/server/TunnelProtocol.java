package io.doudou.http.server;

import io.netty.buffer.ByteBuf;

/**
 * What a {@link Tunnel} must know about the protocol that it carries, in order to end it properly.
 * One for each tunnel; called on the event loop of the client's connection.
 */
public interface TunnelProtocol {

    /** Why the proxy ends a tunnel. */
    enum Ending {
        LOGIN_ENDED,
        SERVER_STOPS
    }

    /** Its name in the header {@code Upgrade}. */
    String name();

    /** Notes the next bytes for the client, without consuming them. */
    void pass(ByteBuf bytes);

    /** The message that tells the client of an ending; empty while another one is incomplete. */
    byte[] closeMessage(Ending ending);
}
